import type { Text } from "@/lib/contract/text";
import { Scene, electionTimeout, heartbeatInterval } from "./scene";
import type { Builder } from "./student";

export function leadingTests(lab: Builder): void {
  lab.test(
    "lead.at-once",
    {
      en: "A new leader announces itself to everybody at once",
      zh: "新 Leader 当选后立刻告知所有服务器",
    },
    async (t) => {
      const scene = new Scene(t, { log: [1] });
      const { term } = await scene.untilCampaign();
      await scene.answerVote("n2", term, true);
      const heartbeat = {
        type: "AppendEntries" as const,
        term,
        leaderId: "n1",
        prevLogIndex: 0,
        prevLogTerm: 0,
        entries: [],
        leaderCommit: 0,
      };
      t.expect(
        scene.sent
          .filter(({ message }) => message.type === "AppendEntries")
          .map(({ to, message }) => ({ to, message })),
        {
          en: `n2's vote made n1 the leader of term ${term}. The AppendEntries it sent at that moment`,
          zh: `n2 的选票让 n1 成为任期 ${term} 的 Leader。它在那一刻发出的 AppendEntries`,
        },
      ).toEqual([
        { to: "n2", message: heartbeat },
        { to: "n3", message: heartbeat },
      ]);
    },
  );

  lab.test(
    "lead.heartbeats",
    {
      en: "A leader sends a heartbeat in every interval, and stays the leader",
      zh: "Leader 按固定间隔发送心跳，一直担任 Leader",
    },
    async (t) => {
      const scene = new Scene(t);
      const term = await scene.elect();
      const begun = scene.sent.find(({ message }) => message.type === "AppendEntries")?.at ?? 0;
      await scene.until(begun + 10 * heartbeatInterval);
      const times = scene.sent
        .filter(({ to, message }) => to === "n2" && message.type === "AppendEntries")
        .map(({ at }) => at - begun);
      t.expect(times, {
        en: "When n1 sent heartbeats to n2, in ms after the election",
        zh: "当选之后多久向 n2 发出各次心跳（ms）",
      }).toEqual([0, 100, 200, 300, 400, 500, 600, 700, 800, 900, 1000]);
      await scene.advance(4 * electionTimeout);
      const { role, currentTerm } = scene.status;
      t.expect(
        { role, currentTerm },
        {
          en: "Four election timeouts later. A leader must not start an election against itself",
          zh: "又过了四个选举超时：Leader 不会对自己发起选举",
        },
      ).toEqual({ role: "leader", currentTerm: term });
    },
  );

  lab.test(
    "follow.heartbeat",
    {
      en: "A heartbeat is answered, and postpones the next election",
      zh: "收到心跳要回复，并推迟下一次选举",
    },
    async (t) => {
      const scene = new Scene(t);
      t.expect(await scene.heartbeat("n2", 3), {
        en: "n2 leads in term 3. n1's AppendEntriesResponse to its heartbeat",
        zh: "n2 是任期 3 的 Leader。n1 对心跳的 AppendEntriesResponse",
      }).toEqual({ term: 3, success: true });
      const { role, currentTerm, leaderId } = scene.status;
      t.expect(
        { role, currentTerm, leaderId },
        { en: "n1's status() at that moment", zh: "此时 n1 的 status()" },
      ).toEqual({ role: "follower", currentTerm: 3, leaderId: "n2" });
      for (let i = 0; i < 8; i++) {
        await scene.advanceWithoutCampaign(0.9 * electionTimeout, {
          en: "n1 hears from its leader every 900 ms, which is always in time. Elections that it starts nevertheless",
          zh: "n1 每 900 ms 收到一次 Leader 的心跳，每次都在超时之前。这期间它发起的选举",
        });
        await scene.heartbeat("n2", 3);
      }
    },
  );

  lab.test(
    "follow.leader-lost",
    { en: "When heartbeats stop, an election begins", zh: "心跳停了，选举就开始" },
    async (t) => {
      const scene = new Scene(t);
      for (let i = 0; i < 10; i++) {
        await scene.heartbeat("n2", 3);
        await scene.advance(heartbeatInterval);
      }
      const last = scene.sim.now - heartbeatInterval;
      const { at, term } = await scene.untilCampaign();
      t.expect(term, {
        en: "n2 was the leader of term 3 and has gone silent. The term of n1's election",
        zh: "n2 是任期 3 的 Leader，后来不再发送消息。n1 发起选举的任期",
      }).toBe(4);
      t.expect(scene.status.leaderId, {
        en: "leaderId in n1's status(): a candidate has no leader",
        zh: "此时 n1 的 status() 里的 leaderId：Candidate 不跟随任何人",
      }).toBe(null);
      t.expect(at - last, {
        en: "Time between the last heartbeat and the election, in ms",
        zh: "选举在最后一次心跳之后多久开始（ms）",
      }).toBeGreaterThanOrEqual(electionTimeout - 2);
    },
  );

  lab.test(
    "follow.candidate-gives-up",
    {
      en: "A candidate that hears from its term's leader follows it",
      zh: "Candidate 收到本任期 Leader 的消息，就跟随它",
    },
    async (t) => {
      const scene = new Scene(t);
      const { term } = await scene.untilCampaign();
      t.expect(await scene.heartbeat("n3", term), {
        en: `n1 is a candidate in term ${term}; n3 has won that election. n1's answer to n3's heartbeat`,
        zh: `n1 是任期 ${term} 的 Candidate，而 n3 赢得了选举。n1 对 n3 心跳的回复`,
      }).toEqual({ term, success: true });
      await scene.answerVote("n2", term, true);
      const { role, leaderId } = scene.status;
      t.expect(
        { role, leaderId },
        {
          en: "n2's vote for n1 arrives after all, but too late. n1's status()",
          zh: "随后 n2 投给 n1 的票才到，已经晚了。n1 的 status()",
        },
      ).toEqual({ role: "follower", leaderId: "n3" });
      t.expect(await scene.requestVote("n2", term), {
        en: `Then n2 asks for n1's vote in term ${term}, in which n1 has voted for itself. n1's answer`,
        zh: `随后 n2 在任期 ${term} 请求 n1 的选票，而 n1 在这个任期已经投给了自己。n1 的回复`,
      }).toEqual({ term, voteGranted: false });
    },
  );

  lab.test(
    "follow.keeps-vote",
    {
      en: "A server that follows a leader cannot vote again in that term",
      zh: "跟随 Leader，并不收回投出的票",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 3);
      await scene.heartbeat("n2", 3);
      t.expect(await scene.requestVote("n3", 3), {
        en: "n1 voted for n2 in term 3, and n2 became the leader. Now a late request from n3 for term 3 arrives. n1 has already used its vote in this term. n1's answer",
        zh: "任期 3 里 n1 投给了 n2，n2 当上了 Leader。这时 n3 在任期 3 的拉票请求才到，n1 的回复：一张票投出去，这个任期里就用掉了，不论 n1 后来是什么角色",
      }).toEqual({ term: 3, voteGranted: false });
    },
  );

  lab.test(
    "follow.stale-leader",
    {
      en: "A leader from an earlier term is refused, and does not postpone the election",
      zh: "更早任期的 Leader 被拒绝，并得知当前任期；它的心跳不推迟选举",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.heartbeat("n2", 5);
      const begun = scene.sim.now;
      t.expect(await scene.heartbeat("n3", 4), {
        en: "n1 is in term 5; n3 still believes that it leads, in term 4. n1's answer to its heartbeat",
        zh: "n1 在任期 5，n3 仍以为自己是任期 4 的 Leader。n1 对它心跳的回复",
      }).toEqual({ term: 5, success: false });
      t.expect(scene.status.leaderId, {
        en: "The leader that n1 follows after that",
        zh: "此时 n1 跟随的 Leader",
      }).toBe("n2");
      await repeat(scene, 5, () => scene.heartbeat("n3", 4));
      expectElection(t, scene, begun, {
        en: "n2 has gone silent. n3 sends heartbeats from term 4 every 400 ms, which must not count in term 5. Whether n1 started an election within 2000 ms of n2's last heartbeat",
        zh: "n2 不再发送消息，n3 每 400 ms 发一次任期 4 的心跳，而现在已经是任期 5，这些心跳早已过时。n1 是否在 n2 的心跳之后 2000 ms 内发起了选举",
      });
    },
  );

  lab.test(
    "timer.grant",
    { en: "Granting a vote postpones the server's own election", zh: "投出一票，就推迟自己的选举" },
    async (t) => {
      const scene = new Scene(t);
      for (let term = 1; term <= 8; term++) {
        await scene.advanceWithoutCampaign(0.9 * electionTimeout, {
          en: "Every 900 ms n2 gets n1's vote in a new term, and n1 has to give it time to win. Elections that n1 starts nevertheless",
          zh: "每过 900 ms，n2 在新任期得到 n1 的一票：n1 应当给它时间当选。这期间 n1 发起的选举",
        });
        await scene.requestVote("n2", term);
      }
    },
  );

  lab.test(
    "timer.refusal",
    { en: "Refusing a vote does not postpone the election", zh: "拒绝投票时，不推迟自己的选举" },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 5);
      const begun = scene.sim.now;
      await repeat(scene, 5, () => scene.requestVote("n3", 5));
      expectElection(t, scene, begun, {
        en: "n1 voted for n2 in term 5. n3 asks for a vote in the same term every 400 ms, and is refused each time. Whether n1 started an election within 2000 ms of its vote. Otherwise one server that can never win could keep all others from trying",
        zh: "n1 在任期 5 投给了 n2。n3 在同一任期每 400 ms 来拉一次票，每次都被拒绝。n1 是否在投票之后 2000 ms 内发起了选举：否则一台永远不可能当选的服务器，会让其他服务器也没有机会",
      });
    },
  );

  lab.test(
    "timer.grant-again",
    {
      en: "Granting the same vote again also postpones the election",
      zh: "重复投出同一张票，同样推迟自己的选举",
    },
    async (t) => {
      const scene = new Scene(t);
      for (let i = 0; i < 4; i++) {
        await scene.requestVote("n2", 1);
        await scene.advanceWithoutCampaign(0.9 * electionTimeout, {
          en: "Every 900 ms n2 repeats its request for term 1, and n1 grants it. Elections that n1 starts nevertheless",
          zh: "n2 每 900 ms 重发一次任期 1 的请求，n1 每次都同意。n1 仍然发起的选举",
        });
      }
    },
  );

  lab.test(
    "timer.ignored",
    {
      en: "Neither an old message nor a candidate with a worse log postpones the election",
      zh: "旧任期的消息和日志落后的候选者都不会推迟选举",
    },
    async (t) => {
      const scene = new Scene(t, { log: [1] });
      await scene.heartbeat("n2", 5);
      const begun = scene.sim.now;
      await repeat(scene, 5, async () => {
        await scene.requestVote("n3", 5);
        await scene.requestVote("n3", 4, { index: 1, term: 1 });
        await scene.answerVote("n3", 4, true);
      });
      expectElection(t, scene, begun, {
        en: "n1 is in term 5, and its leader has gone silent. Every 400 ms it gets a request with a worse log, and a request and a vote from term 4. Whether n1 started an election within 2000 ms",
        zh: "n1 在任期 5，它的 Leader 已经没有消息。每 400 ms 它收到一个日志落后的请求，以及任期 4 的一个请求和一张选票。n1 是否在 2000 ms 内发起了选举",
      });
    },
  );

  lab.test(
    "timer.candidate-follows",
    {
      en: "A candidate that begins to follow a leader resets its timer",
      zh: "候选者转而跟随 Leader 时，重置选举定时器",
    },
    async (t) => {
      const scene = new Scene(t);
      for (let i = 0; i < 3; i++) {
        const { term } = await scene.untilCampaign();
        await scene.advance(0.99 * electionTimeout);
        await scene.heartbeat("n2", term);
        await scene.advanceWithoutCampaign(0.99 * electionTimeout, {
          en: "990 ms into its election, n1 hears from the leader of that term. Elections that it starts in the next 990 ms",
          zh: "选举开始 990 ms 后，n1 收到了这个任期的 Leader 的心跳。之后 990 ms 内它发起的选举",
        });
      }
    },
  );

  lab.test(
    "lead.steps-down",
    {
      en: "A leader that learns of a later term steps down, whatever the type of message",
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
            en: `n1 leads in term ${term - 3}; an ${kind} of term ${term} arrives. n1's status()`.replace(
              "an R",
              "a R",
            ),
            zh: `n1 是任期 ${term - 3} 的 Leader，收到一条任期 ${term} 的 ${kind}。n1 的 status()`,
          },
        ).toEqual({ role: "follower", currentTerm: term });
        const heard = scene.sent.length;
        await scene.advance(0.9 * electionTimeout);
        t.expect(
          scene.sent.slice(heard).map(({ at, message }) => `${at} ms: ${message.type}`),
          {
            en: "What n1 sends in the next 900 ms. It is no longer the leader",
            zh: "此后 900 ms 内 n1 发出的消息：它已经不是 Leader 了",
          },
        ).toEqual([]);
        await scene.untilCampaign();
      }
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
          en: `n1 is a candidate in term ${term} and has two votes out of five. n3 answers that it is in term ${term + 4}. Then a third vote from term ${term} arrives. n1's status()`,
          zh: `n1 是任期 ${term} 的 Candidate，已有五票中的两票；n3 回复说自己在任期 ${term + 4}；接着任期 ${term} 的第三票才到。n1 的 status()`,
        },
      ).toEqual({ role: "follower", currentTerm: term + 4 });
    },
  );
}

async function repeat(scene: Scene, times: number, what: () => Promise<unknown>): Promise<void> {
  for (let i = 0; i < times; i++) {
    await scene.advance(0.4 * electionTimeout - 2);
    await what();
  }
}

/** An election of n1 that began no later than two election timeouts after `begun`, at which its timer was set (1 ms before). */
function expectElection(
  t: Parameters<Parameters<Builder["test"]>[2]>[0],
  scene: Scene,
  begun: number,
  what: Text,
): void {
  t.expect(
    scene.campaigns().some(({ at }) => at <= begun + 2 * electionTimeout),
    what,
  ).toBe(true);
}
