import type { ZooKeeper } from "@reconcile/api";
import { beforeFirstRead, newestFirst } from "./calls";
import { LockScene } from "./queue";
import type { Builder } from "./student";

export function lockTests(lab: Builder): void {
  lab.test(
    "lock.waits",
    {
      en: "One client gets the lock, the next waits until it is given back",
      zh: "一个客户端得到锁，下一个等到它释放为止",
    },
    async (t) => {
      const scene = new LockScene(t);
      const [a, b] = [scene.contender("a"), scene.contender("b")];
      await scene.queue(a);
      await scene.queue(b);
      t.expect([...scene.holders], {
        en: "a calls lock(), then b does. Who has the lock",
        zh: "a 先调用 lock()，然后是 b。持有锁的客户端",
      }).toEqual(["a"]);
      await scene.release(a);
      t.expect([...scene.holders], {
        en: "Who has it after a has called unlock()",
        zh: "a 调用 unlock() 之后，持有锁的客户端",
      }).toEqual(["b"]);
    },
  );

  lab.test(
    "lock.crash",
    {
      en: "If the holder crashes, the lock is free again",
      zh: "持有者崩溃之后，锁会重新可用",
    },
    async (t) => {
      const scene = new LockScene(t);
      const [a, b] = [scene.contender("a"), scene.contender("b")];
      await scene.queue(a);
      await scene.queue(b);
      a.guest.crash();
      await scene.advance(12_000);
      t.expect(scene.holders.at(-1), {
        en: "a holds the lock and crashes, and its session ends. Who got the lock last",
        zh: "a 持有锁时崩溃，会话随之结束。最后得到锁的客户端",
      }).toBe("b");
    },
  );

  lab.test(
    "lock.number",
    {
      en: "The first client in line gets the lock, whatever its znode is called",
      zh: "先来先得，与 znode 的名称无关",
    },
    async (t) => {
      const scene = new LockScene(t);
      await scene.queue(scene.contender("first", "zebra"));
      await scene.queue(scene.contender("second", "ant"));
      t.expect([...scene.holders], {
        en: "The first client has the guid zebra, the second one ant. Who has the lock",
        zh: "第一个客户端的 guid 是 zebra，第二个是 ant。持有锁的客户端",
      }).toEqual(["first"]);
    },
  );

  lab.test(
    "lock.herd",
    {
      en: "When the lock is given back, only the next client wakes up",
      zh: "释放锁时，只唤醒下一个客户端",
    },
    async (t) => {
      const scene = new LockScene(t);
      const all = ["a", "b", "c", "d", "e"].map((name) => scene.contender(name));
      for (const contender of all) await scene.queue(contender);
      const before = scene.server.events.length;
      await scene.release(all[0]!);
      const woken = scene.server.events.slice(before).map((event) => event.split(":")[0]);
      t.expect(woken, {
        en: "a holds the lock; b, c, d and e wait in this order. Who gets an event when a gives it back",
        zh: "a 持有锁，b、c、d、e 依次等待。a 释放锁时，收到事件的客户端",
      }).toEqual(["b"]);
      t.expect([...scene.holders], {
        en: "Who has the lock then",
        zh: "此时持有锁的客户端",
      }).toEqual(["b"]);
    },
  );

  lab.test(
    "lock.no-polling",
    { en: "A client that waits for the lock sends no requests", zh: "等锁的客户端不发送请求" },
    async (t) => {
      const scene = new LockScene(t);
      for (const name of ["a", "b"]) await scene.queue(scene.contender(name));
      const before = scene.server.requests.length;
      await scene.advance(1_500);
      t.expect(scene.server.requests.slice(before, before + 4), {
        en: "a holds the lock, and b should wait until its watcher is called. The first requests that ZooKeeper gets in the next 1.5 s",
        zh: "a 持有锁，b 应当等到自己的 watcher 被调用。之后 1.5 s 内 ZooKeeper 收到的前几个请求",
      }).toEqual([]);
    },
  );

  lab.test(
    "lock.unsorted",
    { en: "The order of the list of children does not matter", zh: "子节点列表的顺序不影响结果" },
    async (t) => {
      const scene = new LockScene(t);
      const all = ["c", "b", "a"].map((name) => scene.contender(name, `${name}-guid`, newestFirst));
      for (const contender of all) await scene.queue(contender);
      const holders = [...scene.holders];
      await scene.release(all[0]!);
      t.expect(
        {
          first: holders,
          next: scene.holders,
          woken: scene.server.events.map((event) => event.split(":")[0]),
        },
        {
          en: "c, b and a queue up in this order, and getChildren lists the newest first. Who has the lock first, who has it next, and who gets an event",
          zh: "c、b、a 依次排队，getChildren 把最新的节点排在最前。先持有锁的、接着持有锁的，以及收到事件的客户端",
        },
      ).toEqual({ first: ["c"], next: ["b"], woken: ["b"] });
    },
  );

  lab.test(
    "lock.again",
    {
      en: "A client that has given the lock back can queue up again",
      zh: "释放锁之后，客户端可以重新排队",
    },
    async (t) => {
      const scene = new LockScene(t);
      const [a, b] = [scene.contender("a"), scene.contender("b")];
      await scene.queue(a);
      scene.holders.length = 0;
      await scene.result("a: unlock", () => a.lock.unlock());
      t.expect(scene.server.tree.getChildren("/lock"), {
        en: "The znodes below /lock at the moment when unlock() returns",
        zh: "unlock() 返回的那一刻，/lock 下的节点",
      }).toEqual([]);
      await scene.queue(b);
      await scene.queue(a);
      t.expect([...scene.holders], {
        en: "b takes the lock, and a calls lock() again. Who has the lock",
        zh: "b 拿到锁之后，a 再次调用 lock()。谁持有锁",
      }).toEqual(["b"]);
      await scene.release(b);
      t.expect([...scene.holders], {
        en: "Who has it after b has given it back",
        zh: "b 释放之后，谁持有锁",
      }).toEqual(["a"]);
    },
  );

  lab.test(
    "lock.gap",
    {
      en: "If a client in the middle of the queue gives up, nobody jumps the queue",
      zh: "队列中间的客户端离开，后面的也不能插队",
    },
    async (t) => {
      const scene = new LockScene(t);
      const [a, b, c] = [scene.contender("a"), scene.contender("b"), scene.contender("c")];
      for (const contender of [a, b, c]) await scene.queue(contender);
      b.guest.crash();
      await scene.advance(12_000);
      t.expect([...scene.holders], {
        en: "a holds the lock, b and c wait, and b crashes. Who has the lock once b's session has ended",
        zh: "a 持有锁，b 和 c 在等待，b 崩溃。b 的会话结束之后，持有锁的客户端",
      }).toEqual(["a"]);
      await scene.release(a);
      t.expect([...scene.holders], {
        en: "Who has it after a has given it back",
        zh: "a 释放锁之后，持有锁的客户端",
      }).toEqual(["c"]);
    },
  );

  lab.test(
    "lock.just-gone",
    {
      en: "The lock may be given back just before you begin to watch",
      zh: "开始 watch 之前，锁可能刚好被释放",
    },
    async (t) => {
      const scene = new LockScene(t);
      const a = scene.contender("a");
      await scene.queue(a);
      // b has read the list, and a is in it. Before b looks at a's znode, a deletes it.
      const late = (zk: ZooKeeper) => beforeFirstRead(zk, () => a.lock.unlock());
      await scene.queue(scene.contender("b", "b-guid", late));
      t.expect(scene.holders.at(-1), {
        en: "b sees a's znode in the list. Then a gives the lock back, and only after that b asks for a's znode. Who got the lock last",
        zh: "b 在列表里看到 a 的 znode；随后 a 释放了锁，b 这时才去查询 a 的 znode。最后得到锁的客户端",
      }).toBe("b");
    },
  );

  lab.test(
    "lock.waiter-gone",
    {
      en: "If the client ahead has just left, the lock may still belong to another",
      zh: "前一个客户端刚离开时，锁可能仍在别人手里",
    },
    async (t) => {
      const scene = new LockScene(t);
      const [a, b] = [scene.contender("a"), scene.contender("b")];
      await scene.queue(a);
      await scene.queue(b);
      const removeB = () => scene.server.tree.delete(b.lock.node ?? "");
      b.guest.crash();
      await scene.queue(scene.contender("c", "c-guid", (zk) => beforeFirstRead(zk, removeB)));
      t.expect([...scene.holders], {
        en: "a holds the lock, and b waits. b's znode is deleted just before c begins to watch it. Who has the lock",
        zh: "a 持有锁，b 在等待。c 正要 watch b 的节点时，它被删除了。谁持有锁",
      }).toEqual(["a"]);
      await scene.release(a);
      t.expect([...scene.holders], {
        en: "Who has it after a has given it back",
        zh: "a 释放之后，谁持有锁",
      }).toEqual(["c"]);
    },
  );

  lab.test(
    "lock.lost-answer",
    {
      en: "A client never waits behind its own forgotten znode",
      zh: "客户端不会排在自己遗忘的 znode 后面",
    },
    async (t) => {
      const scene = new LockScene(t);
      const a = scene.contender("a");
      await scene.advance(100);
      const heal = scene.sim.partition(["zookeeper"], ["a"], { oneWay: true });
      await scene.queue(a);
      heal();
      await scene.advance(5_000);
      t.expect(
        { znodes: scene.server.tree.getChildren("/lock").length, holders: [...scene.holders] },
        {
          en: "ZooKeeper has created a's znode, but the answer was lost: create fails with ConnectionLoss. Znodes below /lock, and who has the lock 5 s later",
          zh: "ZooKeeper 已经创建了 a 的 znode，但响应丢失，create 以 ConnectionLoss 失败。5 s 之后 /lock 下的 znode 数量，以及持有锁的客户端",
        },
      ).toEqual({ znodes: 1, holders: ["a"] });
    },
  );

  lab.test(
    "lock.lost-request",
    {
      en: "If the request was lost, the client asks again",
      zh: "如果丢失的是请求，客户端会重新创建",
    },
    async (t) => {
      const scene = new LockScene(t);
      const a = scene.contender("a");
      await scene.advance(100);
      const heal = scene.sim.partition(["a"], ["zookeeper"]);
      await scene.queue(a);
      heal();
      await scene.advance(8_000);
      t.expect([...scene.holders], {
        en: "a's create never reached ZooKeeper, and fails with ConnectionLoss. Who has the lock 8 s later",
        zh: "a 的 create 没有到达 ZooKeeper，以 ConnectionLoss 失败。8 s 之后持有锁的客户端",
      }).toEqual(["a"]);
    },
  );

  lab.test(
    "lock.random",
    {
      en: "Many clients take turns, and nobody is left out",
      zh: "许多客户端轮流得到锁，没有遗漏",
    },
    (t) =>
      t.seeds(2, async (seed) => {
        const scene = new LockScene(t, seed);
        const { random } = scene.sim;
        const turns: string[] = [];
        for (const name of ["a", "b", "c", "d", "e", "f"]) {
          const { guest, lock } = scene.contender(name, random.int(1_000, 9_999).toString(16));
          scene.background(async () => {
            await scene.sim.clock.sleep(random.int(0, 60));
            await lock.lock();
            turns.push(`${name} begins`);
            await scene.sim.clock.sleep(random.int(0, 100));
            turns.push(`${name} ends`);
            await lock.unlock();
          });
          guest.observe();
        }
        await scene.advance(3_000);
        const expected = turns
          .filter((turn) => turn.endsWith("begins"))
          .flatMap((turn) => [turn, turn.replace("begins", "ends")]);
        t.expect(turns, {
          en: "Six clients take the lock once each, for up to 100 ms. Turns in the order in which they happened",
          zh: "六个客户端各取一次锁，每次最多 100 ms。按发生顺序排列的记录",
        }).toEqual(expected);
        t.expect(expected.length / 2, {
          en: "Clients that have had their turn after 3 s",
          zh: "3 s 之后已经轮到过的客户端数量",
        }).toBe(6);
      }),
  );
}
