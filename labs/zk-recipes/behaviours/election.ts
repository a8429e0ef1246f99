import type { ZooKeeper } from "@reconcile/api";
import type { LeaderElectionSupport } from "../solution/leader_election";
import type { ProcessHandle } from "@/lib/sim";
import { beforeFirstRead, newestFirst } from "./calls";
import { EnsembleScene, type Guest } from "./ensemble-scene";
import type { Builder, Context } from "./student";

interface Candidate {
  readonly name: string;
  readonly guest: ProcessHandle<Guest>;
  readonly election: LeaderElectionSupport;
  /** The arguments of all calls of its listener. */
  readonly told: readonly boolean[];
}

/** Candidates that make their offers below /election. */
class ElectionScene extends EnsembleScene {
  /** Those who lead, as far as they know. */
  readonly leaders = new Set<string>();
  readonly #modules: Context["student"];

  constructor(t: Context) {
    super(t, { paths: ["/election"] });
    this.#modules = t.student;
  }

  /** @param around may change what the candidate's client does */
  async candidate(name: string, around = (zk: ZooKeeper) => zk): Promise<Candidate> {
    const guest = this.guest(name);
    const { zk, shown } = guest.component!;
    const { LeaderElectionSupport: Election } = this.#modules.leader_election;
    const told: boolean[] = [];
    const election = new Election(around(zk), "/election", `${name}.example`, (isLeader) => {
      told.push(isLeader);
      if (isLeader) this.leaders.add(name);
      else this.leaders.delete(name);
      shown.doing = isLeader ? "leads" : "follows";
    });
    await this.result(`${name}: start`, () => election.start());
    await this.advance(200);
    return { name, guest, election, told };
  }
}

