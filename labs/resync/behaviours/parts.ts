import { metaNamespaceKeyFunc, type KeyListerGetter, type Pod } from "@reconcile/api";
import { informerStateJson } from "@/labs/world/pod-watch/observe";
import { unavailable, expired } from "@/labs/world/pod-watch/api-server";
import { keyOfName, nameOf, pod, showDelta } from "@/labs/world/pod-watch/pods";
import { Scene } from "@/labs/world/pod-watch/scene";
import { Storage } from "@/labs/world/pod-watch/storage";
import { requireThis } from "@/labs/world/testing/given";
import type { Builder, Context } from "./student";

/** A student's queue in front of a store with these pods. */
export function queue(t: Context, known?: readonly Pod[]) {
  const sim = t.sim();
  const knownObjects: KeyListerGetter<Pod> | undefined =
    known &&
    requireThis(t, {
      listKeys: () => known.map((obj) => keyOfName(nameOf(obj))),
      getByKey: (key) => known.find((obj) => keyOfName(nameOf(obj)) === key),
    });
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
        en: "The store has web@5 and db@3. resync() should queue a Sync delta for each. Deltas popped from the queue",
        zh: "存储里有 web@5 和 db@3，resync() 应为它们各排入一个 Sync。从队列取出的 delta",
      }).toEqual(["Sync db@3", "Sync web@5"]);
    },
  );

  lab.test(
    "queue.skips-queued",
    {
      en: "A resync skips objects that already have a queued delta",
      zh: "队列里已有该对象的变化时，resync 会跳过它",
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
        en: 'web@7 and the deletion of "db" were queued when resync() ran. Both objects should be skipped, or the resync would roll back "web" and bring back "db". Deltas popped from the queue',
        zh: "调用 resync() 时，web@7 和 db 的删除还在排队。应跳过这两个对象，否则 web 会倒退，db 会重新出现。从队列取出的 delta",
      }).toEqual(["Deleted db@8", "Sync api@4", "Updated web@7"]);
      act("replace [web@10, db@11], resync", () => {
        tested.replace([pod("web", 10), pod("db", 11)], "11");
        tested.resync();
      });
      await sim.advance(10);
      t.expect(popped.slice(3).map(String).sort(), {
        en: "A list with web@10 and db@11 was queued when resync() ran. resync() should skip any object with a queued delta, of any type. Deltas popped from the queue",
        zh: "调用 resync() 时，带有 web@10 和 db@11 的 list 还在排队。无论排队的 delta 是什么类型，都应跳过该对象。从队列取出的 delta",
      }).toEqual(["Deleted tombstone of api@4", "Replaced db@11", "Replaced web@10"]);
      act("resync twice", () => {
        tested.resync();
        tested.resync();
      });
      await sim.advance(10);
      t.expect(popped.slice(6).map(String).sort(), {
        en: "resync() was called twice in a row. The second call should add nothing. Deltas popped from the queue",
        zh: "连续调用了两次 resync()，第二次不应排入任何内容。从队列取出的 delta",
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
        en: "Without knownObjects, resync() should queue nothing. Deltas popped from the queue",
        zh: "没有 knownObjects 时，resync() 不应排入任何内容。从队列取出的 delta",
      }).toEqual([]);
    },
  );
}

/** A reflector that watches web@101, and when its store was resynced. */
export async function watching(
  t: Context,
  period: number,
  shouldResync: () => boolean = () => true,
) {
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
        store: requireThis(t, {
          add: nothing,
          update: nothing,
          delete: nothing,
          replace: nothing,
          resync: () => void resyncs.push(Math.round(world.clock.now() / 100) / 10),
        }),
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
        en: "With a resyncPeriod of 2000, store.resync() should be called every 2 s. Call times, in seconds",
        zh: "resyncPeriod 为 2000，应每 2 s 调用一次 store.resync()。调用的时刻（秒）",
      }).toEqual([2, 4, 6]);
      t.expect(scene.takeRequests(), {
        en: "A resync is not a relist, so it should send no requests. Requests sent",
        zh: "resync 不是重新 list，不应发请求。实际的请求",
      }).toEqual([]);
    },
  );

  lab.test(
    "reflector.asks",
    {
      en: "Before each resync, the Reflector asks whether one is due",
      zh: "Reflector 每次 resync 之前，先检查是否到期",
    },
    async (t) => {
      let asked = 0;
      const { scene, resyncs } = await watching(t, 1_000, () => ++asked % 3 === 0);
      await scene.sim.advance(7_000);
      t.expect(
        { asked, resyncs },
        {
          en: "resyncPeriod is 1000, and shouldResync() returns true every third time. The Reflector should ask every second, and resync only when the answer is true",
          zh: "resyncPeriod 为 1000，shouldResync() 每三次返回一次 true。Reflector 应每秒询问一次，只在得到 true 时 resync",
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
        en: "With a resyncPeriod of 0, there should be no resyncs. Resync times",
        zh: "resyncPeriod 为 0 时不应做 resync。resync 的时刻",
      }).toEqual([]);
      t.expect(scene.sim.events - before < 200, {
        en: "With a resyncPeriod of 0, no timer should keep firing. Whether the Reflector was idle",
        zh: "resyncPeriod 为 0 时，不应有反复触发的定时器。Reflector 是否空闲",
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
        en: "The watch failed at 2.6 s, and the relist took a while. The store is stale until the relist finishes, so there should be no resyncs. Resync times, in seconds",
        zh: "watch 在 2.6 s 失败，过了一阵 list 才成功。其间存储已经过时，不应 resync。resync 的时刻（秒）",
      }).toEqual([2]);
      resyncs.length = 0;
      const begin = scene.sim.now;
      await scene.sim.advance(7_000);
      t.expect(
        resyncs.map((second) => Math.round(second - begin / 1_000)),
        {
          en: "The new watch should have exactly one resync per period. Resync times, in seconds after it opened",
          zh: "新的 watch 每个周期应恰好 resync 一次。resync 的时刻（距 watch 建立的秒数）",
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
        en: "watch() threw because the next watch could not be opened (410). The timer should stop in that case too. Resyncs before the next watch",
        zh: "下一个 watch 无法建立（410），watch() 抛出了错误，这时定时器同样应当停止。重新建立 watch 之前的 resync",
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
        en: "stop() was called at 2.1 s, so no resyncs should follow. Resync times, in seconds",
        zh: "2.1 s 时调用了 stop()，之后不应再 resync。resync 的时刻（秒）",
      }).toEqual([2]);
    },
  );
}
