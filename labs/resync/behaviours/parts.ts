import { metaNamespaceKeyFunc, type KeyListerGetter, type Pod } from "@reconcile/api";
import { informerStateJson } from "@/labs/world/pod-watch/observe";
import { unavailable, expired } from "@/labs/world/pod-watch/api-server";
import { keyOfName, nameOf, pod, showDelta } from "@/labs/world/pod-watch/pods";
import { Scene } from "@/labs/world/pod-watch/scene";
import { Storage } from "@/labs/world/pod-watch/storage";
import type { Builder, Context } from "./student";

/** A student's queue in front of a store with these pods. */
function queue(t: Context, known?: readonly Pod[]) {
  const sim = t.sim();
  const knownObjects: KeyListerGetter<Pod> | undefined = known && {
    listKeys: () => known.map((obj) => keyOfName(nameOf(obj))),
    getByKey: (key) => known.find((obj) => keyOfName(nameOf(obj)) === key),
  };
  const host = sim.spawn(
    "queue",
    () => ({
      start() {},
      queue: new t.student.resync_delta_fifo.ResyncDeltaFIFO<Pod>({
        keyFunc: metaNamespaceKeyFunc,
        ...(knownObjects ? { knownObjects } : {}),
      }),
    }),
    { observe: ({ queue: tested }) => informerStateJson(tested) },
  );
  const tested = host.component!.queue;
  const popped: string[][] = [];
  sim.spawn("loop", async () => {
    while (await tested.pop((deltas) => popped.push(deltas.map(showDelta)))) host.observe();
  });
  const act = (what: string, action: () => void) => {
    sim.note(what);
    action();
    host.observe();
  };
  return { sim, tested, popped, act };
}

export function queueTests(lab: Builder): void {
  lab.test(
    "queue.sync",
    {
      en: "A resync queues every object in the store, exactly as it is stored",
      zh: "resync 把存储里的每个对象原样排队",
    },
    async (t) => {
      const { sim, tested, popped, act } = queue(t, [pod("web", 5), pod("db", 3)]);
      act("resync", () => tested.resync());
      await sim.advance(10);
      t.expect(popped.map(String).sort(), {
        en: "The store has web@5 and db@3, and resync() is called. What the pops return",
        zh: "存储里有 web@5 和 db@3；resync()。pop 的结果",
      }).toEqual(["Sync db@3", "Sync web@5"]);
    },
  );

  lab.test(
    "queue.skips-queued",
    {
      en: "An object that already has something in the queue is skipped",
      zh: "队列里已有更新的变化时，跳过该对象",
    },
    async (t) => {
      const { sim, tested, popped, act } = queue(t, [pod("web", 5), pod("db", 3), pod("api", 4)]);
      act("update web@7, delete db@8, resync", () => {
        tested.update(pod("web", 7));
        tested.delete(pod("db", 8));
        tested.resync();
      });
      await sim.advance(10);
      t.expect(popped.map(String).sort(), {
        en: "web@7 and the deletion of db are in the queue when resync() is called. After them, Sync web@5 would take the store back in time, and Sync db@3 would bring db back to life. What the pops return",
        zh: "resync() 到来时，web@7 和 db 的删除还在队列里。若在后面追加 Sync web@5，存储会倒退；追加 Sync db@3，已删除的 db 又会出现。pop 的结果",
      }).toEqual(["Deleted db@8", "Sync api@4", "Updated web@7"]);
      act("replace [web@10, db@11], resync", () => {
        tested.replace([pod("web", 10), pod("db", 11)], "11");
        tested.resync();
      });
      await sim.advance(10);
      t.expect(popped.slice(3).map(String).sort(), {
        en: "Then a list with web@10 and db@11 is queued when resync() is called. Any queued delta counts, whatever its type. What the pops return",
        zh: "随后带有 web@10 和 db@11 的 list 还在队列里时调用 resync()。无论排队的 delta 是什么类型，都要跳过。pop 的结果",
      }).toEqual(["Deleted tombstone of api@4", "Replaced db@11", "Replaced web@10"]);
      act("resync twice", () => {
        tested.resync();
        tested.resync();
      });
      await sim.advance(10);
      t.expect(popped.slice(6).map(String).sort(), {
        en: "After those pops, resync() is called twice in a row. The second call finds all objects queued. What the pops return",
        zh: "这些 pop 之后，连续调用两次 resync()。第二次调用时所有对象都已在队列里。pop 的结果",
      }).toEqual(["Sync api@4", "Sync db@3", "Sync web@5"]);
    },
  );

  lab.test(
    "queue.without-store",
    { en: "Without a store, there is nothing to resync", zh: "没有存储，就没有可 resync 的内容" },
    async (t) => {
      const { sim, tested, popped, act } = queue(t);
      act("resync", () => tested.resync());
      await sim.advance(10);
      t.expect(popped, {
        en: "resync() of a queue without knownObjects. What the pops return",
        zh: "创建时没有给 knownObjects 的队列，调用 resync() 之后 pop 的结果",
      }).toEqual([]);
    },
  );
}

/** A reflector that watches web@101, and when its store was resynced. */
async function watching(t: Context, period: number, shouldResync: () => boolean = () => true) {
  const resyncs: number[] = [];
  const storage = new Storage();
  storage.create("web");
  const nothing = () => {};
  const scene: Scene<{ run(): Promise<void>; stop(): void }> = new Scene(
    t.sim(),
    (world) =>
      new t.student.resync_reflector.ResyncReflector<Pod>({
        ...world,
        resyncPeriod: period,
        shouldResync,
        store: {
          add: nothing,
          update: nothing,
          delete: nothing,
          replace: nothing,
          resync: () => void resyncs.push(Math.round(world.clock.now() / 100) / 10),
        },
      }),
    { storage },
  );
  await scene.sim.advance(100);
  return { scene, storage, resyncs };
}

