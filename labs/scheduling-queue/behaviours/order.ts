import { Scene, nameOf, namesake, pod } from "./scene";
import type { Builder } from "./student";

export function orderTests(lab: Builder): void {
  lab.test(
    "order.priority",
    {
      en: "Pods with a higher priority come first, then those that have waited longer",
      zh: "优先级高的先调度，相同则先来的先调度",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      for (const [name, priority] of [
        ["low", 0],
        ["first", 10],
        ["high", 100],
        ["second", 10],
      ] as const) {
        scene.add(pod(name, priority));
        await scene.pass(10);
      }
      const order = [];
      for (let i = 0; i < 4; i++) order.push(await scene.popName());
      t.expect(order, {
        en: "Added 10 ms apart: low (0), first (10), high (100), second (10). What four pops return",
        zh: "每隔 10 ms 加入：low（优先级 0）、first（10）、high（100）、second（10）。四次 pop 的结果",
      }).toEqual(["high", "first", "second", "low"]);
    },
  );

  lab.test(
    "order.wakes",
    {
      en: "pop waits for a pod, and returns as soon as one is added",
      zh: "pop 等待，来了 Pod 就被唤醒",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      t.expect(await scene.popName(), { en: "pop() of an empty queue", zh: "空队列的 pop()" }).toBe(
        "waiting",
      );
      scene.add(pod("a"));
      t.expect(await scene.popName(), {
        en: "a is added while pop() is waiting. What pop() returns at that moment",
        zh: "pop() 等待时加入 a，时间没有流逝。pop() 的结果",
      }).toBe("a");
      t.expect([...scene.queue.inFlightPods()], {
        en: "The uids in inFlightPods() after the pop",
        zh: "pop 之后的 inFlightPods()：uid",
      }).toEqual(["a"]);
      scene.act("done a", () => scene.queue.done("a"));
      t.expect([...scene.queue.inFlightPods()], {
        en: "inFlightPods() after done",
        zh: "done 之后的 inFlightPods()",
      }).toEqual([]);
    },
  );

  lab.test(
    "order.two-waiters",
    {
      en: "If two callers are woken, only one of them gets the pod",
      zh: "被唤醒之后要再检查一次：一个 Pod 只交给一个等待中的 pop()",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      const given: string[] = [];
      for (let i = 0; i < 2; i++)
        void scene.queue
          .pop()
          .then((info) => given.push(info === undefined ? "undefined" : nameOf(info)));
      await scene.pass(0);
      scene.add(pod("a"));
      await scene.pass(0);
      t.expect(given, {
        en: "Two calls of pop() are waiting, and a is added. broadcast wakes both. What they have returned so far. One of them must keep waiting",
        zh: "两个 pop() 在等待，加入 a。broadcast 会把两个都唤醒；到此为止它们给出的结果（第二个继续等）",
      }).toEqual(["a"]);
      scene.add(pod("b"));
      await scene.pass(0);
      t.expect(given, { en: "After b was added too", zh: "再加入 b" }).toEqual(["a", "b"]);
    },
  );

  lab.test(
    "order.in-flight",
    { en: "A pod that is in flight is not returned a second time", zh: "在途的 Pod 不会再次取出" },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(pod("a", 2));
      await scene.take(t, "a");
      scene.add(pod("a", 2), pod("b", 1));
      t.expect([await scene.popName(), await scene.popName()], {
        en: "a was popped and is not done yet. Then a is added again (because the informer has listed again), and b. What two pops return. A pop that finds a pod in flight must drop it and take the next one",
        zh: "a 已被 pop，还没有 done。a 又被加入一次（Informer 重新 list 过），还有 b。两次 pop 的结果：取到在途的 Pod 就丢掉它，再取下一个",
      }).toEqual(["b", "waiting"]);
      scene.add(pod("a", 2, { uid: "a, created anew" }));
      t.expect(await scene.popName(), {
        en: "pop() after adding a pod that is also called a but has a different uid, so it is a different pod",
        zh: "加入一个名叫 a、但 uid 不同的 Pod：它是另一个 Pod。pop()",
      }).toBe("a");
    },
  );

  lab.test(
    "order.namesakes",
    {
      en: "Pods with the same name in two namespaces are different pods",
      zh: "两个命名空间里的同名 Pod 是不同的 Pod",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(pod("a", 2, { uid: "uid-1" }), namesake(pod("a", 1, { uid: "uid-2" })));
      t.expect([await scene.popName(), await scene.popName()], {
        en: "default/a and other/a are added. What two pops return",
        zh: "加入 default/a 和 other/a。两次 pop 的结果",
      }).toEqual(["a", "other/a"]);
      scene.act("done other/a", () => scene.queue.done("other-uid-2"));
      t.expect([...scene.queue.inFlightPods()], {
        en: "inFlightPods() after done for other/a. The uid of default/a is uid-1",
        zh: "对 other/a 调用 done 之后的 inFlightPods()。default/a 的 uid 是 uid-1",
      }).toEqual(["uid-1"]);
    },
  );

  lab.test("order.close", { en: "close ends the waiting", zh: "close 让等待结束" }, async (t) => {
    const scene = new Scene(t, { run: false });
    let given: unknown = "waiting";
    void scene.queue.pop().then((info) => {
      given = info;
    });
    await scene.pass(0);
    scene.act("close()", () => scene.queue.close());
    await scene.pass(0);
    t.expect(given, {
      en: "What a waiting pop() returns after close()",
      zh: "pop() 等待时调用 close()。pop() 的返回值",
    }).toBe(undefined);
  });

  lab.test(
    "order.close-all",
    { en: "close ends the waiting of every caller", zh: "close 让所有等待中的调用都结束" },
    async (t) => {
      const scene = new Scene(t, { run: false });
      const returned: unknown[] = [];
      for (let i = 0; i < 2; i++) void scene.queue.pop().then((info) => returned.push(info));
      await scene.pass(0);
      scene.act("close()", () => scene.queue.close());
      await scene.pass(0);
      t.expect(returned, {
        en: "What two waiting calls of pop() return after close()",
        zh: "两个 pop() 在等待时调用 close()。它们的返回值",
      }).toEqual([undefined, undefined]);
    },
  );

  lab.test(
    "order.close-rest",
    {
      en: "A closed queue still returns the pods that are in it",
      zh: "队列关闭后，剩下的 Pod 仍可取出",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      scene.add(pod("a"));
      scene.act("close()", () => scene.queue.close());
      t.expect([await scene.popName(), await scene.popName()], {
        en: "a is added, then close() is called. What two pops return",
        zh: "加入 a，然后 close()。两次 pop 的结果",
      }).toEqual(["a", "undefined"]);
    },
  );
}
