import type { Text } from "@/lib/contract/text";
import { Scene, electionTimeout, heartbeatInterval } from "./scene";
import type { Builder, Context } from "./student";

export function heartbeatTests(lab: Builder): void {
  lab.test(
    "lead.at-once",
    {
      en: "A new leader sends heartbeats immediately",
      zh: "新 Leader 立即发送心跳",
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
          .map(({ to, message }) => ({ to, message }))
          .sort((a, b) => (a.to < b.to ? -1 : 1)),
        {
          en: `n1 just won term ${term}, so it should send a heartbeat to both peers immediately. AppendEntries sent`,
          zh: `n1 刚在任期 ${term} 当选，应立即向另外两台发送心跳。发出的 AppendEntries`,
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
      en: "A leader sends a heartbeat every interval, and stays the leader",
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
        en: "n1 should send n2 a heartbeat every heartbeatInterval. Send times, in ms after the election",
        zh: "n1 应每隔 heartbeatInterval 向 n2 发送心跳。发送的时刻（当选后的毫秒数）",
      }).toEqual([0, 100, 200, 300, 400, 500, 600, 700, 800, 900, 1000]);
      await scene.advance(4 * electionTimeout);
      const { role, currentTerm } = scene.status;
      t.expect(
        { role, currentTerm },
        {
          en: "Four election timeouts later, n1 should still lead the same term. A leader must stop its election timer",
          zh: "四个选举超时之后，n1 应仍是同一任期的 Leader。Leader 必须停掉选举定时器",
        },
      ).toEqual({ role: "leader", currentTerm: term });

      await expectHeartbeatsForAll(t);
    },
  );

  lab.test(
    "lead.alone",
    { en: "The only server of a cluster stays its leader", zh: "集群里唯一的服务器一直是 Leader" },
    async (t) => {
      const scene = new Scene(t, { servers: 1, timeout: 150 });
      for (const term of [1, 2]) {
        await scene.advance(electionTimeout);
        const { role, currentTerm, votedFor, leaderId } = scene.status;
        t.expect(
          { role, currentTerm, votedFor, leaderId },
          term === 1
            ? {
                en: "n1 elected itself in term 1. A leader has no election timer, so it should still lead that term six timeouts later. Result of status()",
                zh: "n1 在任期 1 选出了自己。Leader 没有选举定时器，所以六个超时之后它仍应是这个任期的 Leader。status() 的结果",
              }
            : {
                en: "n1 led term 1, and restarted. It should have saved that term, and elect itself in the next one. Result of status()",
                zh: "n1 是任期 1 的 Leader，随后重启。它应已保存这个任期，并在下一个任期选出自己。status() 的结果",
              },
        ).toEqual({ role: "leader", currentTerm: term, votedFor: "n1", leaderId: "n1" });
        await scene.restart();
      }
    },
  );
}

/** A server that refused its vote, or has not responded yet, needs heartbeats like any other. */
async function expectHeartbeatsForAll(t: Context): Promise<void> {
  const scene = new Scene(t, { servers: 5 });
  const { term } = await scene.untilCampaign();
  await scene.answerVote("n2", term, false);
  await scene.answerVote("n3", term, true);
  await scene.answerVote("n4", term, true);
  await scene.advance(1.5 * heartbeatInterval);
  await scene.answerVote("n5", term, false);
  await scene.advance(heartbeatInterval);

  const countHeartbeats = (name: string): number =>
    scene.sent.filter(({ to, message }) => to === name && message.type === "AppendEntries").length;
  t.expect(
    Object.fromEntries(scene.servers.slice(1).map((name) => [name, countHeartbeats(name)])),
    {
      en: "n2 refused its vote, and n3 and n4 elected n1. n5 refused 150 ms later. Every server needs the leader's heartbeats, however it voted. Heartbeats in n1's first 250 ms as leader",
      zh: "n2 拒绝投票，n3 和 n4 选出了 n1，n5 的拒绝在 150 ms 之后才到。无论怎么投票，每台服务器都需要 Leader 的心跳。n1 当选后 250 ms 内发出的心跳数",
    },
  ).toEqual({ n2: 3, n3: 3, n4: 3, n5: 3 });
}

