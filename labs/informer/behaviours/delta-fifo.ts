import type { Pod } from "@reconcile/api";
import { showDelta, showDeltas } from "@/labs/world/pod-watch/pods";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { pod } from "./frozen-pod";
import { QueueScene } from "./queue-scene";
import type { Builder } from "./student";

export function deltaTests(lab: Builder): void {
  lab.test(
    "fifo.deltas",
    {
      en: "A pop returns all of one object's deltas, oldest first",
      zh: "一次 pop 返回一个对象的全部 delta，最早的在前",
    },
    async (t) => {
      const scene = new QueueScene(t);
      scene.act("add web@1, update web@2, update web@3", (queue) => {
        queue.add(pod("web", 1));
        queue.update(pod("web", 2));
        queue.update(pod("web", 3));
      });
      t.expect(await scene.pop(), {
        en: "After add(web@1), update(web@2) and update(web@3), one pop should return all three deltas",
        zh: "add(web@1)、update(web@2)、update(web@3) 之后，一次 pop 应返回这三个 delta",
      }).toEqual(["Added web@1", "Updated web@2", "Updated web@3"]);
      scene.act("update web@3", (queue) => queue.update(pod("web", 3)));
      t.expect(await scene.pop(), {
        en: "web was popped, and then updated again. pop should have removed web's old deltas, so that the key is queued again with only the new one",
        zh: "web 被取出之后又更新了一次。pop 应已删掉 web 原有的 delta，这样这个 key 才会重新排队，并且只带着新的 delta",
      }).toEqual(["Updated web@3"]);
      scene.act("update web@3 twice, add web@3", (queue) => {
        queue.update(pod("web", 3));
        queue.update(pod("web", 3));
        queue.add(pod("web", 3));
      });
      t.expect(await scene.pop(), {
        en: "The test called update(web@3) twice, then add(web@3). Only deletions are merged, so pop should return all three",
        zh: "测试调用了两次 update(web@3)，再调用 add(web@3)。只有删除才会合并，所以 pop 应返回三个 delta",
      }).toEqual(["Updated web@3", "Updated web@3", "Added web@3"]);
      t.expect(await scene.pop(), {
        en: "The queue is now empty, so the next pop should wait",
        zh: "队列已空，下一次 pop 应等待",
      }).toBe("waiting");
      scene.act("add db@4", (queue) => queue.add(pod("db", 4)));
      t.expect(await scene.pop(), {
        en: "A pop was waiting when add(db@4) was called. Queuing a key should wake it",
        zh: "调用 add(db@4) 时有一个 pop 正在等待。key 入队时应唤醒它",
      }).toEqual(["Added db@4"]);
    },
  );

  lab.test(
    "fifo.order",
    {
      en: "Keys are popped in the order of their oldest delta",
      zh: "按各 key 最早一个 delta 的先后取出",
    },
    async (t) => {
      const plain = new QueueScene(t);
      plain.act("add b, add c, add a", (queue) => {
        queue.add(pod("b", 1));
        queue.add(pod("c", 2));
        queue.add(pod("a", 3));
      });
      t.expect(await plain.popAll(), {
        en: "After add(b@1), add(c@2) and add(a@3), the keys should be popped in that order, oldest first",
        zh: "依次调用 add(b@1)、add(c@2) 和 add(a@3) 之后，应按同样的顺序取出，先入队的先出",
      }).toEqual([["Added b@1"], ["Added c@2"], ["Added a@3"]]);

      const scene = new QueueScene(t);
      scene.act("add a, add b, update a", (queue) => {
        queue.add(pod("a", 1));
        queue.add(pod("b", 2));
        queue.update(pod("a", 3));
      });
      t.expect(await scene.popAll(), {
        en: "After add(a@1), add(b@2) and update(a@3), the key a should still be popped first",
        zh: "add(a@1)、add(b@2)、update(a@3) 之后，仍应先取出 a",
      }).toEqual([["Added a@1", "Updated a@3"], ["Added b@2"]]);
      scene.act("add a, add b", (queue) => {
        queue.update(pod("b", 4));
        queue.update(pod("a", 5));
      });
      t.expect(await scene.popAll(), {
        en: "Both keys were popped, and then object b was updated before object a. This time, the key b should be popped first",
        zh: "两个 key 都已取出，随后先更新 b 再更新 a。这次应先取出 b",
      }).toEqual([["Updated b@4"], ["Updated a@5"]]);
    },
  );

  lab.test(
    "fifo.many-deltas",
    { en: "A key keeps any number of deltas", zh: "一个 key 可以积累任意多个 delta" },
    async (t) => {
      const scene = new QueueScene(t);
      const web = pod("web", 1);
      scene.act("update web 130 times", (queue) => {
        for (let i = 0; i < 130; i++) queue.update(web);
      });
      const deltas = await scene.sim.drive(() => scene.queue.pop(() => {}));
      t.expect(deltas?.length, {
        en: "web was updated 130 times before a pop, which should return every delta. Number of deltas",
        zh: "web 在 pop 之前更新了 130 次，pop 应返回每一个 delta。delta 的个数",
      }).toBe(130);
    },
  );

  lab.test(
    "fifo.waits",
    { en: "pop waits while the queue is empty", zh: "队列为空时 pop 会等待" },
    async (t) => {
      const scene = new QueueScene(t);
      const popped: string[] = [];
      scene.sim.spawn("loop", async () => {
        for (let open = true; open;) {
          const deltas = await scene.queue.pop((got) => popped.push(showDeltas(got)));
          open = deltas !== undefined;
        }
        popped.push("closed");
      });
      await scene.sim.advance(10);
      t.expect(popped, {
        en: "pop should not resolve before anything is added",
        zh: "还没有加入任何对象，pop 不应返回",
      }).toEqual([]);
      scene.act("add web@1", (queue) => queue.add(pod("web", 1)));
      await scene.sim.advance(10);
      t.expect(popped, {
        en: "A waiting pop should resolve when web@1 is added",
        zh: "加入 web@1 后，正在等待的 pop 应返回它",
      }).toEqual(["Added web@1"]);
      scene.act("close", (queue) => queue.close());
      await scene.sim.advance(10);
      t.expect(popped, {
        en: "A waiting pop should resolve to undefined when close() is called",
        zh: "调用 close() 后，正在等待的 pop 应返回 undefined",
      }).toEqual(["Added web@1", "closed"]);
      const rest = new QueueScene(t);
      rest.act("add web@1, close", (queue) => {
        queue.add(pod("web", 1));
        queue.close();
      });
      expectEach(
        t,
        [
          await rest.pop(),
          await rest.sim.drive(async () => showDeltas(await rest.queue.pop(() => {}))),
        ],
        {
          en: "After close(), pop should return the deltas that are still queued, and then undefined",
          zh: "close() 之后，pop 应先返回队列里剩下的 delta，再返回 undefined",
        },
        numberCases(2, { en: "Pop #", zh: "第 # 次 pop" }),
      ).toEqual([["Added web@1"], "nothing"]);

      const several = new QueueScene(t);
      const results = ["waiting", "waiting", "waiting"];
      for (const i of results.keys()) {
        void several.queue
          .pop(() => {})
          .then(
            (deltas) => (results[i] = showDeltas(deltas)),
            (error: unknown) => several.sim.reportUnhandled(error),
          );
      }
      await several.sim.advance(0);
      several.act("add a@1, add b@2", (queue) => {
        queue.add(pod("a", 1));
        queue.add(pod("b", 2));
      });
      await several.sim.advance(0);
      t.expect(results.toSorted(), {
        en: "Three pops were waiting when a@1 and b@2 were added. Two should get one key each, and the third should keep waiting",
        zh: "三个 pop 在等待时加入了 a@1 和 b@2。其中两个应各得一个 key，第三个应继续等待",
      }).toEqual(["Added a@1", "Added b@2", "waiting"]);
    },
  );

  lab.test(
    "fifo.process",
    {
      en: "pop calls process once, and changes made during it are queued separately",
      zh: "pop 调用一次 process，处理期间到达的变化另行排队",
    },
    async (t) => {
      const scene = new QueueScene(t);
      const seen: string[] = [];
      scene.act("add web@1", (queue) => queue.add(pod("web", 1)));
      scene.sim.note("pop");
      const answer = scene.queue.pop((deltas) => {
        seen.push(showDeltas(deltas));
        // As if the reflector had heard of a change while this one is worked on.
        scene.queue.update(pod("web", 2));
      });
      const deltas = await scene.sim.drive(() => answer);
      t.expect([...seen, `resolved to ${showDeltas(deltas)}`], {
        en: "web@2 arrives while web@1 is being processed. This pop should process and return only web@1",
        zh: "处理 web@1 期间 web@2 到达。这次 pop 只应处理并返回 web@1",
      }).toEqual(["Added web@1", "resolved to Added web@1"]);
      t.expect(await scene.pop(), {
        en: "The next pop should return the change that arrived during processing",
        zh: "下一次 pop 应返回处理期间到达的变化",
      }).toEqual(["Updated web@2"]);

      const gap = new QueueScene(t);
      let call: { deltas: string; isInInitialList: boolean } | undefined;
      gap.act("add web@1, pop", (queue) => {
        queue.add(pod("web", 1));
        void queue.pop((deltas, isInInitialList) => {
          call = { deltas: showDeltas(deltas), isInInitialList };
        });
      });
      const wasProcessed = call !== undefined;
      gap.act("update web@2", (queue) => queue.update(pod("web", 2)));
      await gap.sim.advance(0);
      t.expect(call?.deltas, {
        en: "update(web@2) came right after pop() was called. process should get every delta that arrived before it ran, so do not await between taking a key and calling process",
        zh: "刚调用 pop()，就来了 update(web@2)。process 运行之前到达的 delta 都应交给它，所以取出 key 之后、调用 process 之前不能 await",
      }).toBe(wasProcessed ? "Added web@1" : "Added web@1, Updated web@2");
      t.expect(call?.isInInitialList, {
        en: "web@1 came from add(), and not from a list, so the second argument of process should be false",
        zh: "web@1 来自 add()，而不是 list，所以 process 的第二个参数应是 false",
      }).toBe(false);
    },
  );
}