export function reflectorTests(lab: Builder): void {
  lab.test(
    "reflector.period",
    {
      en: "During a watch, the store is resynced once per period, without a request to the server",
      zh: "watch 期间每个周期 resync 一次，不访问服务端",
    },
    async (t) => {
      const { scene, resyncs } = await watching(t, 2_000);
      scene.takeRequests();
      await scene.sim.advance(7_000);
      t.expect(resyncs, {
        en: "resyncPeriod is 2000. When store.resync() was called within 7 s, in seconds",
        zh: "resyncPeriod 为 2000：前 7 秒内调用 store.resync() 的时刻（秒）",
      }).toEqual([2, 4, 6]);
      t.expect(scene.takeRequests(), {
        en: "Requests in that time. A resync is not a list",
        zh: "其间的请求。resync 不是 list",
      }).toEqual([]);
    },
  );

  lab.test(
    "reflector.asks",
    {
      en: "Before each resync, the Reflector asks whether one is due",
      zh: "每次触发时，先检查是否需要 resync",
    },
    async (t) => {
      let asked = 0;
      const { scene, resyncs } = await watching(t, 1_000, () => ++asked % 3 === 0);
      await scene.sim.advance(7_000);
      t.expect(
        { asked, resyncs },
        {
          en: "resyncPeriod is 1000, and shouldResync() returns true every third time. How often it was called within 7 s, and when there were resyncs, in seconds",
          zh: "resyncPeriod 为 1000；shouldResync() 每三次返回一次 true。7 s 内询问的次数，以及 resync 的时刻",
        },
      ).toEqual({ asked: 7, resyncs: [3, 6] });
    },
  );

  lab.test(
    "reflector.zero",
    { en: "With a period of 0 there are no resyncs", zh: "周期为 0 时不做 resync" },
    async (t) => {
      const { scene, resyncs } = await watching(t, 0);
      const before = scene.sim.events;
      await scene.sim.advance(10_000);
      t.expect(resyncs, {
        en: "resyncPeriod is 0. Resyncs within 10 s",
        zh: "resyncPeriod 为 0：10 s 内的 resync",
      }).toEqual([]);
      t.expect(scene.sim.events - before < 200, {
        en: "Whether there is no timer that fires again and again",
        zh: "是否没有反复触发的定时器",
      }).toBe(true);
    },
  );

  lab.test(
    "reflector.watching-only",
    {
      en: "The period starts over with each watch, and without a watch there are no resyncs",
      zh: "重新 list 之后周期重新开始；没有 watch 时不做 resync",
    },
    async (t) => {
      const { scene, resyncs } = await watching(t, 2_000);
      await scene.sim.advance(2_500);
      scene.act("the watch fails with 410, and the next three lists are refused", () => {
        scene.plan.list.push(unavailable, unavailable, unavailable);
        scene.server.fail(expired);
      });
      for (let i = 0; i < 300 && (i === 0 || scene.server.watches === 0); i++)
        await scene.sim.advance(100);
      t.expect(resyncs, {
        en: "The watch failed at 2.6 s, and it takes a while until a list succeeds. There must be no resync in between, because the store is known to be out of date. When there were resyncs, in seconds",
        zh: "2.6 s 时 watch 失败，过了一阵 list 才成功。其间 Informer 知道存储已经过时，不应 resync。到此为止各次 resync 的时刻（秒）",
      }).toEqual([2]);
      resyncs.length = 0;
      const begin = scene.sim.now;
      await scene.sim.advance(7_000);
      t.expect(
        resyncs.map((second) => Math.round(second - begin / 1_000)),
        {
          en: "In the 7 s after the new watch was opened: when there were resyncs, in seconds. There must be one per period, not two",
          zh: "新的 watch 建立之后 7 s 内的 resync（距建立的秒数）。每个周期一次，不是两次",
        },
      ).toEqual([2, 4, 6]);
      resyncs.length = 0;
      scene.act(
        "the watch is closed, another one is refused with 410, and so are the next three lists",
        () => {
          scene.plan.watch.push(expired);
          scene.plan.list.push(unavailable, unavailable, unavailable);
          scene.server.disconnect();
        },
      );
      for (let i = 0; i < 300 && (i === 0 || scene.server.watches === 0); i++)
        await scene.sim.advance(100);
      t.expect(resyncs, {
        en: "Then the watch ended, and the next one could not be opened (410), so watch() throws. The timer must be stopped in that case too. Resyncs until the next watch",
        zh: "之后 watch 结束，下一个 watch 无法建立（410），watch() 抛出错误。不论 watch() 怎样结束，计时都要停。重新有 watch 之前的 resync",
      }).toEqual([]);
    },
  );

  lab.test(
    "reflector.stop",
    { en: "After stop there are no resyncs", zh: "stop 之后不再 resync" },
    async (t) => {
      const { scene, resyncs } = await watching(t, 2_000);
      await scene.sim.advance(2_000);
      scene.act("stop", () => scene.subject.stop());
      await scene.sim.advance(10_000);
      t.expect(resyncs, {
        en: "stop() was called after 2.1 s. When there were resyncs within 12 s, in seconds",
        zh: "2.1 s 时调用 stop()：12 s 内的 resync",
      }).toEqual([2]);
    },
  );
}
