import type { Delta, Deltas, Pod } from "@reconcile/api";
import { pod, showDelta } from "@/labs/world/pod-watch/pods";
import { QueueScene } from "./queue-scene";
import type { Builder } from "./student";

export function replaceTests(lab: Builder): void {
  lab.test(
    "fifo.replace",
    {
      en: "replace queues Replaced for each object in the list, and tombstones for missing ones",
      zh: "list 中有的产生 Replaced，缺少的产生墓碑",
    },
    async (t) => {
      const scene = new QueueScene(t, [pod("a", 1), pod("b", 2), pod("c", 3)]);
      scene.act("replace [a@7, d@6]", (queue) => queue.replace([pod("a", 7), pod("d", 6)], "7"));
      t.expect((await scene.popAll()).map(String).sort(), {
        en: "a, b and c are in the store; replace([a@7, d@6])",
        zh: "存储里有 a、b、c；replace([a@7, d@6])",
      }).toEqual([
        "Deleted tombstone of b@2",
        "Deleted tombstone of c@3",
        "Replaced a@7",
        "Replaced d@6",
      ]);
    },
  );

  lab.test(
    "fifo.replace-queued",
    {
      en: "A tombstone contains the newest known object, even if it is only in the queue",
      zh: "墓碑携带已知的最新对象，队列里的也算",
    },
    async (t) => {
      const scene = new QueueScene(t, [pod("a", 1), pod("b", 2)]);
      scene.act("update a@5, add n@6, delete b@7; replace []", (queue) => {
        queue.update(pod("a", 5));
        queue.add(pod("n", 6));
        queue.delete(pod("b", 7));
        queue.replace([], "9");
      });
      t.expect(await scene.popAll(), {
        en: "a@1 and b@2 are in the store. update(a@5), add(n@6), delete(b@7), then an empty list. a and n need tombstones with their newest state; b's deletion is already queued",
        zh: "存储里有 a@1、b@2。update(a@5)、add(n@6)、delete(b@7)，然后是空的 list：a 和 n 的墓碑里是最新的状态，b 的删除早已报告过",
      }).toEqual([
        ["Updated a@5", "Deleted tombstone of a@5"],
        ["Added n@6", "Deleted tombstone of n@6"],
        ["Deleted b@7"],
      ]);
      const alone = new QueueScene(t);
      alone.act("add a@1, update a@2, add b@3, delete b@4; replace [c@6, b@5]", (queue) => {
        queue.add(pod("a", 1));
        queue.update(pod("a", 2));
        queue.add(pod("b", 3));
        queue.delete(pod("b", 4));
        queue.replace([pod("c", 6), pod("b", 5)], "6");
      });
      t.expect(await alone.popAll(), {
        en: "A queue without knownObjects: add(a@1), update(a@2), add(b@3), delete(b@4), then replace([c@6, b@5])",
        zh: "没有 knownObjects 的队列：add(a@1)、update(a@2)、add(b@3)、delete(b@4)，然后 replace([c@6, b@5])",
      }).toEqual([
        ["Added a@1", "Updated a@2", "Deleted tombstone of a@2"],
        ["Added b@3", "Deleted b@4", "Replaced b@5"],
        ["Replaced c@6"],
      ]);
    },
  );

  lab.test(
    "fifo.replace-twice",
    { en: "A tombstone never contains another tombstone", zh: "墓碑里不会再套墓碑" },
    async (t) => {
      const scene = new QueueScene(t, [pod("a", 1)]);
      scene.act("replace [], twice", (queue) => {
        queue.replace([], "9");
        queue.add(pod("a", 10));
        queue.replace([], "11");
        queue.replace([], "12");
      });
      t.expect(await scene.popAll(), {
        en: "a@1 is in the store. replace([]), add(a@10), then replace([]) twice",
        zh: "存储里有 a@1。replace([])、add(a@10)，然后两次 replace([])",
      }).toEqual([["Deleted tombstone of a@1", "Added a@10", "Deleted tombstone of a@10"]]);
    },
  );

  lab.test(
    "fifo.has-synced",
    {
      en: "hasSynced is true when everything from the first list has been popped",
      zh: "首次 list 的内容全部 pop 之后才算已同步",
    },
    async (t) => {
      const scene = new QueueScene(t, [pod("old", 1)]);
      const said: boolean[] = [scene.queue.hasSynced()];
      scene.act("replace [a, b, a, b]", (queue) =>
        queue.replace([pod("a", 2), pod("b", 3), pod("a", 2), pod("b", 3)], "3"),
      );
      said.push(scene.queue.hasSynced());
      scene.act("update c", (queue) => queue.update(pod("c", 4)));
      for (let i = 0; i < 4; i++) {
        await scene.pop();
        said.push(scene.queue.hasSynced());
      }
      t.expect(said, {
        en: "hasSynced() at first; after replace([a, b, a, b]) with old in the store; and after each of four pops (a, b, old's tombstone, c). The first list led to three keys",
        zh: "hasSynced()：一开始；存储中有 old 时 replace([a, b, a, b]) 之后；再到四次 pop（a、b、old 的墓碑、c）各自之后。首次 list 涉及三个 key",
      }).toEqual([false, false, false, false, true, true]);
      scene.act("replace [e]", (queue) => queue.replace([pod("e", 5)], "5"));
      t.expect(scene.queue.hasSynced(), {
        en: "hasSynced() after a second replace, which has not been popped yet. Only the first list counts",
        zh: "第二次 replace 的内容还没有 pop 时的 hasSynced()。只有首次 list 才算",
      }).toBe(true);
      const busy = new QueueScene(t, [pod("a", 1)]);
      busy.act("replace [a, b], update a, update b", (queue) => {
        queue.replace([pod("a", 2), pod("b", 3)], "3");
        queue.update(pod("a", 4));
        queue.update(pod("b", 5));
      });
      for (const pops of [1, 2]) {
        await busy.pop();
        t.expect(busy.queue.hasSynced(), {
          en: `a is in the store. replace([a, b]), then an update of each. Count keys, not deltas. hasSynced() after pop ${pops}`,
          zh: `存储里有 a。replace([a, b])，随后两者各更新一次。要数的是 key，不是 delta。第 ${pops} 次 pop 之后的 hasSynced()`,
        }).toBe(pops === 2);
      }
    },
  );

  lab.test(
    "fifo.empty-list",
    { en: "After an empty first list, hasSynced is true at once", zh: "空的 list 立即算已同步" },
    (t) => {
      const scene = new QueueScene(t, []);
      scene.act("replace []", (queue) => queue.replace([], "5"));
      t.expect(scene.queue.hasSynced(), {
        en: "hasSynced() after replace([]) with an empty store",
        zh: "存储为空时 replace([]) 之后的 hasSynced()：没有什么可等",
      }).toBe(true);
      scene.act("replace [a]", (queue) => queue.replace([pod("a", 6)], "6"));
      t.expect(scene.queue.hasSynced(), {
        en: "hasSynced() after replace([]) and then replace([a]). The empty list was the first one",
        zh: "先 replace([])，再 replace([a]) 之后的 hasSynced()。空的那次才是首次 list",
      }).toBe(true);
    },
  );

  lab.test(
    "fifo.initial",
    {
      en: "process is told whether a pop belongs to the first list",
      zh: "process 的参数说明变化是否属于首次 list",
    },
    async (t) => {
      const scene = new QueueScene(t, []);
      const told: string[] = [];
      scene.act("replace [a, b], update c, replace [a, d]", (queue) => {
        queue.replace([pod("a", 1), pod("b", 2)], "2");
        queue.update(pod("c", 3));
        queue.replace([pod("a", 1), pod("b", 2), pod("d", 4)], "4");
      });
      for (let i = 0; i < 4; i++) {
        scene.act(
          "pop",
          (queue) =>
            void queue.pop((deltas: Deltas<Pod>, initial: boolean) => {
              const [first] = deltas as readonly Delta<Pod>[];
              told.push(`${first === undefined ? "?" : showDelta(first)}: ${String(initial)}`);
            }),
        );
        await scene.sim.advance(0);
      }
      t.expect(told, {
        en: "The second argument of process: true for everything from the first list, false for all later pops",
        zh: "process 的第二个参数：首次 list 带来的为 true，之后的为 false",
      }).toEqual([
        "Replaced a@1: true",
        "Replaced b@2: true",
        "Updated c@3: false",
        "Replaced d@4: false",
      ]);
    },
  );

  lab.test(
    "fifo.call-before-list",
    {
      en: "If another method was called before the first list, there is nothing to wait for",
      zh: "之前已有过调用，就不再等 list",
    },
    (t) => {
      for (const call of ["add", "update", "delete"] as const) {
        const scene = new QueueScene(t, []);
        scene.act(`${call} a, replace [b]`, (queue) => {
          queue[call](pod("a", 1));
          queue.replace([pod("b", 2)], "2");
        });
        t.expect(scene.queue.hasSynced(), {
          en: `${call}(a) on an empty queue, then replace([b]), and nothing has been popped. hasSynced(), which only waits for a list if that list comes first${call === "delete" ? ". The deletion is dropped, but it still counts as a call" : ""}`,
          zh: `队列为空时 ${call}(a)，然后 replace([b])，还没有 pop。hasSynced()：只有最先到来的 list 才说明一开始有什么${call === "delete" ? "；这次删除虽然被丢弃，也算调用过" : ""}`,
        }).toBe(true);
      }
    },
  );
}