export function deletionTests(lab: Builder): void {
  lab.test(
    "fifo.delete",
    {
      en: "A deletion is queued like any other change, unless the object is unknown",
      zh: "删除和其他变化一样入队，除非对象未知",
    },
    async (t) => {
      const scene = new QueueScene(t, [pod("db", 5)]);
      scene.act("add web@1, delete web@2", (queue) => {
        queue.add(pod("web", 1));
        queue.delete(pod("web", 2));
      });
      t.expect(await scene.popAll(), {
        en: "After add(web@1) and delete(web@2), both deltas should be queued",
        zh: "add(web@1)、delete(web@2) 之后，两个 delta 都应入队",
      }).toEqual([["Added web@1", "Deleted web@2"]]);
      scene.act("delete db@6", (queue) => queue.delete(pod("db", 6)));
      t.expect(await scene.popAll(), {
        en: "The pod db is in the store (knownObjects), so its deletion should be queued",
        zh: "db 在本地缓存（knownObjects）里，所以它的删除应入队",
      }).toEqual([["Deleted db@6"]]);
      scene.act("delete ghost@7", (queue) => queue.delete(pod("ghost", 7)));
      t.expect(await scene.popAll(), {
        en: 'The pod "ghost" is neither queued nor in the store, so its deletion should be dropped',
        zh: "ghost 既不在队列里也不在本地缓存里，它的删除应被丢弃",
      }).toEqual([]);
      const alone = new QueueScene(t);
      alone.act("delete ghost@1, add web@2, delete web@3", (queue) => {
        queue.delete(pod("ghost", 1));
        queue.add(pod("web", 2));
        queue.delete(pod("web", 3));
      });
      t.expect(await alone.popAll(), {
        en: 'The queue has no knownObjects. It should drop the deletion of the unknown pod "ghost", but keep the deletion of the queued pod "web"',
        zh: "没有 knownObjects 时，未知对象 ghost 的删除应丢弃，已在队列里的 web 的删除应保留",
      }).toEqual([["Added web@2", "Deleted web@3"]]);
    },
  );

  lab.test(
    "fifo.no-gap",
    {
      en: "A deletion that arrives during a pop is not lost",
      zh: "pop 进行期间到达的删除不会丢失",
    },
    async (t) => {
      // Whenever the deletion comes, web is either still queued or already in the store.
      for (let awaits = 0; awaits < 5; awaits++) {
        const known: Pod[] = [];
        const scene = new QueueScene(t, known);
        const processed: string[] = [];
        scene.act("add web@1, pop", (queue) => {
          queue.add(pod("web", 1));
          void queue.pop((deltas) => {
            known.push(pod("web", 1));
            processed.push(...deltas.map(showDelta));
          });
        });
        for (let i = 0; i < awaits; i++) await Promise.resolve();
        scene.act("delete web@2", (queue) => queue.delete(pod("web", 2)));
        const rest = await scene.popAll();
        t.expect([...processed, ...rest.flat()], {
          en: "web is deleted right after a pop starts, and the deletion should not be lost. If you await between taking the key and calling process, web is briefly neither queued nor stored. Deltas popped",
          zh: "pop 刚开始，web 就被删除，这次删除不应丢失。如果取出 key 和调用 process 之间有 await，web 会暂时既不在队列也不在本地缓存里。取出的 delta",
        }).toEqual(["Added web@1", "Deleted web@2"]);
      }
    },
  );

  lab.test(
    "fifo.dedup",
    {
      en: "Consecutive deletions are merged, keeping the real object",
      zh: "连续的删除会合并，保留真实的对象",
    },
    async (t) => {
      const scene = new QueueScene(t, [pod("web", 1)]);
      scene.act("delete web@2 twice", (queue) => {
        queue.delete(pod("web", 2));
        queue.delete(pod("web", 2));
      });
      t.expect(await scene.popAll(), {
        en: "Two consecutive calls to delete(web@2) should produce one delta",
        zh: "连续两次 delete(web@2) 只应产生一个 delta",
      }).toEqual([["Deleted web@2"]]);
      scene.act("tombstone, then delete web@3", (queue) => {
        queue.delete(frozen({ key: "default/web", obj: pod("web", 1) }));
        queue.delete(pod("web", 3));
      });
      t.expect(await scene.popAll(), {
        en: "A deletion with a tombstone is followed by delete(web@3). The real object should replace the tombstone",
        zh: "先用墓碑删除，再 delete(web@3)。真实的对象应取代墓碑",
      }).toEqual([["Deleted web@3"]]);
      scene.act("delete web@4, then a tombstone", (queue) => {
        queue.delete(pod("web", 4));
        queue.delete(frozen({ key: "default/web", obj: pod("web", 1) }));
      });
      t.expect(await scene.popAll(), {
        en: "delete(web@4) is followed by a deletion with a tombstone. The real object should be kept",
        zh: "先 delete(web@4)，再用墓碑删除。应保留真实的对象",
      }).toEqual([["Deleted web@4"]]);
      scene.act("update, delete, add, delete", (queue) => {
        queue.update(pod("web", 5));
        queue.delete(pod("web", 6));
        queue.add(pod("web", 7));
        queue.delete(pod("web", 8));
      });
      t.expect(await scene.popAll(), {
        en: "Two deletions with an add between them should both be kept",
        zh: "两次删除之间隔着一次 add，两次都应保留",
      }).toEqual([["Updated web@5", "Deleted web@6", "Added web@7", "Deleted web@8"]]);
      scene.act("update, tombstone, delete", (queue) => {
        queue.update(pod("web", 9));
        queue.delete(frozen({ key: "default/web", obj: pod("web", 9) }));
        queue.delete(pod("web", 10));
      });
      t.expect(await scene.popAll(), {
        en: "Merging two deletions should keep the update that came before them",
        zh: "合并两次删除时，应保留它们之前的更新",
      }).toEqual([["Updated web@9", "Deleted web@10"]]);
    },
  );
}

