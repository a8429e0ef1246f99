import {
  metaNamespaceKeyFunc,
  type Delta,
  type DeltaType,
  type Pod,
  type ResourceEventHandler,
} from "@reconcile/api";
import { informerStateJson } from "@/labs/world/pod-watch/observe";
import { Recorder } from "@/labs/world/pod-watch/recorder";
import { pod, show, showAll } from "@/labs/world/pod-watch/pods";
import type { Builder, Context } from "./student";

/** The student's store with web@1 in it, and what processDeltas does to it. */
function processing(t: Context, deltas: readonly Delta<Pod>[], initial = false) {
  const store = new t.student.indexer.Cache<Pod>(metaNamespaceKeyFunc);
  store.add(pod("web", 1));
  const heard: string[] = [];
  // What the store has at the moment of the call.
  const note = (what: string) =>
    void heard.push(`${what}; the store has ${showAll(store.list()).join(", ") || "nothing"}`);
  const handler: ResourceEventHandler<Pod> = {
    onAdd: (obj, isInInitialList) => note(`add ${show(obj)}${isInInitialList ? " (initial)" : ""}`),
    onUpdate: (oldObj, newObj) => note(`update ${show(oldObj)} to ${show(newObj)}`),
    onDelete: (obj) => note(`delete ${show(obj)}`),
  };
  t.student.process_deltas.processDeltas(handler, store, deltas, initial);
  return heard;
}

const delta = (type: Exclude<DeltaType, "Deleted">, object: Pod): Delta<Pod> => ({ type, object });

export function processDeltasTests(lab: Builder): void {
  lab.test(
    "process.by-store",
    {
      en: "The store decides whether it is an add or an update, not the delta's type",
      zh: "是新增还是更新，取决于存储，而不是 delta 的类型",
    },
    (t) => {
      const what = (heard: string[]) => heard.map((line) => line.split(";")[0]);
      for (const type of ["Added", "Updated", "Replaced", "Sync"] as const) {
        t.expect(what(processing(t, [delta(type, pod("web", 2))])), {
          en: `The store has web@1, and a delta ${type} web@2 arrives. What the handler is called with`,
          zh: `存储里有 web@1，来了 delta ${type} web@2。处理函数得到的内容`,
        }).toEqual(["update web@1 to web@2"]);
        t.expect(what(processing(t, [delta(type, pod("db", 2))], true)), {
          en: `The store has no db, and a delta ${type} db@2 from the first list arrives. What the handler is called with`,
          zh: `存储里没有 db，首次 list 的 delta ${type} db@2 到达。处理函数得到的内容`,
        }).toEqual(["add db@2 (initial)"]);
      }
      t.expect(
        what(
          processing(t, [{ type: "Deleted", object: { key: "default/web", obj: pod("web", 1) } }]),
        ),
        {
          en: "A tombstone of web@1 arrives. What the handler is called with",
          zh: "来了 web@1 的墓碑。处理函数得到的内容",
        },
      ).toEqual(["delete tombstone of web@1"]);
    },
  );

  lab.test(
    "process.store-first",
    {
      en: "The store is updated before the handler is called",
      zh: "调用处理函数之前，存储已经是最新的",
    },
    (t) => {
      const apart: Delta<Pod>[] = [
        delta("Updated", pod("web", 2)),
        delta("Added", pod("db", 3)),
        { type: "Deleted", object: pod("web", 4) },
      ];
      t.expect(
        apart.flatMap((one) => processing(t, [one])),
        {
          en: "A handler may wake a worker that reads from the store at once. Three times, the store has web@1 and one delta arrives. What the handler was called with, and what it found in the store",
          zh: "被处理函数唤醒的 worker 会立刻读存储。三次都从只有 web@1 的存储开始，各来一个 delta：处理函数得到的内容，以及当时存储里的内容",
        },
      ).toEqual([
        "update web@1 to web@2; the store has web@2",
        "add db@3; the store has db@3, web@1",
        "delete web@4; the store has nothing",
      ]);
      t.expect(
        processing(t, [{ type: "Deleted", object: { key: "default/web", obj: undefined } }]),
        {
          en: "The store has web@1, and a tombstone without an object arrives. What the handler was called with, and what it found in the store",
          zh: "存储里有 web@1，来了一个不带对象的墓碑。处理函数得到的内容，以及当时存储里的内容",
        },
      ).toEqual(["delete tombstone of default/web; the store has nothing"]);
    },
  );

  lab.test(
    "process.each",
    { en: "Every delta is processed, oldest first", zh: "逐个处理每个 delta，最早的在前" },
    (t) => {
      t.expect(
        processing(t, [
          delta("Updated", pod("web", 2)),
          { type: "Deleted", object: pod("web", 3) },
          delta("Added", pod("web", 4)),
          delta("Updated", pod("web", 5)),
        ]).map((line) => line.split(";")[0]),
        {
          en: "A pop returned four deltas of web. What the handler is called with",
          zh: "一次 pop 带来 web 的四个 delta。处理函数得到的内容",
        },
      ).toEqual(["update web@1 to web@2", "delete web@3", "add web@4", "update web@4 to web@5"]);
      t.expect(
        processing(
          t,
          [
            delta("Replaced", pod("db", 2)),
            delta("Updated", pod("db", 3)),
            delta("Sync", pod("db", 3)),
          ],
          true,
        ).map((line) => line.split(";")[0]),
        {
          en: "A pop from the first list returned Replaced db@2, Updated db@3 and Sync db@3. What the handler is called with",
          zh: "首次 list 的一次 pop 带来 Replaced db@2、Updated db@3、Sync db@3。处理函数得到的内容",
        },
      ).toEqual(["add db@2 (initial)", "update db@2 to db@3", "update db@3 to db@3"]);
    },
  );
}

