import type { Fault, Simulation } from "@/lib/sim";
import { booleanType, checkReturnType } from "@/labs/world/testing/return-type";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { LockPlay } from "../play";
import { LockScene } from "./queue";
import { outcome } from "./tree";
import type { Builder, Context } from "./student";

export function fenceTests(lab: Builder): void {
  lab.test(
    "fence.rises",
    {
      en: "Each new holder has a higher token",
      zh: "每个新的持有者，token 都更大",
    },
    async (t) => {
      const scene = new LockScene(t);
      const tokens: number[] = [];
      for (const name of ["a", "b", "c"]) {
        const contender = scene.contender(name);
        await scene.queue(contender);
        const token = () => contender.lock.fencingToken();
        tokens.push(await scene.result(`${name}: fencingToken`, token));
        t.expect(await scene.result(`${name}: fencingToken`, token), {
          en: `${name} asked for its token again, and should get the same one`,
          zh: `${name} 再次查询自己的 token，应得到相同的值`,
        }).toBe(tokens.at(-1)!);
        await scene.release(contender);
        // As with a container znode: once it is empty, it may be deleted, and numbers begin anew.
        scene.server.tree.delete("/lock");
        scene.server.tree.create("/lock", "");
      }
      t.expect(
        [...tokens].sort((x, y) => x - y),
        {
          en: 'Clients "a", "b" and "c" held the lock in turn, and /lock was recreated along the way. Their tokens should increase in that order',
          zh: "a、b、c 依次持有锁，其间 /lock 被删除重建。它们的 token 应依次增大",
        },
      ).toEqual(tokens);
      t.expect(new Set(tokens).size, {
        en: "Three holders should get three different tokens. Distinct tokens",
        zh: "三个持有者的 token 应各不相同。不同 token 的个数",
      }).toBe(3);
    },
  );

  lab.test(
    "fence.lost",
    {
      en: "Without its znode, a client has no token",
      zh: "znode 不在了，就没有 token",
    },
    async (t) => {
      const scene = new LockScene(t);
      const a = scene.contender("a");
      await scene.queue(a);
      scene.server.tree.delete(a.lock.node ?? "");
      let error: unknown;
      await scene.result("a: fencingToken", () =>
        a.lock.fencingToken().then(
          () => undefined,
          (reason: unknown) => {
            error = reason;
          },
        ),
      );
      t.expect(
        outcome(t, () => {
          if (error !== undefined) throw error;
        }),
        {
          en: "An administrator deleted the lock holder's znode, so fencingToken should fail with NoNode",
          zh: "管理员删除了锁持有者的 znode，fencingToken 应抛出 NoNode",
        },
      ).toBe("NoNode");
    },
  );

  lab.test(
    "fence.no-lock",
    {
      en: "Before lock() and after unlock(), there is no token",
      zh: "lock() 之前和 unlock() 之后都没有 token",
    },
    async (t) => {
      const scene = new LockScene(t);
      const a = scene.contender("a");
      const token = () =>
        scene.result("a: fencingToken", () =>
          a.lock
            .fencingToken()
            .then(
              String,
              (error: unknown) => t.student.keeper_exception.codeOf(error) ?? String(error),
            ),
        );
      const early = await scene.result("a: fencingToken", () =>
        a.lock.fencingToken().then(
          (value) => `returns ${value}`,
          () => "fails",
        ),
      );
      t.expect(early, {
        en: "Before lock() there is no znode, so fencingToken should fail",
        zh: "lock() 之前还没有 znode，fencingToken 应当失败",
      }).toBe("fails");
      await scene.queue(a);
      await token();
      await scene.release(a);
      t.expect(await token(), {
        en: "After unlock(), fencingToken should fail with NoNode",
        zh: "unlock() 之后，fencingToken 应抛出 NoNode",
      }).toBe("NoNode");
    },
  );

  lab.test(
    "fence.data-changed",
    {
      en: "A change of the znode's data does not affect the order of tokens",
      zh: "修改 znode 的数据不影响 token 的大小顺序",
    },
    async (t) => {
      const scene = new LockScene(t);
      const a = scene.contender("a");
      const b = scene.contender("b");
      await scene.queue(a);
      await scene.queue(b);
      scene.server.tree.setData(a.lock.node ?? "", "a note");
      const first = await scene.result("a: fencingToken", () => a.lock.fencingToken());
      await scene.release(a);
      t.expect(await scene.result("b: fencingToken", () => b.lock.fencingToken()), {
        en: `Client "a" holds token ${first}, and its znode's data was changed while client "b" waited. When "b" gets the lock, its token should still be higher`,
        zh: `b 等待期间，有人修改了 a 的节点的数据。a 的 token 是 ${first}。下一个持有者 b 的 token 应当更大`,
      }).toBeGreaterThanOrEqual(first + 1);
    },
  );

  lab.test(
    "fence.refuses",
    {
      en: "Older tokens are rejected once a newer one has been admitted",
      zh: "放行较新的 token 之后，较旧的 token 一律拒绝",
    },
    (t) => {
      const { fence } = fenceOf(t);
      t.expect(
        [5, 5, 8, 5, 7, 8].map((token) => {
          const isAdmitted = checkReturnType(t, "admit", booleanType, fence().admit(token));
          return `${token} ${isAdmitted ? "passes" : "refused"}`;
        }),
        {
          en: "The fence should reject a token only if it has admitted a higher one. Results in order",
          zh: "只有放行过更大的 token，fence 才应拒绝。各次的结果",
        },
      ).toEqual(["5 passes", "5 passes", "8 passes", "5 refused", "7 refused", "8 passes"]);
    },
  );

  lab.test(
    "fence.restart",
    {
      en: "The fence remembers the highest token after a crash",
      zh: "崩溃之后，仍然记得最大的 token",
    },
    (t) => {
      const { fence, crash } = fenceOf(t);
      fence().admit(8);
      crash();
      t.expect(
        { "token 5": fence().admit(5), "token 8": fence().admit(8) },
        {
          en: "Token 8 was admitted, then the storage crashed and restarted. Token 5 should be rejected and token 8 admitted",
          zh: "放行 token 8 之后，存储崩溃并重启。token 5 应被拒绝，token 8 应被放行",
        },
      ).toEqual({ "token 5": false, "token 8": true });
    },
  );

  lab.test(
    "fence.highest",
    {
      en: "The fence keeps the highest token, compared as a number",
      zh: "fence 记住的是最大的 token，按数字比较",
    },
    (t) => {
      const { fence, crash } = fenceOf(t);
      expectEach(
        t,
        [0, 9, 10, 9].map((token) => fence().admit(token)),
        {
          en: "The fence saw tokens 0, 9, 10 and 9. Only the last should be rejected",
          zh: "fence 依次收到 token 0、9、10、9，只有最后一个应被拒绝",
        },
        numberCases(4, { en: "Call # of admit", zh: "第 # 次 admit 的结果" }),
      ).toEqual([true, true, true, false]);
      crash();
      t.expect(fence().admit(9), {
        en: "Token 10 was admitted before the crash, so token 9 should be rejected after it",
        zh: "崩溃之前放行过 token 10，重启后 token 9 应被拒绝",
      }).toBe(false);
    },
  );

  lab.test(
    "fence.partition",
    {
      en: "The fence blocks an old holder that is cut off from ZooKeeper",
      zh: "fence 能拦住与 ZooKeeper 失联的旧持有者",
    },
    async (t) => {
      const sim = t.sim({ network: { delay: 10 } });
      const play = new LockPlay(sim, () => t.afresh(), ["a", "b"], true);
      await sim.advance(3_000);
      const [first, second] =
        play.workers[0]!.component?.token === undefined ? ["b", "a"] : ["a", "b"];
      const heal = sim.partition([first], ["zookeeper"]);
      await sim.advance(15_000);
      heal();
      const admitted = play.record.entries.filter((entry) => entry.admitted).map(({ by }) => by);
      const turns = admitted.filter((by, i) => by !== admitted[i - 1]);
      t.expect(turns, {
        en: `${first} held the lock and kept writing after it was cut off from ZooKeeper. Once ${second} uses the storage, ${first} should be rejected. Admitted clients over time`,
        zh: `${first} 持有锁，与 ZooKeeper 失联后仍在写入。${second} 访问存储之后，${first} 就应被拒绝。先后被放行的客户端`,
      }).toEqual([first, second]);
      checkPlay(t, play);
    },
  );

  lab.test(
    "fence.random",
    {
      en: "Under random faults, an old holder never writes after a newer one",
      zh: "无论发生什么故障，旧的持有者都不能在新的持有者之后写入",
    },
    (t) => randomPartitions(t, 3),
  );
}

