import { Scene, heartbeatInterval } from "./scene";
import type { Builder } from "./student";

/** Stage 3: which messages change a server's role, and which do not. */
export function termTests(lab: Builder): void {
  lab.test(
    "follow.new-term",
    {
      en: "In a later term, a follower has no leader and no vote until it hears of one",
      zh: "进入更高的任期后，Follower 原来的 Leader 和投票都作废",
    },
    async (t) => {
      for (const message of [
        { type: "RequestVoteResponse", term: 7, voteGranted: true },
        { type: "AppendEntriesResponse", term: 7, success: true },
      ] as const) {
        const scene = new Scene(t);
        await scene.requestVote("n2", 3);
        await scene.heartbeat("n2", 3);
        await scene.say("n3", message);
        const { role, currentTerm, votedFor, leaderId } = scene.status;
        t.expect(
          { role, currentTerm, votedFor, leaderId },
          {
            en: `n1 voted for n2 in term 3 and follows it. n1's status() after a message of the type ${message.type} from term 7`,
            zh: `n1 在任期 3 投给了 n2 并跟随它。收到任期 7 的 ${message.type} 之后，n1 的 status()`,
          },
        ).toEqual({ role: "follower", currentTerm: 7, votedFor: null, leaderId: null });
      }
    },
  );

  lab.test(
    "follow.candidate-stays",
    {
      en: "A leader from an earlier term does not end an election",
      zh: "旧任期的 Leader 不会让选举中止",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.heartbeat("n2", 3);
      const { term } = await scene.untilCampaign();
      await scene.heartbeat("n2", 3);
      await scene.requestVote("n2", term);
      await scene.answerVote("n3", term, true);
      scene.expectRole("leader", {
        en: `n1 is a candidate in term ${term}. It gets a heartbeat from term 3 and a rival's request, and then n3's vote. n1's role`,
        zh: `n1 是任期 ${term} 的候选者。它先收到任期 3 的心跳和竞争者的请求，随后收到 n3 的选票。n1 的角色`,
      });
    },
  );

  lab.test(
    "lead.stays",
    { en: "A leader steps down only for a later term", zh: "只有更高的任期才能让 Leader 退位" },
    async (t) => {
      const scene = new Scene(t);
      await scene.heartbeat("n2", 3);
      const { term } = await scene.untilCampaign();
      await scene.answerVote("n2", term, true);
      await scene.answerVote("n3", term, false);
      await scene.say("n3", { type: "AppendEntriesResponse", term, success: false });
      t.expect(await scene.requestVote("n3", term), {
        en: `n1 leads in term ${term}. Its answer to a request for its vote in the same term`,
        zh: `n1 是任期 ${term} 的 Leader。它对同一任期的投票请求的回复`,
      }).toEqual({ term, voteGranted: false });
      t.expect(await scene.heartbeat("n2", 3), {
        en: "Its answer to a heartbeat from term 3",
        zh: "它对任期 3 的心跳的回复",
      }).toEqual({ term, success: false });
      const before = scene.sent.length;
      await scene.advance(heartbeatInterval);
      const { role, leaderId } = scene.status;
      t.expect(
        { role, leaderId, heartbeats: scene.sent.length - before },
        {
          en: "n1's state after these messages and two late refusals, and how many heartbeats it sends to n2 and n3 in the next interval",
          zh: "收到这些消息和两个迟到的拒绝之后 n1 的状态，以及下一个间隔内它向 n2、n3 发出的心跳数",
        },
      ).toEqual({ role: "leader", leaderId: "n1", heartbeats: 2 });
    },
  );

  lab.test(
    "lead.again",
    {
      en: "A deposed leader needs a new election to lead again",
      zh: "退位的 Leader 必须重新当选才能再次领导",
    },
    async (t) => {
      const scene = new Scene(t);
      const later = (await scene.elect()) + 1;
      await scene.answerVote("n3", later, false);
      const { role, leaderId } = scene.status;
      t.expect(
        { role, leaderId },
        {
          en: `n1 leads, and gets a late answer to its RequestVote from term ${later}. The votes of its old election no longer count. Its state`,
          zh: `n1 是 Leader，它收到一个来自任期 ${later} 的迟到的投票回复。上一次选举的选票已经作废。它的状态`,
        },
      ).toEqual({ role: "follower", leaderId: null });
      const term = await scene.elect();
      await scene.advance(heartbeatInterval);
      t.expect(
        scene.sent.filter(
          ({ to, message }) =>
            to === "n2" && message.type === "AppendEntries" && message.term === term,
        ).length,
        {
          en: `n1 is elected again, in term ${term}. The heartbeats of that term that it has sent n2 one interval later`,
          zh: `n1 在任期 ${term} 再次当选。一个间隔之后，它在这个任期向 n2 发出的心跳数`,
        },
      ).toBe(2);
    },
  );
}
