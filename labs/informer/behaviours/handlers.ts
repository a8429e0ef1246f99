import {
  metaNamespaceKeyFunc,
  type Delta,
  type DeltaType,
  type Pod,
  type ResourceEventHandler,
} from "@reconcile/api";
import { informerStateJson } from "@/labs/world/pod-watch/observe";
import { Recorder } from "@/labs/world/pod-watch/recorder";
import { show, showAll } from "@/labs/world/pod-watch/pods";
import { frozen, requireThis } from "@/labs/world/testing/given";
import { pod } from "./frozen-pod";
import type { Builder, Context } from "./student";

/** The student's store with web@1 in it, and what processDeltas does to it. */
export function processing(t: Context, deltas: readonly Delta<Pod>[], initial = false) {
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
  const returned: unknown = t.student.process_deltas.processDeltas(
    requireThis(t, handler),
    store,
    frozen(deltas),
    initial,
  );
  if (returned instanceof Promise && heard.length < deltas.length) {
    t.fail({
      en: `processDeltas returned a promise after ${heard.length} of ${deltas.length} handler calls. It must make all calls before it returns, so do not await the handler`,
      zh: `processDeltas 应调用处理函数 ${deltas.length} 次，却在调用 ${heard.length} 次后就返回了 Promise。它必须在返回之前完成所有调用，所以不要 await 处理函数`,
    });
  }
  return heard;
}

export const delta = (type: Exclude<DeltaType, "Deleted">, object: Pod): Delta<Pod> => ({
  type,
  object,
});

export function processDeltasTests(lab: Builder): void {
  lab.test(
    "process.by-store",
    {
      en: "The store, not the delta's type, decides between onAdd and onUpdate",
      zh: "是新增还是更新，取决于本地缓存，而不是 delta 的类型",
    },
    (t) => {
      const what = (heard: string[]) => heard.map((line) => line.split(";")[0]);
      for (const type of ["Added", "Updated", "Replaced", "Sync"] as const) {
        t.expect(what(processing(t, [delta(type, pod("web", 2))])), {
          en: `The store has web@1, so the delta ${type} web@2 should call onUpdate`,
          zh: `本地缓存里已有 web@1，所以 delta ${type} web@2 应调用 onUpdate`,
        }).toEqual(["update web@1 to web@2"]);
        t.expect(what(processing(t, [delta(type, pod("db", 2))], true)), {
          en: `db is not in the store, so the delta ${type} db@2 from the first list should call onAdd with isInInitialList set to true`,
          zh: `本地缓存里没有 db，所以首次 list 的 delta ${type} db@2 应调用 onAdd，且 isInInitialList 为 true`,
        }).toEqual(["add db@2 (initial)"]);
      }
      t.expect(
        what(
          processing(t, [{ type: "Deleted", object: { key: "default/web", obj: pod("web", 1) } }]),
        ),
        {
          en: "A tombstone should be passed to onDelete unchanged",
          zh: "墓碑应原样传给 onDelete",
        },
      ).toEqual(["delete tombstone of web@1"]);
    },
  );

  lab.test(
    "process.store-first",
    {
      en: "The store is updated before the handler is called",
      zh: "调用处理函数之前，本地缓存已经是最新的",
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
          en: "The store should already reflect each delta when the handler runs, because the handler may wake a worker that reads the store immediately",
          zh: "调用处理函数时，本地缓存应已反映这个 delta，因为被唤醒的 worker 可能立即读取本地缓存",
        },
      ).toEqual([
        "update web@1 to web@2; the store has web@2",
        "add db@3; the store has db@3, web@1",
        "delete web@4; the store has nothing",
      ]);
      t.expect(
        processing(t, [{ type: "Deleted", object: { key: "default/web", obj: undefined } }]),
        {
          en: "A tombstone without an object should still remove web from the store before onDelete is called",
          zh: "即使墓碑不带对象，也应先从本地缓存里删除 web，再调用 onDelete",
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
          en: "A pop returned four deltas for web. The handler should be called for each one, in order",
          zh: "一次 pop 返回了 web 的四个 delta，应按顺序为每个 delta 调用处理函数",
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
          en: "A pop from the first list returned Replaced db@2, Updated db@3 and Sync db@3. The handler should get one add with isInInitialList set to true, then two updates",
          zh: "首次 list 的一次 pop 返回了 Replaced db@2、Updated db@3、Sync db@3。处理函数应先收到一次新增（isInInitialList 为 true），再收到两次更新",
        },
      ).toEqual(["add db@2 (initial)", "update db@2 to db@3", "update db@3 to db@3"]);
    },
  );
}