/** Workers, each of which may crash, pause or lose sight of ZooKeeper while it writes. */
export function randomPartitions(t: Context, count: number, skip = 0): Promise<void> {
  return t.schedules(
    {
      count,
      skip,
      processes: ["a", "b", "c", "zookeeper", "storage"],
      until: 60_000,
      network: { delay: { kind: "uniform", min: 1, max: 20 } },
      fewestProcesses: 5,
      // Long enough for sessions to end.
      faults: { horizon: 40_000, count: 5, duration: { min: 6_000, max: 20_000 } },
    },
    async (schedule, sim: Simulation) => {
      const play = new LockPlay(sim, () => t.afresh(), ["a", "b", "c"], true);
      // An ensemble as a whole does not crash: it has several machines, and files.
      const isPossible = (fault: Fault) => fault.kind !== "crash" || fault.process !== "zookeeper";
      sim.inject(schedule.faults.filter(isPossible));
      await sim.run({ until: schedule.until });
      checkPlay(t, play);
    },
  );
}

function checkPlay(t: Context, play: LockPlay): void {
  const { intrusion } = play;
  if (intrusion === undefined) return;
  t.fail({
    en: `The storage admitted an old holder: ${intrusion.by} wrote with token ${intrusion.token} after token ${intrusion.highest} had been used`,
    zh: `存储放行了旧的持有者：token ${intrusion.highest} 已经使用过，${intrusion.by} 却还能用 token ${intrusion.token} 写入`,
  });
}

/** A fence whose storage can crash. */
export function fenceOf(t: Context) {
  const storage = t.sim().spawn("storage", ({ disk }) => ({
    fence: new (t.afresh().fence.Fence)(disk),
    onStart() {},
  }));
  return {
    fence: () => storage.component!.fence,
    crash() {
      storage.crash();
      storage.restart();
    },
  };
}
