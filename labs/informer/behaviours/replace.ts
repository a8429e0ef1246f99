import type { Delta, Deltas, Pod } from "@reconcile/api";
import { showDelta } from "@/labs/world/pod-watch/pods";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { pod } from "./frozen-pod";
import { QueueScene } from "./queue-scene";
import type { Builder } from "./student";

export function replaceTests(lab: Builder): void {
  lab.test(
    "fifo.replace",
    {
      en: "replace queues Replaced for listed objects, and tombstones for missing ones",
      zh: "replace 为 list 中的对象产生 Replaced，为缺少的产生墓碑",
    },
    async (t) => {
      const scene = new QueueScene(t, [pod("a", 1), pod("b", 2), pod("c", 3)]);
      scene.act("replace [a@7, d@6]", (queue) =>
        queue.replace(frozen([pod("a", 7), pod("d", 6)]), "7"),
      );
      t.expect((await scene.popAll()).map(String).sort(), {
        en: "The store has the pods a, b and c. replace([a@7, d@6]) should queue Replaced for a and d, and tombstones for b and c",
        zh: "本地缓存里有 a、b、c。replace([a@7, d@6]) 应为 a、d 产生 Replaced，为 b、c 产生墓碑",
      }).toEqual([
        "Deleted tombstone of b@2",
        "Deleted tombstone of c@3",
        "Replaced a@7",
        "Replaced d@6",
      ]);

      const known = new QueueScene(t, [pod("a", 1)]);
      known.act("replace [c@3, a@1, b@2]", (queue) =>
        queue.replace([pod("c", 3), pod("a", 1), pod("b", 2)], "3"),
      );
      t.expect(await known.popAll(), {
        en: "The store has a@1. replace([c@3, a@1, b@2]) should queue Replaced for all three, in the list's order",
        zh: "本地缓存里有 a@1。replace([c@3, a@1, b@2]) 应按列表的顺序，为三个对象都加入 Replaced",
      }).toEqual([["Replaced c@3"], ["Replaced a@1"], ["Replaced b@2"]]);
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
        en: "When an empty list arrives, the queue holds an update of pod a, an add of pod n and a deletion of pod b. Pods a and n should get tombstones with their queued state, and pod b should keep its single deletion",
        zh: "队列里有 a 的更新、n 的新增和 b 的删除时，来了一个空的 list。a 和 n 应得到带有队列中最新状态的墓碑，b 仍只有一次删除",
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
        en: "The queue has no knownObjects. Pod a is queued but missing from replace([c@6, b@5]), so it should still get a tombstone",
        zh: "队列没有 knownObjects。a 在队列里却不在 replace([c@6, b@5]) 中，所以仍应得到墓碑",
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
        en: "The test called replace([]), add(a@10), and then replace([]) twice. Each tombstone should contain a real object",
        zh: "测试依次调用 replace([])、add(a@10)，再调用两次 replace([])。每个墓碑里都应是真实的对象",
      }).toEqual([["Deleted tombstone of a@1", "Added a@10", "Deleted tombstone of a@10"]]);
    },
  );
}

export function hasSyncedTests(lab: Builder): void {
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
      expectEach(
        t,
        said,
        {
          en: "The first list contains a and b twice each and produces one tombstone. That makes three keys, so hasSynced() should become true after the third pop",
          zh: "首次 list 中 a 和 b 各出现两次，另外还产生了一个墓碑，共三个 key，所以第三次 pop 之后 hasSynced() 应变为 true",
        },
        [
          { en: "hasSynced() before replace", zh: "replace 之前的 hasSynced()" },
          {
            en: "hasSynced() after replace, before any pop",
            zh: "replace 之后、pop 之前的 hasSynced()",
          },
          ...numberCases(4, {
            en: "hasSynced() after pop #",
            zh: "第 # 次 pop 之后的 hasSynced()",
          }),
        ],
      ).toEqual([false, false, false, false, true, true]);
      scene.act("replace [e]", (queue) => queue.replace([pod("e", 5)], "5"));
      t.expect(scene.queue.hasSynced(), {
        en: "Only the first list counts, so hasSynced() should stay true after a second replace",
        zh: "只有首次 list 才算，第二次 replace 之后 hasSynced() 应保持为 true",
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
          en: `After replace([a, b]) and an update of each, hasSynced() should become true after two pops. Count keys, not deltas. Result after pop ${pops}`,
          zh: `replace([a, b]) 之后两者各更新一次，hasSynced() 应在两次 pop 后变为 true。要数的是 key，不是 delta。第 ${pops} 次 pop 之后的结果`,
        }).toBe(pops === 2);
      }
    },
  );

  lab.test(
    "fifo.empty-list",
    {
      en: "After an empty first list, hasSynced is true immediately",
      zh: "首次 list 为空时，hasSynced 立即为 true",
    },
    (t) => {
      const scene = new QueueScene(t, []);
      scene.act("replace []", (queue) => queue.replace([], "5"));
      t.expect(scene.queue.hasSynced(), {
        en: "After replace([]) with an empty store, there is nothing to wait for, so hasSynced() should be true",
        zh: "本地缓存为空时调用 replace([])，没有内容需要等待，hasSynced() 应为 true",
      }).toBe(true);
      scene.act("replace [a]", (queue) => queue.replace([pod("a", 6)], "6"));
      t.expect(scene.queue.hasSynced(), {
        en: "An empty list still counts as the first list, so hasSynced() should stay true after replace([a])",
        zh: "空的 list 也算首次 list，之后再 replace([a])，hasSynced() 应保持为 true",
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
        en: "The second argument of process should be true for keys from the first list, and false afterward",
        zh: "process 的第二个参数，对首次 list 的 key 应为 true，之后应为 false",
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
      en: "hasSynced does not wait for a list if add, update or delete came first",
      zh: "先调用过 add、update 或 delete 时，hasSynced 不等待 list",
    },
    (t) => {
      for (const call of ["add", "update", "delete"] as const) {
        const scene = new QueueScene(t, []);
        scene.act(`${call} a, replace [b]`, (queue) => {
          queue[call](pod("a", 1));
          queue.replace([pod("b", 2)], "2");
        });
        t.expect(scene.queue.hasSynced(), {
          en: `${call}(a) was called before the first replace, so hasSynced() should be true without any pop${call === "delete" ? ". The deletion is dropped, but it still counts as a call" : ""}`,
          zh: `首次 replace 之前调用过 ${call}(a)，所以不必 pop，hasSynced() 就应为 true${call === "delete" ? "。这次删除虽然被丢弃，也算调用过" : ""}`,
        }).toBe(true);
      }
    },
  );
}