/** A student's listener as a process that runs it, with a handler that needs `ms` for each call. */
export function listening(t: Context, ms: number, synced = () => true) {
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
        listener.add(frozen({ type: "add", newObj: pod(`p${i}`, i), isInInitialList: false }));
      t.expect(recorder.heard, {
        en: "add() should only buffer a notification, and leave calling the handler to run(). Handler calls made during add()",
        zh: "add() 只应把通知放进缓冲区，由 run() 调用处理函数。add() 期间发生的调用",
      }).toEqual([]);
      await sim.advance(1_000);
      t.expect(recorder.take(), {
        en: "A second later, the handler should have received all five notifications in order",
        zh: "一秒之后，处理函数应已按顺序收到五个通知",
      }).toEqual(["add p1@1", "add p2@2", "add p3@3", "add p4@4", "add p5@5"]);
      listener.add({ type: "update", oldObj: pod("p1", 1), newObj: pod("p1", 6) });
      listener.add({ type: "delete", oldObj: pod("p1", 7) });
      await sim.advance(1_000);
      t.expect(recorder.take(), {
        en: "An update and a deletion added to an idle listener should be delivered",
        zh: "监听器空闲时加入的更新和删除，都应交给处理函数",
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
        en: "The handler is async and takes 50 ms. Each call should finish before the next one starts",
        zh: "处理函数是异步的，耗时 50 ms。每次调用都应在上一次结束后才开始",
      }).toEqual(["begins add a@1", "ends add a@1", "begins add b@2", "ends add b@2"]);
      order.length = 0;
      listener.add({ type: "update", oldObj: pod("a", 1), newObj: pod("a", 3) });
      listener.add({ type: "delete", oldObj: { key: "default/b", obj: pod("b", 2) } });
      listener.add({ type: "add", newObj: pod("c", 4), isInInitialList: true });
      await sim.advance(500);
      t.expect(order, {
        en: "onUpdate and onDelete can also return promises, and each should be awaited before the next call",
        zh: "onUpdate 和 onDelete 也可能返回 Promise，同样应等它完成再进行下一次调用",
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

      const expectSynced = async (ms: number, expected: boolean, en: string, zh: string) => {
        await sim.advance(ms);
        t.expect(listener.hasSynced(), {
          en: `${en}, so hasSynced() should be ${expected}`,
          zh: `${zh}，hasSynced() 应为 ${expected}`,
        }).toBe(expected);
      };

      await expectSynced(0, false, "The informer has not synced yet", "Informer 还没有同步");

      listener.add({ type: "add", newObj: pod("a", 1), isInInitialList: true });
      listener.add({ type: "add", newObj: pod("b", 2), isInInitialList: true });
      upstream = true;
      await expectSynced(
        10,
        false,
        "The handler is still working on the first of two adds from the first list",
        "首次 list 有两个 add，处理函数还在处理第一个",
      );
      await expectSynced(
        50,
        false,
        "The handler has received the last add from the first list, but has not finished it",
        "处理函数已收到首次 list 的最后一个 add，但还没有处理完",
      );
      await expectSynced(
        50,
        true,
        "The handler has finished both adds from the first list",
        "处理函数已处理完首次 list 的两个 add",
      );

      listener.add({ type: "add", newObj: pod("c", 3), isInInitialList: false });
      await expectSynced(
        10,
        true,
        "The add that the handler is working on is not from the first list",
        "处理函数正在处理的 add 不属于首次 list",
      );
      await expectSynced(
        50,
        true,
        "The handler has finished the first list and one later add",
        "处理函数已处理完首次 list 和之后的一个 add",
      );

      const mixed = listening(t, 50);
      mixed.listener.add({ type: "add", newObj: pod("a", 1), isInInitialList: false });
      mixed.listener.add({ type: "update", oldObj: pod("a", 1), newObj: pod("a", 2) });
      mixed.listener.add({ type: "delete", oldObj: pod("a", 3) });
      mixed.listener.add({ type: "add", newObj: pod("b", 4), isInInitialList: true });
      for (const ms of [0, 60, 110, 160, 210]) {
        await mixed.sim.advance(ms - mixed.sim.now);
        t.expect(mixed.listener.hasSynced(), {
          en: `An add from the first list is queued behind three other notifications, and each call takes 50 ms. hasSynced() should be true only after 200 ms. Result at ${ms} ms`,
          zh: `首次 list 的一个新增通知排在另外三个通知之后，每次调用耗时 50 ms。hasSynced() 应在 200 ms 之后才为 true。${ms} ms 时的结果`,
        }).toBe(ms > 200);
      }

      const early = listening(t, 50, () => false);
      early.listener.add({ type: "add", newObj: pod("a", 1), isInInitialList: true });
      await early.sim.advance(100);
      t.expect(early.listener.hasSynced(), {
        en: "hasSynced() should be false until the informer has synced, even if the handler has caught up",
        zh: "Informer 同步之前，即使处理函数已处理完现有通知，hasSynced() 也应为 false",
      }).toBe(false);
    },
  );

  lab.test(
    "listener.stop",
    {
      en: "After stop, the handler is no longer called, and run resolves",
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
        en: "stop() was called while the handler was processing the first of three pods, a, b and c. That call should finish, but b and c should not be delivered",
        zh: "处理 a 期间调用了 stop()。这次调用应正常结束，但不应再处理 b 和 c",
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
        en: "run() should resolve when an idle listener is stopped",
        zh: "空闲的监听器被停止后，run() 应结束",
      }).toBe(true);
    },
  );

  lab.test(
    "listener.unbounded",
    { en: "The buffer has no limit", zh: "缓冲区没有上限" },
    async (t) => {
      const count = 1_100;
      const heard: Pod[] = [];
      const onAdd = (obj: Pod) => void heard.push(obj);
      const listener = new t.student.processor_listener.ProcessorListener<Pod>(
        { onAdd, onUpdate() {}, onDelete() {} },
        () => true,
      );
      const pods = Array.from({ length: count }, (_, i): Pod => ({ metadata: { name: `p${i}` } }));
      for (const newObj of pods) listener.add({ type: "add", newObj, isInInitialList: true });
      const sim = t.sim();
      listener.run().catch((error: unknown) => sim.reportUnhandled(error));
      await sim.advance(1_000);
      t.expect(heard.filter((obj, i) => obj === pods[i]).length, {
        en: `${count} notifications were added before run() was called. All should be delivered in order. The number that arrived in their place`,
        zh: `调用 run() 之前加入了 ${count} 条通知，它们都应按顺序送达。按顺序送达的条数`,
      }).toBe(count);
    },
  );
}
