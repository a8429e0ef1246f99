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
        en: "The pods low (priority 0), first (10), high (100) and second (10) were added 10 ms apart. They should be popped by priority, and then by arrival",
        zh: "每隔 10 ms 依次加入 low（优先级 0）、first（10）、high（100）、second（10）。应先按优先级、再按加入的先后取出",
      }).toEqual(["high", "first", "second", "low"]);
    },
  );

  lab.test(
    "order.wakes",
    {
      en: "pop waits for a pod, and returns as soon as one is added",
      zh: "pop 在队列为空时等待，有 Pod 加入就立即返回",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      t.expect(await scene.popName(), {
        en: "pop() should wait while the queue is empty",
        zh: "队列为空时，pop() 应等待",
      }).toBe("waiting");
      scene.add(pod("a"));
      t.expect(await scene.popName(), {
        en: 'A waiting pop() should return as soon as pod "a" is added',
        zh: "加入 a 之后，等待中的 pop() 应立即返回",
      }).toBe("a");
      t.expect([...scene.queue.inFlightPods()], {
        en: "inFlightPods() should list the uid of the popped pod",
        zh: "inFlightPods() 应列出已取出的 Pod 的 uid",
      }).toEqual(["a"]);
      scene.act("done a", () => scene.queue.done("a"));
      t.expect([...scene.queue.inFlightPods()], {
        en: "inFlightPods() should be empty after done",
        zh: "done 之后，inFlightPods() 应为空",
      }).toEqual([]);
    },
  );

  lab.test(
    "order.two-waiters",
    {
      en: "If two callers are woken, only one of them gets the pod",
      zh: "两个 pop() 同时被唤醒时，只有一个得到 Pod",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      const given: string[] = [];
      for (let i = 0; i < 2; i++) {
        void scene.queue
          .pop()
          .then((info) => given.push(info === undefined ? "undefined" : nameOf(info)));
      }
      await scene.pass(0);
      scene.add(pod("a"));
      await scene.pass(0);
      t.expect(given, {
        en: 'Two calls to pop() were waiting when pod "a" was added. Both are woken, but one should keep waiting. Results so far',
        zh: "两个 pop() 等待时加入了 a。两者都被唤醒，但其中一个应继续等待。目前返回的结果",
      }).toEqual(["a"]);
      scene.add(pod("b"));
      await scene.pass(0);
      t.expect(given, {
        en: 'When pod "b" is added, the second pop() should return it',
        zh: "再加入 b 之后，第二个 pop() 应返回它",
      }).toEqual(["a", "b"]);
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
        en: 'While pod "a" was in flight, it was added again (as after an informer relist), followed by pod "b". pop() should drop the duplicate and return "b". Results of two pops',
        zh: "a 在途时又被加入一次（比如 Informer 重新 list），随后加入 b。pop() 应丢弃重复的 a，返回 b。两次 pop 的结果",
      }).toEqual(["b", "waiting"]);
      scene.add(pod("a", 2, { uid: "a, created anew" }));
      t.expect(await scene.popName(), {
        en: 'A pod named "a" with a different uid is a different pod, so pop() should return it',
        zh: "名字同为 a 但 uid 不同的是另一个 Pod，pop() 应返回它",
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
        en: "default/a and other/a were added, and both should be popped",
        zh: "加入了 default/a 和 other/a，两个都应能取出",
      }).toEqual(["a", "other/a"]);
      scene.act("done other/a", () => scene.queue.done("other-uid-2"));
      t.expect([...scene.queue.inFlightPods()], {
        en: "After done for other/a, default/a (uid-1) should still be in flight",
        zh: "对 other/a 调用 done 之后，default/a（uid-1）仍应在途",
      }).toEqual(["uid-1"]);
    },
  );

  lab.test(
    "order.close",
    { en: "Closing the queue makes a waiting pop return", zh: "close 让等待中的 pop 返回" },
    async (t) => {
      const scene = new Scene(t, { run: false });
      let given: unknown = "waiting";
      void scene.queue.pop().then((info) => {
        given = info;
      });
      await scene.pass(0);
      scene.act("close()", () => scene.queue.close());
      await scene.pass(0);
      t.expect(given, {
        en: "A waiting pop() should return undefined after close()",
        zh: "调用 close() 之后，等待中的 pop() 应返回 undefined",
      }).toBe(undefined);
    },
  );

  lab.test(
    "order.close-all",
    {
      en: "Closing the queue makes every waiting pop return",
      zh: "close 让所有等待中的调用都结束",
    },
    async (t) => {
      const scene = new Scene(t, { run: false });
      const returned: unknown[] = [];
      for (let i = 0; i < 2; i++) void scene.queue.pop().then((info) => returned.push(info));
      await scene.pass(0);
      scene.act("close()", () => scene.queue.close());
      await scene.pass(0);
      t.expect(returned, {
        en: "Both waiting calls to pop() should return undefined after close()",
        zh: "调用 close() 之后，两个等待中的 pop() 都应返回 undefined",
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
        en: 'Pod "a" was added before close(). The first pop() should return it, and the second should return undefined',
        zh: "加入 a 之后调用了 close()。第一次 pop() 应返回 a，第二次应返回 undefined",
      }).toEqual(["a", "undefined"]);
    },
  );
}
