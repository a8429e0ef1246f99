import { expectTimerKeptAfterLoss } from "./leading";
import { Scene, electionTimeout } from "./scene";
import type { Builder } from "./student";

export function timeoutTests(lab: Builder): void {
  lab.test(
    "campaign.timeout",
    {
      en: "Without a leader, an election begins after one to two election timeouts",
      zh: "没有 Leader 时，过一到两个选举超时便发起选举",
    },
    async (t) => {
      const scene = new Scene(t);
      const { at } = await scene.untilCampaign();
      t.expect(at, {
        en: "n1 started at 0 ms and received no messages. It should wait at least electionTimeout before requesting votes. Time of its first request, in ms",
        zh: "n1 在 0 ms 启动，没有收到任何消息。它至少应等待 electionTimeout 才请求投票。第一个请求的时刻（ms）",
      }).toBeGreaterThanOrEqual(electionTimeout);
      t.expect(at, {
        en: "n1 should request votes within 2 × electionTimeout. Time of its first request, in ms",
        zh: "n1 应在 2 × electionTimeout 之内请求投票。第一个请求的时刻（ms）",
      }).toBeLessThanOrEqual(2 * electionTimeout);
    },
  );

  lab.test(
    "campaign.requests",
    {
      en: "A candidate increments its term, votes for itself, and requests the others' votes",
      zh: "Candidate 任期加一，投自己一票，向其余所有服务器拉票",
    },
    async (t) => {
      const scene = new Scene(t, { log: [1, 1, 2] });
      // A refused request brings n1 to term 6. A heartbeat would too, but a later stage handles those.
      await scene.requestVote("n2", 6);
      scene.pretend("follower", "n2");
      await scene.untilCampaign();
      await scene.advance(0);
      const request = {
        type: "RequestVote" as const,
        term: 7,
        candidateId: "n1",
        lastLogIndex: 3,
        lastLogTerm: 2,
      };
      t.expect(
        scene.sent
          .filter(({ message }) => message.type === "RequestVote")
          .map(({ to, message }) => ({ to, message }))
          .sort((a, b) => (a.to < b.to ? -1 : 1)),
        {
          en: "n1 was in term 6, and its last entry has index 3 and term 2. When its election timer fires, it should request votes for term 7 from both peers. Messages sent",
          zh: "n1 的任期是 6，日志末尾是索引 3、任期 2。选举定时器到期时，它应向另外两台请求任期 7 的选票。发出的消息",
        },
      ).toEqual([
        { to: "n2", message: request },
        { to: "n3", message: request },
      ]);
      const { role, currentTerm, votedFor, leaderId } = scene.status;
      t.expect(
        { role, currentTerm, votedFor, leaderId },
        {
          en: "n1 should now be a candidate that has voted for itself, and has no leader. Result of status()",
          zh: "n1 此时应是 Candidate，已投票给自己，并且没有 Leader。status() 的结果",
        },
      ).toEqual({ role: "candidate", currentTerm: 7, votedFor: "n1", leaderId: null });
    },
  );

  lab.test(
    "campaign.again",
    {
      en: "A candidate that does not win tries again, in a new term and with a new random timeout",
      zh: "Candidate 没有当选就再次竞选：任期加一，重新随机选取超时时间",
    },
    async (t) => {
      const scene = new Scene(t);
      const campaigns = [await scene.untilCampaign()];
      while (campaigns.length < 12) campaigns.push(await scene.untilCampaign());
      t.expect(
        campaigns.map(({ term }) => term),
        {
          en: "No server responded to n1, so each retry should use the next term. Terms of its first 12 elections",
          zh: "没有服务器回复 n1，它每次重试都应进入下一个任期。前 12 次选举的任期",
        },
      ).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
      const gaps = campaigns.map(({ at }, i) => at - (campaigns[i - 1]?.at ?? 0));
      t.expect(Math.min(...gaps), {
        en: "No timeout should be shorter than electionTimeout. Shortest timeout, in ms",
        zh: "超时不应短于 electionTimeout。最短的一次（ms）",
      }).toBeGreaterThanOrEqual(electionTimeout);
      t.expect(Math.max(...gaps), {
        en: "No timeout should be longer than 2 × electionTimeout. Longest timeout, in ms",
        zh: "超时不应长于 2 × electionTimeout。最长的一次（ms）",
      }).toBeLessThanOrEqual(2 * electionTimeout);
      t.expect(Math.max(...gaps) - Math.min(...gaps), {
        en: `The timeouts were ${gaps.join(", ")} ms. Pick a new timeout from the whole range each time, or split votes will keep repeating. Gap between the shortest and the longest, in ms`,
        zh: `各次超时为 ${gaps.join("、")} ms。每一次都要在整个范围内重新随机选取，否则两台同时超时的服务器会一再瓜分选票。最短与最长相差多少（ms）`,
      }).toBeGreaterThanOrEqual(electionTimeout / 4);
    },
  );

  lab.test(
    "campaign.range",
    {
      en: "The timeout comes from the configuration, and is less than twice electionTimeout",
      zh: "超时时间由配置决定，并且小于 electionTimeout 的两倍",
    },
    async (t) => {
      const scene = new Scene(t, { timeout: 2 });
      await scene.advance(70);
      const gaps = scene.campaigns().map(({ at }, i, all) => at - (all[i - 1]?.at ?? 0));
      t.expect(
        { campaigned: gaps.length > 0, outside: gaps.filter((gap) => gap < 2 || gap >= 4) },
        {
          en: "electionTimeout is 2 ms, and no server responded for 70 ms. n1 should start elections, with every timeout in [2, 4)",
          zh: "electionTimeout 是 2 ms，70 ms 内没有服务器回复。n1 应发起选举，且每次超时都在 [2, 4) 之内",
        },
      ).toEqual({ campaigned: true, outside: [] });
    },
  );

  lab.test(
    "campaign.own-vote-first",
    {
      en: "The candidate's own vote is on disk before it asks others for theirs",
      zh: "Candidate 先把自己那一票落盘，再去拉票",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.crashAfterSending("RequestVote");
      const { term } = await scene.untilCampaign();
      await scene.restart();
      t.expect(await scene.requestVote("n3", term), {
        en: `n1 crashed just as it requested votes in term ${term}. Its own vote should already have been on disk, so after restarting it should reject n3 in that term. n1's response`,
        zh: `n1 在任期 ${term} 刚发出投票请求就崩溃了。它给自己的一票应已落盘，所以重启后应拒绝同一任期的 n3。n1 的回复`,
      }).toEqual({ term, voteGranted: false });

      const alone = new Scene(t, { servers: 1 });
      await alone.until(() => alone.status.currentTerm > 0);
      await alone.restart();
      const { currentTerm, votedFor } = alone.status;
      t.expect(
        { currentTerm, votedFor },
        {
          en: "n1 is the only server, so it sent no message when it campaigned in term 1. After a restart, it should still remember that term and its own vote",
          zh: "集群里只有 n1，它在任期 1 参选时没有发出任何消息。重启之后，它仍应记得这个任期和自己的一票",
        },
      ).toEqual({ currentTerm: 1, votedFor: "n1" });
    },
  );

  lab.test(
    "campaign.later-request",
    {
      en: "A request makes a candidate a follower only if it is from a later term",
      zh: "只有任期更高的请求，才会让 Candidate 变回 Follower",
    },
    async (t) => {
      const scene = new Scene(t);
      const { term } = await scene.untilCampaign();
      await scene.requestVote("n3", term);
      scene.expectRole("candidate", {
        en: `n1 was a candidate in term ${term} when n3 requested its vote in the same term. n1 should remain a candidate. n1's role`,
        zh: `n1 是任期 ${term} 的 Candidate，n3 在同一任期向它请求投票。n1 应仍是 Candidate。n1 的角色`,
      });
      await scene.requestVote("n2", term + 1);
      scene.expectRole("follower", {
        en: `n1 was a candidate in term ${term} when n2 requested its vote in term ${term + 1}. becomeFollower should end n1's own campaign. n1's role`,
        zh: `n1 是任期 ${term} 的 Candidate，这时 n2 发来了任期 ${term + 1} 的投票请求。becomeFollower 应结束 n1 自己的竞选。n1 的角色`,
      });
    },
  );
}