export function severalPopsTests(lab: Builder): void {
  lab.test(
    "fifo.several-pops",
    {
      en: "Each key goes to one waiting pop, and close ends the others",
      zh: "多个 pop 同时等待时，每个 key 只交给其中一个，close 结束其余的",
    },
    async (t) => {
      const scene = new QueueScene(t);
      const results = ["waiting", "waiting", "waiting", "waiting"];
      for (const i of results.keys()) {
        void scene.queue
          .pop(() => {})
          .then(
            (deltas) => (results[i] = showDeltas(deltas)),
            (error: unknown) => scene.sim.reportUnhandled(error),
          );
      }
      await scene.sim.advance(0);
      scene.act("replace [a@1, b@2]", (queue) => queue.replace([pod("a", 1), pod("b", 2)], "2"));
      await scene.sim.advance(0);
      t.expect([...results].sort(), {
        en: "Four pops were waiting when replace([a@1, b@2]) was called. Two should get one key each, and two should keep waiting",
        zh: "四个 pop 正在等待时调用了 replace([a@1, b@2])。其中两个应各得到一个 key，另两个应继续等待",
      }).toEqual(["Replaced a@1", "Replaced b@2", "waiting", "waiting"]);
      const before = scene.queue.isClosed();
      scene.act("close", (queue) => queue.close());
      await scene.sim.advance(0);
      t.expect([...results].sort(), {
        en: "close() should resolve both remaining pops to undefined",
        zh: "close() 之后，剩下的两个 pop 都应返回 undefined",
      }).toEqual(["Replaced a@1", "Replaced b@2", "nothing", "nothing"]);
      t.expect(
        { before, after: scene.queue.isClosed() },
        {
          en: "isClosed() should become true when close() is called",
          zh: "调用 close() 后，isClosed() 应变为 true",
        },
      ).toEqual({ before: false, after: true });
    },
  );
}
