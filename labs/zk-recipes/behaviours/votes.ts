import type { Json, StepComponent } from "@reconcile/api";
import { booleanType, checkReturnType } from "@/labs/world/testing/return-type";
import { frozen } from "@/labs/world/testing/given";
import type { Vote } from "../solution/fast_leader_election";
import type { Builder, Context } from "./student";

export function votesTests(lab: Builder): void {
  lab.test(
    "votes.better",
    {
      en: "The server with the newest data is the best leader",
      zh: "数据最新的服务器最适合当 Leader",
    },
    (t) => {
      const { totalOrderPredicate } = t.student.fast_leader_election;
      const current = frozen(vote(2, 50, 3));
      const rivals = [
        vote(1, 10, 4),
        vote(9, 90, 2),
        vote(1, 51, 3),
        vote(3, 50, 3),
        vote(1, 50, 3),
      ];
      t.expect(
        rivals.map((next) => {
          const isBetter = totalOrderPredicate(frozen(next), current);
          checkReturnType(t, "totalOrderPredicate", booleanType, isBetter);
          return `${wordsOf(next)}: ${isBetter ? "better" : "not better"}`;
        }),
        {
          en: `Votes should be compared by epoch, then zxid, then server id. Results against ${wordsOf(current)}`,
          zh: `选票应依次比较 epoch、zxid 和服务器 id。与 ${wordsOf(current)} 比较的结果`,
        },
      ).toEqual([
        "server 1, zxid 10, epoch 4: better",
        "server 9, zxid 90, epoch 2: not better",
        "server 1, zxid 51, epoch 3: better",
        "server 3, zxid 50, epoch 3: better",
        "server 1, zxid 50, epoch 3: not better",
      ]);
      t.expect(totalOrderPredicate(current, current), {
        en: "A vote should not be better than itself",
        zh: "选票不应优于它自己",
      }).toBe(false);
      const large = (leader: number, zxid: bigint): Vote => ({ leader, zxid, epoch: 1 });
      t.expect(totalOrderPredicate(frozen(large(1, 2n ** 60n + 1n)), frozen(large(2, 2n ** 60n))), {
        en: "A zxid can be a bigint. Server 1 with zxid 2^60 + 1 should beat server 2 with zxid 2^60",
        zh: "zxid 可以是 bigint。zxid 为 2^60 + 1 的服务器 1 应优于 zxid 为 2^60 的服务器 2",
      }).toBe(true);
    },
  );

  lab.test(
    "votes.agree",
    { en: "All servers agree on the best candidate", zh: "所有服务器一致选出最优的候选者" },
    async (t) => {
      t.expect(await elect(t, [vote(1, 70, 1), vote(2, 90, 1), vote(3, 80, 1)]), {
        en: "Server 2 has the newest data, so all three servers should elect it. Each server's leader after 2 s",
        zh: "服务器 2 的数据最新，三台服务器都应选它。2 s 后各自认定的 Leader",
      }).toEqual([2, 2, 2]);
    },
  );

  lab.test(
    "votes.majority",
    { en: "Without a majority there is no leader", zh: "没有多数派，就没有 Leader" },
    async (t) => {
      const all = [1, 2, 3, 4, 5].map((id) => vote(id, 7, 1));
      t.expect(await elect(t, all.slice(0, 2), 5), {
        en: "Only two of five servers are up, so neither should decide on a leader",
        zh: "五台服务器中只有两台在线，它们都不应确定 Leader",
      }).toEqual([undefined, undefined]);
      t.expect(await elect(t, all.slice(0, 3), 5), {
        en: "Three of five servers are up, so they should elect server 3",
        zh: "五台服务器中有三台在线，它们应选出服务器 3",
      }).toEqual([3, 3, 3]);
    },
  );

  lab.test(
    "votes.late",
    {
      en: "A better vote that comes a little late still counts",
      zh: "稍晚到达的更好的选票仍然有效",
    },
    async (t) => {
      t.expect(await elect(t, [vote(1, 7, 1), vote(2, 7, 1), vote(3, 7, 1)], 3, 100), {
        en: "Three servers have the same data, and server 3's messages take 100 ms instead of 1 ms. All should still elect server 3",
        zh: "三台服务器的数据相同，服务器 3 的消息需要 100 ms，其余的只要 1 ms。它们仍应选出服务器 3",
      }).toEqual([3, 3, 3]);
    },
  );

  lab.test(
    "votes.adopts",
    {
      en: "A server adopts and broadcasts a better vote",
      zh: "收到比当前更好的选票，服务器就改投并通知其他服务器",
    },
    (t) => {
      const { election, sent } = serverOne(t, 5);
      election.receive(4, forServer(4));
      election.receive(3, forServer(3));
      t.expect(
        sent.filter((leader, i) => leader !== sent[i - 1]),
        {
          en: "Server 1 started, then received a vote for server 4 and a worse one for server 3. It should vote for itself, then for server 4. Votes sent",
          zh: "服务器 1 启动后，先收到投给 4 的票，再收到较差的、投给 3 的票。它应先投自己，再改投 4。发出的选票",
        },
      ).toEqual([1, 4]);
    },
  );

  lab.test(
    "votes.counts",
    {
      en: "Each server counts once, with its latest vote, and half is not enough",
      zh: "每台服务器只按最新的选票计一票，刚好一半不够",
    },
    async (t) => {
      const { sim, election } = serverOne(t, 4);
      election.receive(2, forServer(2));
      election.receive(4, forServer(4));
      election.receive(4, forServer(4));
      await sim.advance(1_000);
      t.expect(election.leader, {
        en: "Server 1 votes for server 4. It received server 4's vote twice, and server 2's vote for itself. Two of four is not a majority, so it should not decide yet",
        zh: "服务器 1 投给 4，它两次收到服务器 4 的票，还收到服务器 2 投给自己的票。四台中的两台不是多数派，它还不应确定 Leader",
      }).toBe(undefined);
      election.receive(2, forServer(4));
      await sim.advance(1_000);
      t.expect(election.leader, {
        en: "Server 2 then changed its vote to server 4. That makes three of four, so server 1 should choose server 4 as the leader",
        zh: "随后服务器 2 改投 4，四台中已有三台，服务器 1 应确定 4 为 Leader",
      }).toBe(4);
    },
  );

  lab.test(
    "votes.alone",
    { en: "The only server of an ensemble elects itself", zh: "只有一台服务器时，它选自己" },
    async (t) => {
      const { sim, election } = serverOne(t, 1);
      await sim.advance(1_000);
      t.expect(election.leader, {
        en: "The only server should elect itself within 1 s",
        zh: "唯一的服务器应在 1 s 内选出自己",
      }).toBe(1);
    },
  );

  lab.test(
    "votes.wait",
    {
      en: "The wait begins with the majority, and votes that are not better do not extend it",
      zh: "达到多数时开始等待，只有更好的选票才会打断等待",
    },
    async (t) => {
      const { sim, election } = serverOne(t, 5);
      election.receive(5, forServer(5));
      await sim.advance(100);
      election.receive(4, forServer(5));
      await sim.advance(150);
      election.receive(3, forServer(5));
      election.receive(2, forServer(2));
      const what = (ms: number) => ({
        en: `Server 5 reached a majority at 100 ms. Another vote for server 5 and a worse vote, both at 250 ms, should not extend the wait. Server 1's leader at ${ms} ms`,
        zh: `服务器 5 在 100 ms 得到多数。250 ms 时到达的一张赞成票和一张较差的票都不应延长等待。${ms} ms 时服务器 1 认定的 Leader`,
      });
      await sim.advance(49);
      t.expect(election.leader, what(299)).toBe(undefined);
      await sim.advance(1);
      t.expect(election.leader, what(300)).toBe(5);
    },
  );

  lab.test(
    "votes.overruled",
    {
      en: "A better vote ends the wait, and needs a majority of its own",
      zh: "更好的选票会中止等待，新选票需要重新获得多数支持",
    },
    async (t) => {
      const { sim, election } = serverOne(t, 5);
      for (const from of [2, 3, 4]) election.receive(from, forServer(4));
      await sim.advance(100);
      election.receive(5, forServer(5));
      await sim.advance(1_000);
      t.expect(election.leader, {
        en: "Server 4 had a majority, but during the wait server 1 received a better vote for server 5. Only two of five support server 5, so server 1 should not decide yet",
        zh: "服务器 4 已得到多数，但服务器 1 在等待期间收到了更好的、投给 5 的票。五台中只有两台支持 5，服务器 1 还不应确定 Leader",
      }).toBe(undefined);
      election.receive(4, forServer(5));
      await sim.advance(200);
      t.expect(election.leader, {
        en: "Server 4 then voted for server 5 too, which makes a majority. Server 1 should choose server 5 as the leader after 200 ms",
        zh: "随后服务器 4 也改投 5，构成多数派。200 ms 之后，服务器 1 应确定 5 为 Leader",
      }).toBe(5);
    },
  );
}

