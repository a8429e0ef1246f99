import { Scene, electionTimeout, heartbeatInterval } from "./scene";
import type { Builder } from "./student";

/** These tests check which messages change the role of a follower or a candidate. */
export function termTests(lab: Builder): void {
  lab.test(
    "follow.new-term",
    {
      en: "A later term clears a follower's leader and vote",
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
            en: `n1 voted for n2 in term 3 and follows it. A ${message.type} message from term 7 should clear its vote and its leader. Result of status()`,
            zh: `n1 在任期 3 投给了 n2 并跟随它。收到任期 7 的 ${message.type} 后，投票记录和 Leader 都应清空。status() 的结果`,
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
        en: `As a candidate in term ${term}, n1 got a heartbeat from term 3 and another candidate's vote request. Neither should end its campaign, so n3's vote should elect it. n1's role`,
        zh: `n1 是任期 ${term} 的 Candidate，收到了任期 3 的心跳和竞争者的请求。两者都不应中止竞选，所以得到 n3 的选票后它应当当选。n1 的角色`,
      });
    },
  );

  lab.test(
    "follow.candidate-term",
    {
      en: "A candidate that learns of a later term becomes a follower again",
      zh: "Candidate 得知更高的任期，就变回 Follower",
    },
    async (t) => {
      const scene = new Scene(t, { servers: 5 });
      const { term } = await scene.untilCampaign();
      await scene.answerVote("n2", term, true);
      await scene.answerVote("n3", term + 4, false);
      await scene.answerVote("n4", term, true);
      const { role, currentTerm } = scene.status;
      t.expect(
        { role, currentTerm },
        {
          en: `n1 was a candidate in term ${term} when n3 responded from term ${term + 4}. n1 should become a follower in that term, and ignore a later vote from term ${term}. Result of status()`,
          zh: `n1 是任期 ${term} 的 Candidate，n3 的回复却来自任期 ${term + 4}。n1 应成为该任期的 Follower，并忽略随后到达的任期 ${term} 的选票。status() 的结果`,
        },
      ).toEqual({ role: "follower", currentTerm: term + 4 });
    },
  );
}

export function stepDownTests(lab: Builder): void {
  lab.test(
    "lead.steps-down",
    {
      en: "A leader steps down on any message from a later term",
      zh: "Leader 得知更高的任期就退位，不论消息是哪一种",
    },
    async (t) => {
      for (const kind of ["AppendEntriesResponse", "RequestVote", "AppendEntries"] as const) {
        const scene = new Scene(t);
        const term = (await scene.elect()) + 3;
        if (kind === "RequestVote") await scene.requestVote("n3", term);
        if (kind === "AppendEntries") await scene.heartbeat("n3", term);
        if (kind === "AppendEntriesResponse")
          await scene.say("n3", { type: kind, term, success: false });
        const { role, currentTerm } = scene.status;
        t.expect(
          { role, currentTerm },
          {
            en: `n1, the leader of term ${term - 3}, got a message (${kind}) from term ${term}. It should step down. Result of status()`,
            zh: `n1 是任期 ${term - 3} 的 Leader，收到一条任期 ${term} 的 ${kind}，应当退位。status() 的结果`,
          },
        ).toEqual({ role: "follower", currentTerm: term });
        const heard = scene.sent.length;
        await scene.advance(0.9 * electionTimeout);
        t.expect(
          scene.sent.slice(heard).map(({ at, message }) => `${at} ms: ${message.type}`),
          {
            en: "n1 has stepped down, so it should stop sending heartbeats. Messages in the next 900 ms",
            zh: "n1 已经退位，应停止发送心跳。此后 900 ms 内发出的消息",
          },
        ).toEqual([]);
        await scene.untilCampaign();
      }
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
        en: `n1 is the leader of term ${term}, so it should reject a vote request in that term. n1's response`,
        zh: `n1 是任期 ${term} 的 Leader，应拒绝同一任期的投票请求。n1 的回复`,
      }).toEqual({ term, voteGranted: false });
      t.expect(await scene.heartbeat("n2", 3), {
        en: "The leader should reject a stale heartbeat from term 3. n1's response",
        zh: "Leader 应拒绝任期 3 的过时心跳。n1 的回复",
      }).toEqual({ term, success: false });
      const before = scene.sent.length;
      await scene.advance(heartbeatInterval);
      const { role, leaderId } = scene.status;
      t.expect(
        { role, leaderId },
        {
          en: "None of these messages came from a later term, so n1 should remain the leader. Result of status()",
          zh: "这些消息都不是来自更大的任期，n1 应仍是 Leader。status() 的结果",
        },
      ).toEqual({ role: "leader", leaderId: "n1" });
      t.expect(scene.sent.length - before, {
        en: "n1 is still the leader, so it should send each of its two peers one heartbeat per interval. Messages in the next interval",
        zh: "n1 仍是 Leader，每个间隔应给另外两台服务器各发一次心跳。下一个间隔内的消息数",
      }).toBe(2);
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
          en: `The leader n1 got a RequestVoteResponse from the later term ${later}. It should step down, and not count its old votes`,
          zh: `Leader n1 收到了来自更高任期 ${later} 的投票回复。它应当退位，且不再计入旧的选票`,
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
          en: `n1 was elected again in term ${term}. It should send one heartbeat immediately and another after one interval. Heartbeats to n2`,
          zh: `n1 在任期 ${term} 再次当选，应立即发送一次心跳，一个间隔后再发一次。发给 n2 的心跳数`,
        },
      ).toBe(2);
    },
  );
}