/** A student's listener as a process that runs it, with a handler that needs `ms` for each call. */
function listening(t: Context, ms: number, synced = () => true) {
  const sim = t.sim();
  const recorder = new Recorder(async (what) => {
    order.push(`begins ${what}`);
    await sim.clock.sleep(ms);
    order.push(`ends ${what}`);
  });
  const order: string[] = [];
  const host = sim.spawn(
    "listener",
    () => {
      const listener = new t.student.processor_listener.ProcessorListener<Pod>(recorder, synced);
      return { listener, start: () => listener.run() };
    },
    { observe: ({ listener }) => informerStateJson({ listeners: [listener] }) },
  );
  return { sim, recorder, order, listener: host.component!.listener };
}

export function listenerTests(lab: Builder): void {
  lab.test(
    "listener.never-waits",
    {
      en: "add() does not wait for the handler",
      zh: "加入通知时，不等待处理函数",
    },
    async (t) => {
      const { sim, recorder, listener } = listening(t, 50);
      await sim.advance(0);
      for (let i = 1; i <= 5; i++)
        listener.add({ type: "add", newObj: pod(`p${i}`, i), isInInitialList: false });
      t.expect(recorder.heard, {
        en: "What the handler has been called with right after five calls of add(), before any other code could run. add() must only fill the buffer, and run() calls the handler",
        zh: "连续五次 add() 之后、别的代码还来不及运行时，处理函数得到的内容。add() 只放进缓冲区，调用由 run() 完成",
      }).toEqual([]);
      await sim.advance(1_000);
      t.expect(recorder.take(), {
        en: "The same a second later",
        zh: "一秒之后处理函数得到的内容",
      }).toEqual(["add p1@1", "add p2@2", "add p3@3", "add p4@4", "add p5@5"]);
      listener.add({ type: "update", oldObj: pod("p1", 1), newObj: pod("p1", 6) });
      listener.add({ type: "delete", oldObj: pod("p1", 7) });
      await sim.advance(1_000);
      t.expect(recorder.take(), {
        en: "An update and a deletion are added while the listener is idle. What the handler is called with",
        zh: "监听器空闲时又加入一次更新和一次删除。处理函数得到的内容",
      }).toEqual(["update p1@1 to p1@6", "delete p1@7"]);
    },
  );

  lab.test(
    "listener.one-by-one",
    {
      en: "The handler is called for one notification at a time",
      zh: "处理函数一次只处理一个通知",
    },
    async (t) => {
      const { sim, order, listener } = listening(t, 50);
      listener.add({ type: "add", newObj: pod("a", 1), isInInitialList: false });
      listener.add({ type: "add", newObj: pod("b", 2), isInInitialList: false });
      await sim.advance(500);
      t.expect(order, {
        en: "The handler is async and takes 50 ms. When its calls begin and end",
        zh: "处理函数是异步的，需要 50 ms。每次调用何时开始、何时结束",
      }).toEqual(["begins add a@1", "ends add a@1", "begins add b@2", "ends add b@2"]);
      order.length = 0;
      listener.add({ type: "update", oldObj: pod("a", 1), newObj: pod("a", 3) });
      listener.add({ type: "delete", oldObj: { key: "default/b", obj: pod("b", 2) } });
      listener.add({ type: "add", newObj: pod("c", 4), isInInitialList: true });
      await sim.advance(500);
      t.expect(order, {
        en: "Then come an update, a deletion and an add. Each of the three methods may return a promise. When the calls begin and end",
        zh: "随后是一次更新、一次删除和一次新增。三个方法都可能返回 Promise。每次调用何时开始、何时结束",
      }).toEqual(
        ["update a@1 to a@3", "delete tombstone of b@2", "add c@4 (initial)"].flatMap((call) => [
          `begins ${call}`,
          `ends ${call}`,
        ]),
      );
    },
  );

  lab.test(
    "listener.has-synced",
    {
      en: "A handler has synced when it has processed the whole initial list",
      zh: "处理函数处理完首次 list 才算已同步",
    },
    async (t) => {
      let upstream = false;
      const { sim, listener } = listening(t, 50, () => upstream);
      const said: boolean[] = [];
      const look = async (ms: number) => {
        await sim.advance(ms);
        said.push(listener.hasSynced());
      };
      await look(0);
      listener.add({ type: "add", newObj: pod("a", 1), isInInitialList: true });
      listener.add({ type: "add", newObj: pod("b", 2), isInInitialList: true });
      upstream = true;
      await look(10);
      await look(50);
      await look(50);
      listener.add({ type: "add", newObj: pod("c", 3), isInInitialList: false });
      await look(10);
      await look(50);
      t.expect(said, {
        en: "Each handler call takes 50 ms. hasSynced(): before the informer has synced; after that, during the first of two initial adds; during the second; after both; during a later add; after that one",
        zh: "处理函数每次需要 50 ms。hasSynced()：Informer 尚未同步时；同步之后、正在处理两个初始新增中的第一个；第二个；两个都处理完；正在处理之后的新增；处理完之后",
      }).toEqual([false, false, false, true, true, true]);
      const mixed = listening(t, 50);
      mixed.listener.add({ type: "add", newObj: pod("a", 1), isInInitialList: false });
      mixed.listener.add({ type: "update", oldObj: pod("a", 1), newObj: pod("a", 2) });
      mixed.listener.add({ type: "delete", oldObj: pod("a", 3) });
      mixed.listener.add({ type: "add", newObj: pod("b", 4), isInInitialList: true });
      for (const ms of [0, 60, 110, 160, 210]) {
        await mixed.sim.advance(ms - mixed.sim.now);
        t.expect(mixed.listener.hasSynced(), {
          en: `Each call takes 50 ms. An ordinary add, an update and a deletion are ahead of one initial add. hasSynced() at ${ms} ms`,
          zh: `每次调用需要 50 ms。一个初始新增排在普通的新增、更新和删除之后。${ms} ms 时的 hasSynced()`,
        }).toBe(ms > 200);
      }
      const early = listening(t, 50, () => false);
      early.listener.add({ type: "add", newObj: pod("a", 1), isInInitialList: true });
      await early.sim.advance(100);
      t.expect(early.listener.hasSynced(), {
        en: "hasSynced() when the handler has processed an initial add, but the informer has not synced yet",
        zh: "处理函数已处理完一个初始新增，但 Informer 尚未同步时的 hasSynced()",
      }).toBe(false);
    },
  );

  lab.test(
    "listener.stop",
    {
      en: "After stop, the handler is not called any more, and run resolves",
      zh: "stop 之后不再调用处理函数，run 随之结束",
    },
    async (t) => {
      const { sim, order } = await (async () => {
        const it = listening(t, 50);
        it.listener.add({ type: "add", newObj: pod("a", 1), isInInitialList: false });
        it.listener.add({ type: "add", newObj: pod("b", 2), isInInitialList: false });
        await it.sim.advance(10);
        it.listener.stop();
        it.listener.add({ type: "add", newObj: pod("c", 3), isInInitialList: false });
        return it;
      })();
      await sim.advance(500);
      t.expect(order, {
        en: "stop() was called while the handler was busy with a. b was waiting, and c was added later. When the handler's calls begin and end",
        zh: "处理 a 期间调用了 stop()；此时 b 在缓冲区里，c 是之后加入的。处理函数的每次调用何时开始、何时结束",
      }).toEqual(["begins add a@1", "ends add a@1"]);
      const idle = new t.student.processor_listener.ProcessorListener<Pod>(
        new Recorder(),
        () => true,
      );
      let ended = false;
      void idle.run().then(() => {
        ended = true;
      });
      await sim.advance(1);
      idle.stop();
      await sim.advance(1);
      t.expect(ended, {
        en: "Whether run() resolves when stop() is called on an idle listener",
        zh: "监听器空闲时调用 stop()：run() 是否结束",
      }).toBe(true);
    },
  );
}