export function electionTests(lab: Builder): void {
  lab.test(
    "election.first",
    { en: "The first candidate leads, the others follow", zh: "第一个候选者成为 Leader，其余跟随" },
    async (t) => {
      const scene = new ElectionScene(t);
      for (const name of ["a", "b", "c"]) await scene.candidate(name);
      t.expect([...scene.leaders], {
        en: "a, b and c join the election in this order. Who was told that it leads",
        zh: "a、b、c 依次加入选举。被告知成为 Leader 的候选者",
      }).toEqual(["a"]);
    },
  );

  lab.test(
    "election.name",
    { en: "Everybody can find out who leads", zh: "所有人都能查到谁是 Leader" },
    async (t) => {
      const scene = new ElectionScene(t);
      const a = await scene.candidate("a");
      const b = await scene.candidate("b");
      const ask = () => scene.result("b: getLeaderHostName", () => b.election.getLeaderHostName());
      const before = await ask();
      await scene.result("a: stop", () => a.election.stop());
      await scene.advance(200);
      t.expect([before, await ask(), ...scene.leaders], {
        en: "b calls getLeaderHostName; a, which leads, calls stop; b asks again. The two answers, and who leads then",
        zh: "b 调用 getLeaderHostName；Leader a 调用 stop；b 再查一次。两次的结果，以及此时的 Leader",
      }).toEqual(["a.example", "b.example", "b"]);
    },
  );

  lab.test(
    "election.unsorted",
    {
      en: "The lowest number wins, whatever the order of the list",
      zh: "不论列表的顺序如何，编号最小的当选",
    },
    async (t) => {
      const scene = new ElectionScene(t);
      await scene.candidate("b", newestFirst);
      const { election } = await scene.candidate("a", newestFirst);
      t.expect(
        {
          leaders: [...scene.leaders],
          name: await scene.result("a: getLeaderHostName", () => election.getLeaderHostName()),
        },
        {
          en: "b joins, then a, and getChildren lists the newest first. Who leads, and what getLeaderHostName returns",
          zh: "b、a 依次加入，getChildren 把最新的节点排在最前。谁是 Leader，以及 getLeaderHostName 的返回值",
        },
      ).toEqual({ leaders: ["b"], name: "b.example" });
    },
  );

  lab.test(
    "election.stop",
    {
      en: "A candidate that has stopped no longer leads, and has no offer",
      zh: "stop 之后，候选者不再是 Leader，它的节点也被删除",
    },
    async (t) => {
      const scene = new ElectionScene(t);
      const { election, told } = await scene.candidate("a");
      await scene.result("a: stop", () => election.stop());
      t.expect(
        { told: [...told], offers: scene.server.tree.getChildren("/election") },
        {
          en: "The only candidate calls stop. The calls of its listener, and the offers, at the moment when stop returns",
          zh: "唯一的候选者调用 stop。stop 返回的那一刻，它的 listener 收到过的调用，以及剩下的节点",
        },
      ).toEqual({ told: [true, false], offers: [] });
      t.expect(await scene.result("a: getLeaderHostName", () => election.getLeaderHostName()), {
        en: "getLeaderHostName without any candidate",
        zh: "没有候选者时的 getLeaderHostName",
      }).toBe(undefined);
    },
  );

  lab.test(
    "election.next",
    {
      en: "When the leader is gone, only the next candidate wakes up",
      zh: "Leader 消失后，只唤醒下一个候选者",
    },
    async (t) => {
      const scene = new ElectionScene(t);
      const a = await scene.candidate("a");
      for (const name of ["b", "c", "d"]) await scene.candidate(name);
      const before = scene.server.events.length;
      a.guest.crash();
      scene.leaders.delete("a");
      await scene.advance(12_000);
      const woken = scene.server.events.slice(before).map((event) => event.split(":")[0]);
      t.expect(
        { woken, leaders: [...scene.leaders] },
        {
          en: "a leads and crashes. Who gets an event when its session ends, and who leads then",
          zh: "Leader a 崩溃。它的会话结束时收到事件的候选者，以及此后的 Leader",
        },
      ).toEqual({ woken: ["b"], leaders: ["b"] });
    },
  );

  lab.test(
    "election.middle",
    {
      en: "If a follower goes, the leader stays",
      zh: "跟随者离开，Leader 不变",
    },
    async (t) => {
      const scene = new ElectionScene(t);
      const a = await scene.candidate("a");
      const b = await scene.candidate("b");
      await scene.candidate("c");
      await scene.result("b: stop", () => b.election.stop());
      await scene.advance(200);
      t.expect([...scene.leaders], {
        en: "a leads, b and c follow, and b calls stop. Who leads",
        zh: "a 是 Leader，b 和 c 跟随，b 调用 stop。此时的 Leader",
      }).toEqual(["a"]);
      await scene.result("a: stop", () => a.election.stop());
      await scene.advance(200);
      t.expect([...scene.leaders], {
        en: "Then a calls stop, too. Who leads",
        zh: "然后 a 也调用 stop。此时的 Leader",
      }).toEqual(["c"]);
    },
  );

  lab.test(
    "election.stop-late",
    {
      en: "A candidate that stops just as its turn comes does not become the leader",
      zh: "刚好轮到自己时 stop 的候选者，不会成为 Leader",
    },
    async (t) => {
      const scene = new ElectionScene(t);
      const a = await scene.candidate("a");
      const b = await scene.candidate("b");
      await scene.result("a: stop", () => a.election.stop());
      // b has heard of it, and is waiting for the list of children.
      await scene.advance(5);
      await scene.result("b: stop", () => b.election.stop());
      await scene.advance(200);
      t.expect([...scene.leaders], {
        en: "a stops. b calls stop while it is reading the list, in which its own offer is now the lowest. Who leads afterwards",
        zh: "a stop 之后，b 正在读取列表（其中它的节点编号最小）时也调用了 stop。之后谁是 Leader",
      }).toEqual([]);
    },
  );

  lab.test(
    "election.just-gone",
    {
      en: "The candidate ahead may leave just before you begin to watch",
      zh: "前一个候选者可能恰好在你开始 watch 之前离开",
    },
    async (t) => {
      for (const [ahead, leader] of [
        [["b"], "c"],
        [["a", "b"], "a"],
      ] as const) {
        const scene = new ElectionScene(t);
        const candidates: Candidate[] = [];
        for (const name of ahead) candidates.push(await scene.candidate(name));
        await scene.candidate("c", (zk) =>
          beforeFirstRead(zk, () => candidates.at(-1)!.election.stop()),
        );
        t.expect([...scene.leaders], {
          en: `The candidates ahead of c are: ${ahead.join(", ")}. c sees b's offer in the list, but b stops before c watches it. Who leads`,
          zh: `排在 c 前面的是 ${ahead.join("、")}。c 在列表里看到了 b 的节点，但还没 watch，b 就 stop 了。谁是 Leader`,
        }).toEqual([leader]);
      }
    },
  );

  lab.test(
    "election.cut",
    {
      en: "A leader that is cut off steps down before another takes over",
      zh: "失联的 Leader 先退位，之后才有新的 Leader",
    },
    async (t) => {
      const scene = new ElectionScene(t);
      await scene.candidate("a");
      await scene.candidate("b");
      const seen = [[...scene.leaders].join(" and ")];
      const look = () => {
        const now = [...scene.leaders].sort().join(" and ") || "nobody";
        if (now !== seen.at(-1)) seen.push(now);
        return undefined;
      };
      scene.sim.invariant("who leads", look);
      const heal = scene.sim.partition(["a"], ["zookeeper"]);
      await scene.advance(15_000);
      heal();
      await scene.advance(5_000);
      t.expect(seen, {
        en: "a leads, and its connection to ZooKeeper is cut for 15 s; its session has a timeout of 6 s. Who leads, one after another",
        zh: "a 是 Leader，它与 ZooKeeper 的连接中断 15 s，会话超时为 6 s。先后担任 Leader 的是",
      }).toEqual(["a", "nobody", "b"]);
    },
  );

  lab.test(
    "election.back",
    {
      en: "After a short interruption, the leader goes on",
      zh: "连接短暂中断之后，Leader 继续工作",
    },
    async (t) => {
      const scene = new ElectionScene(t);
      await scene.candidate("a");
      await scene.candidate("b");
      // The client notices after 4 s. The session would end after 6 s.
      const heal = scene.sim.partition(["a"], ["zookeeper"]);
      const { zk } = scene.sim.process("a").component as Guest;
      await scene.sim.run({ until: () => zk.state === "Disconnected" });
      const during = [...scene.leaders];
      heal();
      await scene.advance(3_000);
      t.expect([during, [...scene.leaders]], {
        en: "a leads and notices that its connection is broken. Who leads at this moment, and who leads once a is connected again, still with the same session",
        zh: "Leader a 发现连接中断。此刻的 Leader，以及 a 用原来的会话重新连上之后的 Leader",
      }).toEqual([[], ["a"]]);
    },
  );

  lab.test(
    "election.follower-cut",
    {
      en: "A follower that is cut off stays a follower, and its listener is not called",
      zh: "断开连接的 Follower 仍是 Follower，它的 listener 不会被调用",
    },
    async (t) => {
      const scene = new ElectionScene(t);
      await scene.candidate("a");
      const b = await scene.candidate("b");
      const { zk } = b.guest.component!;
      let heal = scene.sim.partition(["b"], ["zookeeper"]);
      await scene.sim.run({ until: () => zk.state === "Disconnected" });
      heal();
      await scene.advance(1_500);
      t.expect([...b.told], {
        en: "a leads. b loses its connection, and gets it back with the same session. The calls of b's listener",
        zh: "a 是 Leader。b 断开后又以同一个会话连上。b 的 listener 收到的调用",
      }).toEqual([]);
      heal = scene.sim.partition(["b"], ["zookeeper"]);
      await scene.advance(10_000);
      heal();
      await scene.advance(1_500);
      t.expect(
        { state: zk.state, told: b.told },
        {
          en: "Then b is cut off until its session has ended, and its watcher is called. b's state, and the calls of its listener",
          zh: "随后 b 一直断开到会话结束，它的 watcher 被调用。b 的状态，以及 listener 收到的调用",
        },
      ).toEqual({ state: "Expired", told: [] });
    },
  );
}
