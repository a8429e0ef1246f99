import type { ZooKeeper } from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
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
        en: 'Clients "a", "b" and "c" joined in that order, so only "a" should be notified that it leads. Leaders',
        zh: "客户端 a、b、c 依次加入选举，只有 a 应被通知成为 Leader。实际的 Leader",
      }).toEqual(["a"]);
    },
  );

  lab.test(
    "election.name",
    { en: "getLeaderHostName returns the current leader", zh: "getLeaderHostName 返回现任 Leader" },
    async (t) => {
      const scene = new ElectionScene(t);
      const a = await scene.candidate("a");
      const b = await scene.candidate("b");
      const ask = () => scene.result("b: getLeaderHostName", () => b.election.getLeaderHostName());
      const before = await ask();
      await scene.result("a: stop", () => a.election.stop());
      await scene.advance(200);
      expectEach(
        t,
        [before, await ask(), ...scene.leaders],
        {
          en: 'Client "b" called getLeaderHostName before and after the leader "a" stopped. Leadership should pass to "b"',
          zh: "b 在 Leader a 退出的前后各调用一次 getLeaderHostName，Leader 应变为 b",
        },
        [
          { en: "The result before the stop", zh: "退出之前的结果" },
          { en: "The result after the stop", zh: "退出之后的结果" },
          { en: "The current leader", zh: "最终的 Leader" },
        ],
      ).toEqual(["a.example", "b.example", "b"]);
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
          en: 'Client "b" joined before "a", and getChildren listed the newest first. Client "b" should still be the leader',
          zh: "b 先于 a 加入，而 getChildren 把最新的节点排在最前。Leader 仍应是 b",
        },
      ).toEqual({ leaders: ["b"], name: "b.example" });
    },
  );

  lab.test(
    "election.stop",
    {
      en: "stop steps down and deletes the candidate's znode",
      zh: "stop 之后，候选者不再是 Leader，它的节点也被删除",
    },
    async (t) => {
      const scene = new ElectionScene(t);
      const { election, told } = await scene.candidate("a");
      await scene.result("a: stop", () => election.stop());
      t.expect(
        { told: [...told], offers: scene.server.tree.getChildren("/election") },
        {
          en: "The only candidate called stop. By the time it returns, the listener should have been called with false and the offer deleted",
          zh: "唯一的候选者调用了 stop。返回时，listener 应已收到 false，它的节点应已删除",
        },
      ).toEqual({ told: [true, false], offers: [] });
      t.expect(await scene.result("a: getLeaderHostName", () => election.getLeaderHostName()), {
        en: "With no candidates, getLeaderHostName should return undefined",
        zh: "没有候选者时，getLeaderHostName 应返回 undefined",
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
          en: 'The leader "a" crashed. When its session ends, only "b" should be notified, and "b" should become the leader',
          zh: "Leader a 崩溃了。它的会话结束时，只应唤醒 b，并由 b 成为 Leader",
        },
      ).toEqual({ woken: ["b"], leaders: ["b"] });
    },
  );

  lab.test(
    "election.middle",
    {
      en: "The leader does not change when a follower leaves",
      zh: "Follower 离开，Leader 不变",
    },
    async (t) => {
      const scene = new ElectionScene(t);
      const a = await scene.candidate("a");
      const b = await scene.candidate("b");
      await scene.candidate("c");
      await scene.result("b: stop", () => b.election.stop());
      await scene.advance(200);
      t.expect([...scene.leaders], {
        en: 'Client "a" was the leader, with "b" and "c" next in line. After "b" stops, "a" should still be the only leader',
        zh: "a 是 Leader，后面是 b 和 c。b 退出后，Leader 仍应只有 a",
      }).toEqual(["a"]);
      await scene.result("a: stop", () => a.election.stop());
      await scene.advance(200);
      t.expect([...scene.leaders], {
        en: 'After both "b" and "a" stop, "c" should be the leader',
        zh: "b 和 a 都退出后，c 应成为 Leader",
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
        en: 'Client "a" stopped, and "b" called stop while it was rereading the list. Client "b" should not become the leader. Leaders',
        zh: "a 退出后，b 在重新读取列表的过程中也调用了 stop，它不应成为 Leader。实际的 Leader",
      }).toEqual([]);
    },
  );

  lab.test(
    "election.just-gone",
    {
      en: "A candidate handles its predecessor leaving just before the watch is set",
      zh: "前一个候选者恰好在注册 watch 之前离开，也能正确处理",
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
          en: `The candidates ahead of "c" were ${ahead.join(", ")}. Client "b" stopped after "c" listed the offers but before "c" set its watch. Client "c" should notice and check the list again. Leaders`,
          zh: `排在 c 前面的是 ${ahead.join("、")}。c 读取列表之后、注册 watch 之前，b 退出了。c 应发现这一点并重新检查列表。实际的 Leader`,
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
        en: 'The leader "a" was disconnected for 15 s, with a 6 s session timeout. It should step down before "b" takes over. Leaders over time',
        zh: "Leader a 断开连接 15 s，会话超时为 6 s。它应在 b 接管之前退位。先后的 Leader",
      }).toEqual(["a", "nobody", "b"]);
    },
  );

  lab.test(
    "election.back",
    {
      en: "The leader resumes after a short disconnection",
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
      t.expect(
        { disconnected: during, reconnected: [...scene.leaders] },
        {
          en: 'The leader "a" lost its connection, then reconnected with the same session. It should step down, then lead again. Leaders',
          zh: "Leader a 断开连接，随后用原来的会话重连。它应先退位，再恢复为 Leader。实际的 Leader",
        },
      ).toEqual({ disconnected: [], reconnected: ["a"] });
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
        en: 'The follower "b" disconnected and reconnected. Its role did not change, so its listener should not be called. Calls to the listener',
        zh: "Follower b 断开后又重连。它的身份没有变化，不应调用 listener。实际的调用",
      }).toEqual([]);
      heal = scene.sim.partition(["b"], ["zookeeper"]);
      await scene.advance(10_000);
      heal();
      await scene.advance(1_500);
      t.expect(
        { state: zk.state, told: b.told },
        {
          en: 'The follower "b" stayed disconnected until its session expired. Its listener should still not be called',
          zh: "Follower b 一直断开到会话过期，同样不应调用它的 listener",
        },
      ).toEqual({ state: "Expired", told: [] });
    },
  );
}