export function countingTests(lab: Builder): void {
  lab.test(
    "campaign.majority",
    {
      en: "A candidate needs votes from a majority of all servers",
      zh: "得到全体服务器的过半数才当选，少一票都不行",
    },
    async (t) => {
      const scene = new Scene(t, { servers: 5 });
      const { term } = await scene.untilCampaign();
      await scene.answerVote("n2", term, true);
      scene.expectRole("candidate", {
        en: "n1 has two votes out of five, so it should still be a candidate. n1's role",
        zh: "n1 只有五票中的两票，应当仍是 Candidate。n1 的角色",
      });
      await scene.answerVote("n3", term, true);
      scene.expectRole("leader", {
        en: "n1 has three votes out of five, so it should be the leader. n1's role",
        zh: "n1 已有五票中的三票，应成为 Leader。n1 的角色",
      });
      t.expect(scene.status.leaderId, {
        en: "A leader's status().leaderId should be its own name",
        zh: "Leader 的 status().leaderId 应是它自己",
      }).toBe("n1");
    },
  );

  lab.test(
    "campaign.even",
    { en: "Exactly half of the servers is not a majority", zh: "恰好半数不构成多数派" },
    async (t) => {
      const scene = new Scene(t, { servers: 4 });
      const { term } = await scene.untilCampaign();
      await scene.answerVote("n2", term, true);
      scene.expectRole("candidate", {
        en: "n1 has two votes out of four. The other two could elect another leader, so n1 should still be a candidate. n1's role",
        zh: "n1 只有四票中的两票。另外两台也可能选出 Leader，所以 n1 应当仍是 Candidate。n1 的角色",
      });
      await scene.answerVote("n3", term, true);
      scene.expectRole("leader", {
        en: "n1 has three votes out of four, so it should be the leader. n1's role",
        zh: "n1 已有四票中的三票，应成为 Leader。n1 的角色",
      });
    },
  );

  lab.test(
    "campaign.refusals",
    { en: "A refusal does not count as a vote", zh: "拒绝不算选票" },
    async (t) => {
      const scene = new Scene(t, { servers: 5 });
      const { term } = await scene.untilCampaign();
      await scene.answerVote("n2", term, true);
      await scene.answerVote("n3", term, false);
      await scene.answerVote("n4", term, false);
      t.expect(scene.status.role === "leader", {
        en: "n2 voted for n1, and n3 and n4 refused. With two votes out of five, n1 should not be the leader. Whether n1 is the leader",
        zh: "n2 投了 n1，n3 和 n4 拒绝。n1 只有五票中的两票，不应成为 Leader。是否成为 Leader",
      }).toBe(false);
      await scene.answerVote("n5", term, true);
      scene.expectRole("leader", {
        en: "n5's vote makes three out of five, so n1 should be the leader despite two refusals. n1's role",
        zh: "加上 n5 的一票就是五票中的三票，即使有两票拒绝，n1 也应成为 Leader。n1 的角色",
      });
    },
  );

  lab.test(
    "campaign.refused",
    {
      en: "A refused candidate waits for its timeout before it tries again",
      zh: "被拒绝的 Candidate 等到超时，再次参选",
    },
    async (t) => {
      const scene = new Scene(t, { servers: 5 });
      const first = await scene.untilCampaign();
      for (const name of ["n2", "n3", "n4", "n5"]) await scene.answerVote(name, first.term, false);
      const again = await scene.untilCampaign();
      t.expect(again.term, {
        en: `Every other server refused n1 in term ${first.term}. It should try again in the next term. Term of its next election`,
        zh: `其余服务器在任期 ${first.term} 都拒绝了 n1，它应在下一个任期重试。下一次选举的任期`,
      }).toBe(first.term + 1);
      t.expect(again.at - first.at, {
        en: "A refused candidate should wait for its timeout, to give others a chance to win. Time between its elections, in ms",
        zh: "被拒绝的 Candidate 应等到超时再重试，让别人也有机会当选。两次选举的间隔（ms）",
      }).toBeGreaterThanOrEqual(electionTimeout);
      await expectTimerKeptAfterLoss(t);
    },
  );

  lab.test(
    "campaign.keeps-own-vote",
    {
      en: "A candidate that loses cannot vote again in that term",
      zh: "Candidate 已投票给自己，落选后也不能在该任期再投",
    },
    async (t) => {
      const scene = new Scene(t);
      const { term } = await scene.untilCampaign();
      for (const name of ["n2", "n3"]) await scene.answerVote(name, term, false);
      t.expect(await scene.requestVote("n2", term), {
        en: `n1 voted for itself in term ${term} and lost. It should still reject n2's request in that term. n1's response`,
        zh: `n1 在任期 ${term} 投给了自己，但没有当选。它仍应拒绝 n2 在该任期的请求。n1 的回复`,
      }).toEqual({ term, voteGranted: false });
    },
  );

  lab.test(
    "campaign.duplicates",
    { en: "A vote that arrives twice counts once", zh: "重复到达的回复只算一次" },
    async (t) => {
      const scene = new Scene(t, { servers: 5 });
      const { term } = await scene.untilCampaign();
      await scene.answerVote("n2", term, true);
      await scene.answerVote("n2", term, true);
      scene.expectRole("candidate", {
        en: "n2's vote arrived twice. n1 has only two votes out of five, so it should still be a candidate. n1's role",
        zh: "n2 的选票送达了两次。n1 其实只有五票中的两票，应当仍是 Candidate。n1 的角色",
      });
    },
  );

  lab.test(
    "campaign.late-answers",
    { en: "Votes from an earlier election do not count", zh: "上一次选举的选票不算数" },
    async (t) => {
      const scene = new Scene(t, { servers: 5 });
      const first = await scene.untilCampaign();
      await scene.answerVote("n2", first.term, true);
      const second = await scene.untilCampaign();
      await scene.answerVote("n3", first.term, true);
      await scene.answerVote("n4", first.term, true);
      scene.expectRole("candidate", {
        en: `n1 is a candidate in term ${second.term}. Two late votes from term ${first.term} arrived, and should not count. n1's role`,
        zh: `n1 是任期 ${second.term} 的 Candidate。两张任期 ${first.term} 的选票迟到了，不应计入。n1 的角色`,
      });
      await scene.answerVote("n5", second.term, true);
      scene.expectRole("candidate", {
        en: `n1 has only two votes out of five in term ${second.term}. n2's vote from term ${first.term} should not carry over. n1's role`,
        zh: `n1 在任期 ${second.term} 只有五票中的两票，n2 在任期 ${first.term} 投的票不应沿用。n1 的角色`,
      });
    },
  );

  lab.test(
    "campaign.much-later",
    {
      en: "A vote that is several elections old does not count",
      zh: "好几轮选举之前的选票也不算数",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.requestVote("n2", 8);
      for (let i = 0; i < 3; i++) await scene.untilCampaign();
      await scene.answerVote("n3", 9, true);
      scene.expectRole("candidate", {
        en: "n1 is a candidate in term 11, and n3's vote from term 9 arrived only now. It should not count. n1's role",
        zh: "n1 是任期 11 的 Candidate，n3 在任期 9 投的票现在才到，不应计入。n1 的角色",
      });
    },
  );

  lab.test(
    "campaign.old-refusals",
    {
      en: "Refusals from an earlier election do not count",
      zh: "上一次选举中的拒绝不算数",
    },
    async (t) => {
      const scene = new Scene(t);
      const first = await scene.untilCampaign();
      await scene.answerVote("n2", first.term, false);
      const { term } = await scene.untilCampaign();
      await scene.answerVote("n3", first.term, false);
      await scene.answerVote("n2", first.term, false);
      await scene.answerVote("n2", term, true);
      scene.expectRole("leader", {
        en: `n2 and n3 refused n1 in term ${first.term}, and some of those responses arrived late. n2 voted for n1 in term ${term}, so n1 should win. n1's role`,
        zh: `n2 和 n3 在任期 ${first.term} 拒绝了 n1，部分回复迟到了。n2 在任期 ${term} 投给了 n1，n1 应当当选。n1 的角色`,
      });
    },
  );

  lab.test(
    "campaign.alone",
    { en: "A cluster of one server elects itself", zh: "只有一台服务器的集群自己选自己" },
    async (t) => {
      const scene = new Scene(t, { servers: 1 });
      await scene.advance(2 * electionTimeout);
      const { role, currentTerm } = scene.status;
      t.expect(
        { role, currentTerm },
        {
          en: "n1 is the only server, so its own vote is a majority. It should be the leader after two election timeouts",
          zh: "n1 是唯一的服务器，自己那一票就是多数。两个选举超时之后，它应已成为 Leader",
        },
      ).toEqual({ role: "leader", currentTerm: 1 });
    },
  );
}
