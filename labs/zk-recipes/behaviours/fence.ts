import type { Fault, Simulation } from "@/lib/sim";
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
          en: `${name} asks for its token again`,
          zh: `${name} 再次查询自己的 token`,
        }).toBe(tokens.at(-1)!);
        await scene.release(contender);
        // As with a container znode: once it is empty, it may be deleted, and numbers begin anew.
        scene.server.tree.delete("/lock");
        scene.server.tree.create("/lock", "");
      }
      t.expect(
        [...tokens].sort((x, y) => x - y),
        {
          en: "a, b and c have the lock in this order; in between, /lock is deleted and created again. Their tokens, sorted",
          zh: "a、b、c 依次得到锁，其间 /lock 被删除并重新创建。各自的 token（排序后）",
        },
      ).toEqual(tokens);
      t.expect(new Set(tokens).size, { en: "Different tokens", zh: "不同的 token 个数" }).toBe(3);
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
          en: "An administrator has deleted the znode of a, which held the lock. What fencingToken fails with",
          zh: "a 持有锁，但它的 znode 已被删除。fencingToken 失败时的错误码",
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
        en: "What fencingToken does before lock(), when there is no znode yet",
        zh: "lock() 之前还没有 znode，此时调用 fencingToken 的结果",
      }).toBe("fails");
      await scene.queue(a);
      await token();
      await scene.release(a);
      t.expect(await token(), {
        en: "What fencingToken fails with after unlock()",
        zh: "unlock() 之后 fencingToken 抛出的错误",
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
      const [a, b] = [scene.contender("a"), scene.contender("b")];
      await scene.queue(a);
      await scene.queue(b);
      scene.server.tree.setData(a.lock.node ?? "", "a note");
      const first = await scene.result("a: fencingToken", () => a.lock.fencingToken());
      await scene.release(a);
      t.expect(await scene.result("b: fencingToken", () => b.lock.fencingToken()), {
        en: `While b waits, somebody sets the data of a's znode. a's token is ${first}. The token of b, the next holder, must be higher`,
        zh: `b 等待期间，有人修改了 a 的节点的数据。a 的 token 是 ${first}。下一个持有者 b 的 token 应当更大`,
      }).toBeGreaterThanOrEqual(first + 1);
    },
  );

  lab.test(
    "fence.refuses",
    {
      en: "Once a newer token was seen, older ones are refused",
      zh: "见过新的 token 之后，旧的一律拒绝",
    },
    (t) => {
      const { fence } = fenceOf(t);
      t.expect(
        [5, 5, 8, 5, 7, 8].map(
          (token) => `${token} ${fence().admit(token) ? "passes" : "refused"}`,
        ),
        { en: "Requests with these tokens, in this order", zh: "依次带着这些 token 的请求" },
      ).toEqual(["5 passes", "5 passes", "8 passes", "5 refused", "7 refused", "8 passes"]);
    },
  );

  lab.test(
    "fence.restart",
    {
      en: "The fence remembers after a crash",
      zh: "崩溃之后，仍然记得最大的 token",
    },
    (t) => {
      const { fence, crash } = fenceOf(t);
      fence().admit(8);
      crash();
      t.expect([fence().admit(5), fence().admit(8)], {
        en: "Token 8 has passed, then the storage crashes and restarts. Do tokens 5 and 8 pass",
        zh: "token 8 通过之后，存储崩溃并重启。token 5 和 8 能否通过",
      }).toEqual([false, true]);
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
      t.expect(
        [0, 9, 10, 9].map((token) => fence().admit(token)),
        {
          en: "Whether the tokens 0, 9, 10 and 9 pass, in this order",
          zh: "token 0、9、10、9 依次是否通过",
        },
      ).toEqual([true, true, true, false]);
      crash();
      t.expect(fence().admit(9), {
        en: "Whether 9 passes after a crash of the storage",
        zh: "存储崩溃重启之后，9 是否通过",
      }).toBe(false);
    },
  );

  lab.test(
    "fence.partition",
    {
      en: "A client that is cut off from ZooKeeper can do no harm",
      zh: "与 ZooKeeper 失联的客户端不会造成破坏",
    },
    async (t) => {
      const sim = t.sim({ network: { delay: 10 } });
      const play = new LockPlay(sim, () => t.student, ["a", "b"], true);
      await sim.advance(3_000);
      const [first, second] =
        play.workers[0]!.component?.token === undefined ? ["b", "a"] : ["a", "b"];
      const heal = sim.partition([first], ["zookeeper"]);
      await sim.advance(15_000);
      heal();
      const admitted = play.record.entries.filter((entry) => entry.admitted).map(({ by }) => by);
      const turns = admitted.filter((by, i) => by !== admitted[i - 1]);
      t.expect(turns, {
        en: `${first} holds the lock and writes every second. It is cut off from ZooKeeper, but not from the storage, and ${second} gets the lock. Whose requests the storage lets in, one after another`,
        zh: `${first} 持有锁，每秒写入一次。它与 ZooKeeper 失联，但仍能访问存储；随后 ${second} 得到锁。存储先后接受的是谁的请求`,
      }).toEqual([first, second]);
      checkPlay(t, play);
    },
  );

  lab.test(
    "fence.random",
    {
      en: "Whatever fails, nobody writes behind the back of a later holder",
      zh: "无论发生什么故障，旧的持有者都不能在新的持有者之后写入",
    },
    (t) => randomPartitions(t, 3),
  );
}

/** Workers, each of which may crash, pause or lose sight of ZooKeeper while it writes. */
export function randomPartitions(t: Context, count: number): Promise<void> {
  return t.schedules(
    {
      count,
      processes: ["a", "b", "c", "zookeeper", "storage"],
      until: 60_000,
      network: { delay: { kind: "uniform", min: 1, max: 20 } },
      fewestProcesses: 5,
      // Long enough for sessions to end.
      faults: { horizon: 40_000, count: 5, duration: { min: 6_000, max: 20_000 } },
    },
    async (schedule, sim: Simulation) => {
      const play = new LockPlay(sim, () => t.student, ["a", "b", "c"], true);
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
    en: `The storage let an earlier holder in: ${intrusion.by} wrote with token ${intrusion.token} after token ${intrusion.highest} had been used`,
    zh: `存储放过了旧的持有者：token ${intrusion.highest} 已经使用过，${intrusion.by} 却还能用 token ${intrusion.token} 写入`,
  });
}

/** A fence whose storage can crash. */
function fenceOf(t: Context) {
  const storage = t.sim().spawn("storage", ({ disk }) => ({
    fence: new t.student.fence.Fence(disk),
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