const vote = (leader: number, zxid: number, epoch: number): Vote => ({ leader, zxid, epoch });
const wordsOf = ({ leader, zxid, epoch }: Vote) => `server ${leader}, zxid ${zxid}, epoch ${epoch}`;

/** A vote for one of several servers with the same data, so that the higher id is better. */
const forServer = (id: number): Vote => frozen(vote(id, 7, 1));

/** Server 1, which has begun to look for a leader. The test delivers the votes of the others. */
function serverOne(t: Context, size: number) {
  const sim = t.sim();
  const sent: number[] = [];
  const { FastLeaderElection } = t.student.fast_leader_election;
  const election = new FastLeaderElection(forServer(1), size, sim.clock, ({ leader }) =>
    sent.push(leader),
  );
  election.lookForLeader();
  return { sim, election, sent };
}

/** Whom each server takes for the leader in the end. `slow`: how long messages of the last one take. */
async function elect(
  t: Context,
  votes: readonly Vote[],
  size = votes.length,
  slow = 1,
): Promise<(number | undefined)[]> {
  const sim = t.sim();
  const names = votes.map(({ leader }) => `server-${leader}`);
  const { FastLeaderElection } = t.student.fast_leader_election;
  const servers = votes.map((own, i) =>
    sim.spawn(
      names[i]!,
      (cap) => {
        const sendToAll = (next: Vote) => {
          for (const name of names)
            if (name !== cap.name) cap.net.send(name, { ...next, zxid: Number(next.zxid) });
        };
        const election = new FastLeaderElection(frozen(own), size, cap.clock, sendToAll);
        const server: StepComponent = {
          onStart: () => election.lookForLeader(),
          onMessage: (from: string, message: Json) =>
            election.receive(Number(from.split("-")[1]), message as unknown as Vote),
        };
        return { ...server, election };
      },
      { observe: ({ election }) => ({ leader: election.leader ?? null }) },
    ),
  );
  for (const name of names.slice(0, -1)) sim.link(names.at(-1)!, name, { delay: slow });
  await sim.advance(2_000);
  return servers.map(({ component }) => component?.election.leader);
}