export function followingTests(lab: Builder): void {
  lab.test(
    "follow.heartbeat",
    {
      en: "A follower responds to a heartbeat and postpones its election",
      zh: "收到心跳要回复，并推迟下一次选举",
    },
    async (t) => {
      const scene = new Scene(t);
      t.expect(await scene.heartbeat("n2", 3), {
        en: "n1 should accept a heartbeat from n2, the leader of term 3. n1's response",
        zh: "n2 是任期 3 的 Leader，n1 应接受它的心跳。n1 的回复",
      }).toEqual({ term: 3, success: true });
      const { role, currentTerm, leaderId } = scene.status;
      t.expect(
        { role, currentTerm, leaderId },
        {
          en: "n1 accepted the heartbeat, so it should now follow n2 in term 3. Result of status()",
          zh: "n1 接受了心跳，现在应在任期 3 跟随 n2。status() 的结果",
        },
      ).toEqual({ role: "follower", currentTerm: 3, leaderId: "n2" });
      for (let i = 0; i < 8; i++) {
        await scene.advanceWithoutCampaign(0.9 * electionTimeout, {
          en: "n1 got a heartbeat every 900 ms, always before its timeout, so it should start no elections. Elections started",
          zh: "n1 每 900 ms 收到一次心跳，都在超时之前，所以不应发起选举。发起的选举",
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
        en: "The leader of term 3 went silent, so n1 should start an election in term 4. Term of its election",
        zh: "任期 3 的 Leader 不再发送消息，n1 应发起任期 4 的选举。这次选举的任期",
      }).toBe(4);
      t.expect(scene.status.leaderId, {
        en: "A candidate has no leader, so status().leaderId should be null",
        zh: "Candidate 没有 Leader，status().leaderId 应为 null",
      }).toBe(null);
      t.expect(at - last, {
        en: "n1 should wait a full timeout after the last heartbeat. Time until its election, in ms",
        zh: "最后一次心跳之后，n1 应等满一个超时。距发起选举的时间（ms）",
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
        en: `n1 is a candidate in term ${term}, which n3 has won. It should accept n3's heartbeat. n1's response`,
        zh: `n1 是任期 ${term} 的 Candidate，而 n3 已经当选。n1 应接受它的心跳。n1 的回复`,
      }).toEqual({ term, success: true });
      await scene.answerVote("n2", term, true);
      const { role, leaderId } = scene.status;
      t.expect(
        { role, leaderId },
        {
          en: "n2's vote arrived after n1 began following n3, so n1 should ignore it. Result of status()",
          zh: "n1 跟随 n3 之后，n2 的选票才到，应当忽略。status() 的结果",
        },
      ).toEqual({ role: "follower", leaderId: "n3" });
      t.expect(await scene.requestVote("n2", term), {
        en: `n1 already voted for itself in term ${term}, so it should reject n2's request. n1's response`,
        zh: `n1 在任期 ${term} 已投给自己，应拒绝 n2 的请求。n1 的回复`,
      }).toEqual({ term, voteGranted: false });
    },
  );

  lab.test(
    "follow.keeps-vote",
    {
      en: "Following a leader does not clear the vote",
      zh: "跟随 Leader 不会清空投票记录",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 3);
      await scene.heartbeat("n2", 3);
      t.expect(await scene.requestVote("n3", 3), {
        en: "n1 voted for n2 in term 3, and n2 became the leader. n1 should reject n3's late request for the same term. n1's response",
        zh: "n1 在任期 3 投给了 n2，n2 已经当选。n3 在同一任期的请求迟到了，n1 应当拒绝。n1 的回复",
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
        en: "n1 is in term 5, so it should reject n3's heartbeat from term 4. n1's response",
        zh: "n1 在任期 5，应拒绝 n3 在任期 4 的心跳。n1 的回复",
      }).toEqual({ term: 5, success: false });
      t.expect(scene.status.leaderId, {
        en: "A stale heartbeat should not change n1's leader",
        zh: "过时的心跳不应改变 n1 跟随的 Leader",
      }).toBe("n2");
      await repeat(scene, 5, () => scene.heartbeat("n3", 4));
      expectElection(t, scene, begun, {
        en: "The leader n2 went silent, while n3 sent stale heartbeats every 400 ms. These should not reset n1's timer. Whether n1 started an election within 2000 ms",
        zh: "Leader n2 不再发送消息，而 n3 每 400 ms 发来一次过时的心跳，它们不应重置 n1 的定时器。n1 是否在 2000 ms 内发起了选举",
      });
    },
  );

  lab.test(
    "follow.own-leader-stale",
    {
      en: "A delayed heartbeat from the leader's earlier term does not postpone the election",
      zh: "Leader 在更早任期发出的心跳迟到时，不会推迟选举",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.heartbeat("n2", 10);
      const begun = scene.sim.now;
      await repeat(scene, 5, () => scene.heartbeat("n2", 9));
      expectElection(t, scene, begun, {
        en: "n2 leads term 10, and went silent. Its old heartbeats from term 9 arrived every 400 ms, and should not reset n1's timer. Whether n1 started an election within 2000 ms",
        zh: "任期 10 的 Leader n2 不再发送消息，而它在任期 9 发出的旧心跳每 400 ms 到达一次。这些心跳不应重置 n1 的定时器。n1 是否在 2000 ms 内发起了选举",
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
          en: "n1 granted n2 a vote in a new term every 900 ms. Each grant should reset n1's timer, so it should start no elections. Elections started",
          zh: "n1 每 900 ms 在新任期投给 n2 一票。每次投票都应重置定时器，所以它不应发起选举。发起的选举",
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
        en: "n1 refused n3's request every 400 ms. Refusals should not reset its timer, or a server that cannot win could keep all the others from starting an election. Whether n1 started an election within 2000 ms",
        zh: "n1 每 400 ms 拒绝一次 n3 的请求。拒绝不应重置定时器，否则一台不可能当选的服务器会让其他服务器都无法发起选举。n1 是否在 2000 ms 内发起了选举",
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
          en: "n2 repeated its request every 900 ms, and n1 granted it each time. Each grant should reset n1's timer. Elections started",
          zh: "n2 每 900 ms 重发一次请求，n1 每次都同意，每次都应重置定时器。n1 发起的选举",
        });
      }
    },
  );

  lab.test(
    "timer.ignored",
    {
      en: "Stale messages and candidates with outdated logs do not postpone the election",
      zh: "旧任期的消息和日志落后的 Candidate 都不会推迟选举",
    },
    async (t) => {
      const scene = new Scene(t, { log: [1] });
      await scene.heartbeat("n2", 5);
      const begun = scene.sim.now;
      await repeat(scene, 5, async () => {
        await scene.requestVote("n3", 5);
        await scene.requestVote("n3", 4, { index: 1, term: 1 });
        for (const term of [4, 5]) {
          await scene.answerVote("n3", term, true);
          await scene.say("n3", { type: "AppendEntriesResponse", term, success: true });
        }
      });
      expectElection(t, scene, begun, {
        en: "n1's leader went silent. Every 400 ms, n1 got messages from an earlier term, late responses, and a request with an outdated log. None should reset its timer. Whether n1 started an election within 2000 ms",
        zh: "n1 的 Leader 不再发送消息。n1 每 400 ms 收到旧任期的消息、迟到的响应和日志落后的请求，它们都不应重置定时器。n1 是否在 2000 ms 内发起了选举",
      });
    },
  );

  lab.test(
    "timer.candidate-waits",
    {
      en: "Responses and stale heartbeats do not postpone a candidate's next election",
      zh: "响应和过期的心跳都不会推迟 Candidate 的下一次选举",
    },
    async (t) => {
      const scene = new Scene(t, { servers: 5 });
      await scene.heartbeat("n3", 3);
      const { at, term } = await scene.untilCampaign();
      await repeat(scene, 5, async () => {
        await scene.answerVote("n2", term, true);
        await scene.answerVote("n4", term, false);
        await scene.requestVote("n4", term);
        await scene.heartbeat("n3", 3);
      });
      t.expect((scene.campaigns()[1]?.at ?? Infinity) - at < 2 * electionTimeout, {
        en: `n1 is a candidate in term ${term}. Every 400 ms, it got n2's vote and n4's refusal again, a request from its rival n4, and a heartbeat from term 3. None should reset its timer. Whether it started another election within 2000 ms`,
        zh: `n1 是任期 ${term} 的 Candidate。它每 400 ms 重复收到 n2 的选票、n4 的拒绝、对手 n4 的投票请求，以及一个任期 3 的心跳。它们都不应重置定时器。它是否在 2000 ms 内再次发起了选举`,
      }).toBe(true);
    },
  );

  lab.test(
    "timer.lost",
    {
      en: "Losing an election does not postpone the next one",
      zh: "选举失败不会推迟下一次选举",
    },
    expectTimerKeptAfterLoss,
  );

  lab.test(
    "timer.candidate-follows",
    {
      en: "A candidate that begins to follow a leader resets its timer",
      zh: "Candidate 转而跟随 Leader 时，重置选举定时器",
    },
    async (t) => {
      const scene = new Scene(t);
      for (let i = 0; i < 3; i++) {
        const { term } = await scene.untilCampaign();
        await scene.advance(0.99 * electionTimeout);
        await scene.heartbeat("n2", term);
        await scene.advanceWithoutCampaign(0.99 * electionTimeout, {
          en: "990 ms into its election, n1 got a heartbeat from that term's leader, which should reset its timer. Elections started in the next 990 ms",
          zh: "选举开始 990 ms 后，n1 收到了该任期 Leader 的心跳，应重置定时器。之后 990 ms 内发起的选举",
        });
      }
    },
  );
}

