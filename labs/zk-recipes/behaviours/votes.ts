import type { Json, StepComponent } from "@reconcile/api";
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
      const current = vote(2, 50, 3);
      const rivals = [
        vote(1, 10, 4),
        vote(9, 90, 2),
        vote(1, 51, 3),
        vote(3, 50, 3),
        vote(1, 50, 3),
      ];
      t.expect(
        rivals.map(
          (next) =>
            `${wordsOf(next)}: ${totalOrderPredicate(next, current) ? "better" : "not better"}`,
        ),
        {
          en: `Votes compared with the current one, ${wordsOf(current)}`,
          zh: `与当前选票（${wordsOf(current)}）相比`,
        },
      ).toEqual([
        "server 1, zxid 10, epoch 4: better",
        "server 9, zxid 90, epoch 2: not better",
        "server 1, zxid 51, epoch 3: better",
        "server 3, zxid 50, epoch 3: better",
        "server 1, zxid 50, epoch 3: not better",
      ]);
      t.expect(totalOrderPredicate(current, current), {
        en: "Is a vote better than itself?",
        zh: "选票是否比它自己更好",
      }).toBe(false);
      const large = (leader: number, zxid: bigint): Vote => ({ leader, zxid, epoch: 1 });
      t.expect(totalOrderPredicate(large(1, 2n ** 60n + 1n), large(2, 2n ** 60n)), {
        en: "A zxid can be a bigint. Whether server 1 with zxid 2^60 + 1 is better than server 2 with 2^60",
        zh: "zxid 可以是 bigint。zxid 为 2^60 + 1 的服务器 1 是否优于 zxid 为 2^60 的服务器 2",
      }).toBe(true);
    },
  );

  lab.test(
    "votes.agree",
    { en: "All servers agree on the best one", zh: "所有服务器都同意选最好的那个" },
    async (t) => {
      t.expect(await elect(t, [vote(1, 70, 1), vote(2, 90, 1), vote(3, 80, 1)]), {
        en: "Three servers; the data of server 2 is the newest. Whom each of them takes for the leader after 2 s",
        zh: "三台服务器，其中服务器 2 的数据最新。2 s 之后，各自认定的 Leader",
      }).toEqual([2, 2, 2]);
    },
  );

  lab.test(
    "votes.majority",
    { en: "Without a majority there is no leader", zh: "没有多数派，就没有 Leader" },
    async (t) => {
      const all = [1, 2, 3, 4, 5].map((id) => vote(id, 7, 1));
      t.expect(await elect(t, all.slice(0, 2), 5), {
        en: "Servers 1 and 2 are up, of 5. Whom each of them takes for the leader",
        zh: "5 台服务器中，只有 1 和 2 在线。各自认定的 Leader",
      }).toEqual([undefined, undefined]);
      t.expect(await elect(t, all.slice(0, 3), 5), {
        en: "Servers 1, 2 and 3 are up, of 5",
        zh: "5 台服务器中，1、2、3 在线",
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
        en: "Three servers with the same data. Messages of server 3 take 100 ms, all others 1 ms. Whom each of them takes for the leader",
        zh: "三台服务器的数据相同。服务器 3 发出的消息需要 100 ms，其余的需要 1 ms。各自认定的 Leader",
      }).toEqual([3, 3, 3]);
    },
  );

  lab.test(
    "votes.adopts",
    {
      en: "A server passes on a vote that is better than its current one",
      zh: "收到比当前更好的选票，服务器就改投并通知其他服务器",
    },
    (t) => {
      const { election, sent } = serverOne(t, 5);
      election.receive(4, forServer(4));
      election.receive(3, forServer(3));
      t.expect(
        sent.filter((leader, i) => leader !== sent[i - 1]),
        {
          en: "Server 1 starts, then gets a vote for 4, then a worse one for 3. The servers for which it has sent votes, in order",
          zh: "服务器 1 启动后先收到投给 4 的票，再收到较差的、投给 3 的票。它依次发出的选票投给了谁",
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
        en: "There are 4 servers. Server 1 votes for 4, and has got a vote for 2 from server 2, and the vote of server 4 twice. Its leader",
        zh: "共有 4 台服务器。服务器 1 投给 4，它收到了服务器 2 投给 2 的票，还两次收到服务器 4 的票。它认定的 Leader",
      }).toBe(undefined);
      election.receive(2, forServer(4));
      await sim.advance(1_000);
      t.expect(election.leader, {
        en: "Then server 2 changes its vote to 4. The leader of server 1",
        zh: "随后服务器 2 改投 4。服务器 1 认定的 Leader",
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
        en: "The ensemble has one server. Its leader after 1 s",
        zh: "集群只有一台服务器。1 s 之后它认定的 Leader",
      }).toBe(1);
    },
  );

  lab.test(
    "votes.wait",
    {
      en: "The wait begins with the majority, and votes that are not better do not extend it",
      zh: "达到多数时开始等待；不是更好的选票不会延长等待",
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
        en: `Server 5 has a majority from 100 ms on. At 250 ms, one more vote for 5 and a worse vote arrive. The leader of server 1 at ${ms} ms`,
        zh: `从 100 ms 起服务器 5 得到多数。250 ms 时又来了一张投给 5 的票和一张较差的票。${ms} ms 时服务器 1 认定的 Leader`,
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
      zh: "更好的选票会中止等待，而且它自己也需要得到多数",
    },
    async (t) => {
      const { sim, election } = serverOne(t, 5);
      for (const from of [2, 3, 4]) election.receive(from, forServer(4));
      await sim.advance(100);
      election.receive(5, forServer(5));
      await sim.advance(1_000);
      t.expect(election.leader, {
        en: "Servers 1 to 4 vote for 4. After 100 ms, server 1 gets a better vote, for 5, which only two of five servers support. Its leader a second later",
        zh: "服务器 1～4 都投给 4。100 ms 后服务器 1 收到更好的、投给 5 的票，但五台中只有两台支持 5。一秒之后它认定的 Leader",
      }).toBe(undefined);
      election.receive(4, forServer(5));
      await sim.advance(200);
      t.expect(election.leader, {
        en: "Then server 4 votes for 5 too. The leader of server 1 after 200 ms",
        zh: "随后服务器 4 也改投 5。200 ms 之后服务器 1 认定的 Leader",
      }).toBe(5);
    },
  );
}

const vote = (leader: number, zxid: number, epoch: number): Vote => ({ leader, zxid, epoch });
const wordsOf = ({ leader, zxid, epoch }: Vote) => `server ${leader}, zxid ${zxid}, epoch ${epoch}`;

/** A vote for one of several servers with the same data, so that the higher id is better. */
const forServer = (id: number): Vote => vote(id, 7, 1);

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
        const election = new FastLeaderElection(own, size, cap.clock, sendToAll);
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
