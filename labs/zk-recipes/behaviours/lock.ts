import type { ZooKeeper } from "@reconcile/api";
import { beforeFirstRead, newestFirst } from "./calls";
import { tellSecondHolder } from "./lock-story";
import { LockScene } from "./queue";
import type { Builder } from "./student";

export function lockTests(lab: Builder): void {
  lab.test(
    "lock.waits",
    {
      en: "One client gets the lock, and the next waits until it is released",
      zh: "一个客户端得到锁，下一个等到它释放为止",
    },
    async (t) => {
      const scene = new LockScene(t);
      const a = scene.contender("a");
      const b = scene.contender("b");
      await scene.queue(a);
      await scene.queue(b);
      t.expect([...scene.holders], {
        en: 'Client "a" called lock() before "b", so only "a" should hold the lock. Lock holders',
        zh: "a 先于 b 调用 lock()，锁应只归 a。锁的持有者",
      }).toEqual(["a"]);
      await scene.release(a);
      t.expect([...scene.holders], {
        en: 'After "a" calls unlock(), "b" should hold the lock',
        zh: "a 调用 unlock() 之后，锁应归 b",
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
      const a = scene.contender("a");
      const b = scene.contender("b");
      await scene.queue(a);
      await scene.queue(b);
      a.guest.crash();
      await scene.advance(12_000);
      t.expect(scene.holders.at(-1), {
        en: 'Client "a" crashed while holding the lock. When its session ends, "b" should get the lock',
        zh: "a 持有锁时崩溃。它的会话结束后，锁应归 b",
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
        en: 'The first client\'s guid is "zebra", and the second\'s is "ant". The lock should be granted by sequence number, not by name. Lock holders',
        zh: "第一个客户端的 guid 是 zebra，第二个是 ant。应按编号而不是名称决定先后。锁的持有者",
      }).toEqual(["first"]);
    },
  );

  lab.test(
    "lock.herd",
    {
      en: "Releasing the lock wakes only the next client",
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
        en: 'Clients "b", "c", "d" and "e" were waiting in that order when "a" released the lock. Only "b" should be notified. Notified clients',
        zh: "b、c、d、e 依次等待，a 释放锁时只应唤醒 b。收到事件的客户端",
      }).toEqual(["b"]);
      t.expect([...scene.holders], {
        en: 'The first waiter, "b", should now hold the lock',
        zh: "此时锁应归排在最前的 b",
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
        en: 'While "a" holds the lock, "b" should wait for its watcher instead of polling. Requests in the next 1.5 s',
        zh: "a 持有锁期间，b 应等待 watcher，而不是轮询。之后 1.5 s 内的请求",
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
          en: 'Clients "c", "b" and "a" queued in that order, and getChildren listed the newest first. The lock should go to "c" and then "b", waking only "b"',
          zh: "c、b、a 依次排队，而 getChildren 把最新的节点排在最前。锁应先归 c、再归 b，且只唤醒 b",
        },
      ).toEqual({ first: ["c"], next: ["b"], woken: ["b"] });
    },
  );

  lab.test(
    "lock.again",
    {
      en: "A client can queue again after releasing the lock",
      zh: "释放锁之后，客户端可以重新排队",
    },
    async (t) => {
      const scene = new LockScene(t);
      const a = scene.contender("a");
      const b = scene.contender("b");
      await scene.queue(a);
      scene.holders.length = 0;
      await scene.result("a: unlock", () => a.lock.unlock());
      t.expect(scene.server.tree.getChildren("/lock"), {
        en: "unlock() should delete the znode before it returns. Children of /lock",
        zh: "unlock() 应先删除节点再返回。/lock 的子节点",
      }).toEqual([]);
      await scene.queue(b);
      await scene.queue(a);
      t.expect([...scene.holders], {
        en: 'Client "b" took the lock, then "a" called lock() again. Client "a" should have to wait. Lock holders',
        zh: "b 拿到锁之后，a 再次调用 lock()，a 应当等待。锁的持有者",
      }).toEqual(["b"]);
      await scene.release(b);
      t.expect([...scene.holders], {
        en: 'After "b" releases the lock, "a" should hold it again',
        zh: "b 释放之后，锁应再次归 a",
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
      const a = scene.contender("a");
      const b = scene.contender("b");
      const c = scene.contender("c");
      for (const contender of [a, b, c]) await scene.queue(contender);
      b.guest.crash();
      await scene.advance(12_000);
      if (scene.holders.length > 1) scene.sim.narrate(tellSecondHolder);
      t.expect([...scene.holders], {
        en: 'Client "a" held the lock, "b" and "c" waited, and "b" crashed. Client "c" should keep waiting. Lock holders',
        zh: "a 持有锁，b 和 c 在等待，随后 b 崩溃。c 应继续等待。锁的持有者",
      }).toEqual(["a"]);
      await scene.release(a);
      t.expect([...scene.holders], {
        en: 'After "a" releases the lock, "c" should hold it',
        zh: "a 释放之后，锁应归 c",
      }).toEqual(["c"]);
    },
  );

  lab.test(
    "lock.just-gone",
    {
      en: "A client gets a lock that is released just before it sets its watch",
      zh: "锁恰好在注册 watch 之前释放，客户端也能得到它",
    },
    async (t) => {
      const scene = new LockScene(t);
      const a = scene.contender("a");
      await scene.queue(a);
      // b has read the list, and a is in it. Before b looks at a's znode, a deletes it.
      const late = (zk: ZooKeeper) => beforeFirstRead(zk, () => a.lock.unlock());
      await scene.queue(scene.contender("b", "b-guid", late));
      t.expect(scene.holders.at(-1), {
        en: 'Client "a" released the lock after "b" listed the children but before "b" set its watch. Client "b" should notice and take the lock',
        zh: "b 读取列表之后、注册 watch 之前，a 释放了锁。b 应发现这一点并得到锁",
      }).toBe("b");
    },
  );

  lab.test(
    "lock.waiter-gone",
    {
      en: "A client does not take the lock just because its predecessor left",
      zh: "前一个客户端刚离开时，锁可能仍在别人手里",
    },
    async (t) => {
      const scene = new LockScene(t);
      const a = scene.contender("a");
      const b = scene.contender("b");
      await scene.queue(a);
      await scene.queue(b);
      const removeB = () => scene.server.tree.delete(b.lock.node ?? "");
      b.guest.crash();
      await scene.queue(scene.contender("c", "c-guid", (zk) => beforeFirstRead(zk, removeB)));
      t.expect([...scene.holders], {
        en: 'Client "a" held the lock, and the waiter "b" left just before "c" set its watch on "b". Client "c" should keep waiting. Lock holders',
        zh: "a 持有锁，c 正要 watch 等待中的 b，b 却离开了。c 应继续等待。锁的持有者",
      }).toEqual(["a"]);
      await scene.release(a);
      t.expect([...scene.holders], {
        en: 'After "a" releases the lock, "c" should hold it',
        zh: "a 释放之后，锁应归 c",
      }).toEqual(["c"]);
    },
  );

  lab.test(
    "lock.lost-answer",
    {
      en: "If the response to create is lost, the client reuses its znode",
      zh: "create 的响应丢失时，客户端沿用已创建的 znode",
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
          en: 'A create call by client "a" failed with ConnectionLoss, but the znode was created. The client should find it and get the lock without creating another',
          zh: "a 的 create 遇到 ConnectionLoss，但节点其实已经创建。a 应找到它并得到锁，而不是再建一个",
        },
      ).toEqual({ znodes: 1, holders: ["a"] });
    },
  );

  lab.test(
    "lock.lost-request",
    {
      en: "If the create request is lost, the client retries",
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
        en: 'A create call by client "a" never reached ZooKeeper, and failed with ConnectionLoss. The client should retry and get the lock. Holders after 8 s',
        zh: "a 的 create 没有到达 ZooKeeper，抛出了 ConnectionLoss。a 应重试并得到锁。8 s 后的持有者",
      }).toEqual(["a"]);
    },
  );

  lab.test(
    "lock.random",
    {
      en: "Many clients take turns, and every client gets the lock",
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
          en: "Six clients each took the lock once. Each should release it before the next one gets it. Events in order",
          zh: "六个客户端各取一次锁，前一个释放之后，下一个才应得到锁。事件的顺序",
        }).toEqual(expected);
        t.expect(expected.length / 2, {
          en: "All six clients should have had the lock within 3 s. Clients served",
          zh: "3 s 之内，六个客户端都应得到过锁。实际的个数",
        }).toBe(6);
      }),
  );
}