export async function expectTimerKeptAfterLoss(t: Context): Promise<void> {
  const scene = new Scene(t);
  let election = await scene.untilCampaign();
  for (let i = 0; i < 2; i++) {
    const { at, term } = election;
    await scene.advance(0.99 * electionTimeout);
    for (const name of ["n2", "n3"]) await scene.answerVote(name, term, false);
    election = await scene.untilCampaign();
    const isOnTime = election.at - at < 2 * electionTimeout;
    t.expect(isOnTime || (await resetsLikeEtcd(new Scene(t, { log: [1] }))), {
      en: `990 ms into its election in term ${term}, n1 was refused by n2 and n3. It should wait for the timer that it set when the election began, and not reset it. Whether its next election started within 2000 ms of that one`,
      zh: `任期 ${term} 的选举开始 990 ms 后，n2 和 n3 都拒绝了 n1。n1 应等待发起选举时设置的定时器，而不是重置它。下一次选举是否在这次选举开始后的 2000 ms 内发起`,
    }).toBe(true);
  }
}

/**
 * Whether a later term alone resets a follower's timer. That is etcd's design, in which every
 * change to follower resets the timer, including the one after a lost election.
 */
async function resetsLikeEtcd(scene: Scene): Promise<boolean> {
  await repeat(scene, 6, () => scene.requestVote("n2", scene.status.currentTerm + 1));
  return scene.campaigns().length === 0;
}

async function repeat(scene: Scene, times: number, what: () => Promise<unknown>): Promise<void> {
  for (let i = 0; i < times; i++) {
    await scene.advance(0.4 * electionTimeout - 2);
    await what();
  }
}

/** An election of n1 that began no later than two election timeouts after `begun`, at which its timer was set (1 ms before). */
function expectElection(t: Context, scene: Scene, begun: number, what: Text): void {
  t.expect(
    scene.campaigns().some(({ at }) => at <= begun + 2 * electionTimeout),
    what,
  ).toBe(true);
}
