import type { Pod } from "@reconcile/api";
import { pod, showDelta, showDeltas } from "@/labs/world/pod-watch/pods";
import { QueueScene } from "./queue-scene";
import type { Builder } from "./student";

export function deltaFifoTests(lab: Builder): void {
  lab.test(
    "fifo.deltas",
    {
      en: "A pop returns everything that has happened to one object, oldest first",
      zh: "一次 pop 带来某个对象的全部变化，最早的在前",
    },
    async (t) => {
      const scene = new QueueScene(t);
      scene.act("add web@1, update web@2, update web@3", (queue) => {
        queue.add(pod("web", 1));
        queue.update(pod("web", 2));
        queue.update(pod("web", 3));
      });
      t.expect(await scene.pop(), {
        en: "add(web@1), update(web@2), update(web@3), then pop",
        zh: "add(web@1)、update(web@2)、update(web@3)，然后 pop",
      }).toEqual(["Added web@1", "Updated web@2", "Updated web@3"]);
      t.expect(await scene.pop(), {
        en: "A second pop, when nothing else is queued",
        zh: "web 已经取走，队列里没有别的：再 pop 一次",
      }).toBe("waiting");
      scene.act("update web@3 twice, add web@3", (queue) => {
        queue.update(pod("web", 3));
        queue.update(pod("web", 3));
        queue.add(pod("web", 3));
      });
      t.expect(await scene.pop(), {
        en: "update(web@3) twice, then add(web@3), while a pop is waiting. Only deletions are merged",
        zh: "pop 等待期间，两次 update(web@3)，再 add(web@3)。只有删除才会合并",
      }).toEqual(["Updated web@3", "Updated web@3", "Added web@3"]);
    },
  );

  lab.test(
    "fifo.order",
    {
      en: "A key keeps its place in the queue, however often its object changes",
      zh: "无论后来发生多少变化，key 的位置不变",
    },
    async (t) => {
      const scene = new QueueScene(t);
      scene.act("add a, add b, update a", (queue) => {
        queue.add(pod("a", 1));
        queue.add(pod("b", 2));
        queue.update(pod("a", 3));
      });
      t.expect(await scene.popAll(), {
        en: "add(a@1), add(b@2), update(a@3). What each pop returns",
        zh: "add(a@1)、add(b@2)、update(a@3)：依次 pop 的结果",
      }).toEqual([["Added a@1", "Updated a@3"], ["Added b@2"]]);
      scene.act("add a, add b", (queue) => {
        queue.update(pod("b", 4));
        queue.update(pod("a", 5));
      });
      t.expect(await scene.popAll(), {
        en: "After that, update(b@4), update(a@5). Popped keys have lost their places. What each pop returns",
        zh: "之后 update(b@4)、update(a@5)。取走之后原来的位置就没有了。依次 pop 的结果",
      }).toEqual([["Updated b@4"], ["Updated a@5"]]);
    },
  );

  lab.test(
    "fifo.waits",
    { en: "If nothing is queued, pop waits", zh: "没有变化时 pop 一直等待" },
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
        en: "What pop has returned before anything was added",
        zh: "还没有加入任何东西：pop 的结果",
      }).toEqual([]);
      scene.act("add web@1", (queue) => queue.add(pod("web", 1)));
      await scene.sim.advance(10);
      t.expect(popped, {
        en: "web@1 was added while a pop was waiting. What it returned",
        zh: "pop 等待期间加入了 web@1。pop 的结果",
      }).toEqual(["Added web@1"]);
      scene.act("close", (queue) => queue.close());
      await scene.sim.advance(10);
      t.expect(popped, {
        en: "close() was called while a pop was waiting. It must resolve to undefined, so that the loop ends",
        zh: "pop 等待期间调用了 close()：它应当返回 undefined，好让循环结束",
      }).toEqual(["Added web@1", "closed"]);
      const rest = new QueueScene(t);
      rest.act("add web@1, close", (queue) => {
        queue.add(pod("web", 1));
        queue.close();
      });
      t.expect(
        [
          await rest.pop(),
          await rest.sim.drive(async () => showDeltas(await rest.queue.pop(() => {}))),
        ],
        {
          en: "add(web@1), then close(), then two pops. What is still queued must be popped first",
          zh: "add(web@1)、close()，然后 pop 两次：剩下的仍会取出",
        },
      ).toEqual([["Added web@1"], "nothing"]);
    },
  );

  lab.test(
    "fifo.several-pops",
    {
      en: "When several pops wait, each key goes to one, and close ends the rest",
      zh: "多个 pop 同时等待时，每个 key 只交给其中一个，close 结束其余的",
    },
    async (t) => {
      const scene = new QueueScene(t);
      const results = ["waiting", "waiting", "waiting", "waiting"];
      for (const i of results.keys())
        void scene.queue
          .pop(() => {})
          .then(
            (deltas) => (results[i] = showDeltas(deltas)),
            (error: unknown) => scene.sim.reportUnhandled(error),
          );
      await scene.sim.advance(0);
      scene.act("replace [a@1, b@2]", (queue) => queue.replace([pod("a", 1), pod("b", 2)], "2"));
      await scene.sim.advance(0);
      t.expect([...results].sort(), {
        en: "Four pops were waiting when replace([a@1, b@2]) was called. What they resolved to",
        zh: "四个 pop 正在等待时调用 replace([a@1, b@2])。各自的结果",
      }).toEqual(["Replaced a@1", "Replaced b@2", "waiting", "waiting"]);
      const before = scene.queue.isClosed();
      scene.act("close", (queue) => queue.close());
      await scene.sim.advance(0);
      t.expect([...results].sort(), {
        en: "What the four pops have resolved to after close()",
        zh: "close() 之后四个 pop 的结果",
      }).toEqual(["Replaced a@1", "Replaced b@2", "nothing", "nothing"]);
      t.expect([before, scene.queue.isClosed()], {
        en: "isClosed() before and after close()",
        zh: "close() 之前和之后的 isClosed()",
      }).toEqual([false, true]);
    },
  );

  lab.test(
    "fifo.process",
    {
      en: "process is called once per pop, and the queue is not touched in between",
      zh: "取出后立即调用一次 process，其间队列没有别的动作",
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
        en: "A pop of web@1, with web@2 arriving while it is processed",
        zh: "pop 取出 web@1，处理期间 web@2 到达",
      }).toEqual(["Added web@1", "resolved to Added web@1"]);
      t.expect(await scene.pop(), {
        en: "The next pop, which must return the change that arrived during processing",
        zh: "处理期间到达的变化，由下一次 pop 取出",
      }).toEqual(["Updated web@2"]);
    },
  );

  lab.test(
    "fifo.delete",
    {
      en: "A deletion is queued like any other change, but dropped if the object is unknown",
      zh: "删除也是一种变化；队列和存储里都没有的对象，删除直接丢弃",
    },
    async (t) => {
      const scene = new QueueScene(t, [pod("db", 5)]);
      scene.act("add web@1, delete web@2", (queue) => {
        queue.add(pod("web", 1));
        queue.delete(pod("web", 2));
      });
      t.expect(await scene.popAll(), {
        en: "add(web@1), delete(web@2)",
        zh: "add(web@1)、delete(web@2)",
      }).toEqual([["Added web@1", "Deleted web@2"]]);
      scene.act("delete db@6", (queue) => queue.delete(pod("db", 6)));
      t.expect(await scene.popAll(), {
        en: "delete(db@6), where db is in the store (knownObjects) but not queued",
        zh: "delete(db@6)；db 不在队列里，但在存储（knownObjects）中",
      }).toEqual([["Deleted db@6"]]);
      scene.act("delete ghost@7", (queue) => queue.delete(pod("ghost", 7)));
      t.expect(await scene.popAll(), {
        en: "delete(ghost@7), which is neither queued nor in the store. Its deletion has been reported after an earlier list",
        zh: "delete(ghost@7)：它既不在队列也不在存储中，说明之前的 list 已经报告过它的删除",
      }).toEqual([]);
      const alone = new QueueScene(t);
      alone.act("delete ghost@1, add web@2, delete web@3", (queue) => {
        queue.delete(pod("ghost", 1));
        queue.add(pod("web", 2));
        queue.delete(pod("web", 3));
      });
      t.expect(await alone.popAll(), {
        en: "delete(ghost@1), add(web@2), delete(web@3), on a queue without knownObjects",
        zh: "没有 knownObjects 的队列：delete(ghost@1)、add(web@2)、delete(web@3)",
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
          en: "add(web@1), a pop whose process stores web, and delete(web@2) right after it. With an await between taking the key and calling process, web is neither queued nor stored, and its deletion is dropped. All deltas that were popped",
          zh: "add(web@1)，然后 pop（process 会把 web 写入存储），紧接着 delete(web@2)。如果取出 key 和调用 process 之间有 await，web 就既不在队列也不在存储里，删除会被丢弃。pop 出来的所有 delta",
        }).toEqual(["Added web@1", "Deleted web@2"]);
      }
    },
  );

  lab.test(
    "fifo.dedup",
    {
      en: "Two deletions in a row become one, and the real object is kept",
      zh: "连续两次删除合并为一次，保留信息更多的那个",
    },
    async (t) => {
      const scene = new QueueScene(t, [pod("web", 1)]);
      scene.act("delete web@2 twice", (queue) => {
        queue.delete(pod("web", 2));
        queue.delete(pod("web", 2));
      });
      t.expect(await scene.popAll(), {
        en: "delete(web@2) twice",
        zh: "两次 delete(web@2)",
      }).toEqual([["Deleted web@2"]]);
      scene.act("tombstone, then delete web@3", (queue) => {
        queue.delete({ key: "default/web", obj: pod("web", 1) });
        queue.delete(pod("web", 3));
      });
      t.expect(await scene.popAll(), {
        en: "delete(tombstone of web@1), then delete(web@3). The real object must replace the tombstone",
        zh: "先 delete(web@1 的墓碑)，再 delete(web@3)：保留真实的最后状态，而不是墓碑里的旧状态",
      }).toEqual([["Deleted web@3"]]);
      scene.act("delete web@4, then a tombstone", (queue) => {
        queue.delete(pod("web", 4));
        queue.delete({ key: "default/web", obj: pod("web", 1) });
      });
      t.expect(await scene.popAll(), {
        en: "delete(web@4), then delete(tombstone of web@1)",
        zh: "先 delete(web@4)，再 delete(web@1 的墓碑)",
      }).toEqual([["Deleted web@4"]]);
      scene.act("update, delete, add, delete", (queue) => {
        queue.update(pod("web", 5));
        queue.delete(pod("web", 6));
        queue.add(pod("web", 7));
        queue.delete(pod("web", 8));
      });
      t.expect(await scene.popAll(), {
        en: "update(web@5), delete(web@6), add(web@7), delete(web@8). The two deletions are not next to each other",
        zh: "update(web@5)、delete(web@6)、add(web@7)、delete(web@8)：两次删除并不相邻",
      }).toEqual([["Updated web@5", "Deleted web@6", "Added web@7", "Deleted web@8"]]);
      scene.act("update, tombstone, delete", (queue) => {
        queue.update(pod("web", 9));
        queue.delete({ key: "default/web", obj: pod("web", 9) });
        queue.delete(pod("web", 10));
      });
      t.expect(await scene.popAll(), {
        en: "update(web@9), delete(tombstone of web@9), delete(web@10). The delta before the two deletions stays",
        zh: "update(web@9)、delete(web@9 的墓碑)、delete(web@10)：两次删除之前的 delta 要保留",
      }).toEqual([["Updated web@9", "Deleted web@10"]]);
    },
  );
}
