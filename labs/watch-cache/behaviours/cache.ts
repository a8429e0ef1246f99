import { isResourceExpired, statusCause, StatusError, type Pod } from "@reconcile/api";
import { observeJson } from "../observe";
import { keyOf, nameOf, pod, prefix, show } from "./pods";
import type { Builder, Context } from "./student";

/** A watch cache as a process, with what it is given in the trace. */
function cacheOf(
  t: Context,
  bounds: { readonly lowerBoundCapacity?: number; readonly upperBoundCapacity?: number } = {},
) {
  const sim = t.sim();
  const host = sim.spawn(
    "cache",
    ({ clock }) => ({
      start() {},
      cache: new t.student.watch_cache.WatchCache<Pod>({
        clock,
        keyFunc: (object) => keyOf(nameOf(object), object.metadata?.namespace),
        ...bounds,
      }),
    }),
    { observe: ({ cache }) => observeJson(cache) },
  );
  const { cache } = host.component!;
  const act = <R>(what: string, action: () => R): R => {
    sim.note(what);
    const result = action();
    host.observe();
    return result;
  };
  return {
    sim,
    cache,
    act,
    replace: (objects: readonly Pod[], version: number) =>
      act(`replace [${objects.map(show).join(", ")}] as of ${version}`, () =>
        cache.replace(objects, version),
      ),
    change: (type: "ADDED" | "MODIFIED" | "DELETED", object: Pod) =>
      act(`${type} ${show(object)}`, () => cache.processEvent(type, object)),
    /** Versions of the events since then, or how it was refused. */
    since(version: number): number[] | string {
      try {
        return cache.getAllEventsSince(version).map(({ resourceVersion }) => resourceVersion);
      } catch (error) {
        return refusal(error);
      }
    },
  };
}

function refusal(error: unknown): string {
  if (!(error instanceof StatusError)) return String(error);
  return isResourceExpired(error)
    ? `410 ${error.message}`
    : `${error.status.code ?? 0} ${error.message}`;
}

export function cacheTests(lab: Builder): void {
  lab.test(
    "cache.events",
    {
      en: "The cache applies events, and remembers each object's previous state",
      zh: "缓存跟随事件，并记住每次变化之前的对象",
    },
    async (t) => {
      const { sim, cache, replace, change } = cacheOf(t);
      replace([pod("web", 4), pod("db", 2)], 10);
      await sim.advance(500);
      const events = [
        change("ADDED", pod("api", 11)),
        change("MODIFIED", pod("web", 12)),
        change("DELETED", pod("db", 13)),
      ];
      t.expect(
        events.map(
          ({ type, key, object, prevObject, resourceVersion, recordTime }) =>
            `${type} ${key} ${show(object)}, before ${prevObject ? show(prevObject) : "nothing"}, version ${resourceVersion}, at ${recordTime}`,
        ),
        {
          en: "replace([web@4, db@2], 10); then at 500 ms ADDED api@11, MODIFIED web@12, DELETED db@13. What processEvent returns for each",
          zh: "replace([web@4, db@2], 10)；500 ms 时 ADDED api@11、MODIFIED web@12、DELETED db@13：processEvent 返回的事件",
        },
      ).toEqual([
        `ADDED ${keyOf("api")} api@11, before nothing, version 11, at 500`,
        `MODIFIED ${keyOf("web")} web@12, before web@4, version 12, at 500`,
        `DELETED ${keyOf("db")} db@13, before db@2, version 13, at 500`,
      ]);
      t.expect(
        [
          cache.list(prefix).map(show),
          cache.list(`${prefix}other/`).map(show),
          cache.resourceVersion,
        ],
        {
          en: "A list of all pods (sorted by key), a list of another namespace, and resourceVersion",
          zh: "全部 Pod 的 list（按 key 排序）、另一个命名空间的 list、resourceVersion",
        },
      ).toEqual([["api@11", "web@12"], [], 13]);
    },
  );

  lab.test(
    "cache.keys",
    {
      en: "Objects are stored, listed and sorted by key, not by name",
      zh: "对象按 key 而不是按名称来保存、列出和排序",
    },
    (t) => {
      const { cache, replace, change } = cacheOf(t);
      replace([pod("web", 4, { namespace: "dev" }), pod("db", 2, { namespace: "dev2" })], 10);
      t.expect(change("ADDED", pod("web", 11, { namespace: "app" })).prevObject, {
        en: "The cache has dev/web. prevObject of the event that adds app/web",
        zh: "缓存里有 dev/web。新增 app/web 的事件的 prevObject",
      }).toBe(undefined);
      const state = {
        en: "The cache has app/web@11, dev/web@4 and dev2/db@2",
        zh: "缓存里有 app/web@11、dev/web@4、dev2/db@2",
      };
      t.expect(cache.list(prefix).map(show), {
        en: `${state.en}. A list of everything`,
        zh: `${state.zh}。列出全部`,
      }).toEqual(["web@11", "web@4", "db@2"]);
      t.expect(cache.list(`${prefix}dev/`).map(show), {
        en: `${state.en}. A list of the namespace dev`,
        zh: `${state.zh}。列出命名空间 dev`,
      }).toEqual(["web@4"]);
    },
  );

  lab.test(
    "cache.since",
    {
      en: "Events are available from the version of the list on",
      zh: "从 list 的版本起，都能取到事件",
    },
    (t) => {
      const { replace, change, since } = cacheOf(t);
      replace([pod("web", 4)], 10);
      t.expect([since(10), since(9)], {
        en: "A list at version 10, and no events yet. getAllEventsSince(10) and getAllEventsSince(9)",
        zh: "版本 10 的 list，还没有事件：getAllEventsSince(10)、getAllEventsSince(9)",
      }).toEqual([[], "410 too old resource version: 9 (10)"]);
      for (const version of [14, 15, 18]) change("MODIFIED", pod("web", version));
      t.expect([since(10), since(12), since(15), since(18), since(30), since(9)], {
        en: "After events 14, 15 and 18: getAllEventsSince(10), (12), (15), (18), (30) and (9)",
        zh: "又来了事件 14、15、18：getAllEventsSince(10)、(12)、(15)、(18)、(30)、(9)",
      }).toEqual([
        [14, 15, 18],
        [14, 15, 18],
        [18],
        [],
        [],
        "410 too old resource version: 9 (10)",
      ]);
    },
  );

  lab.test(
    "cache.expired",
    {
      en: "If events have left the window, the answer is Expired, not an incomplete list",
      zh: "版本早于窗口时返回 Expired，而不是悄悄漏掉一段",
    },
    (t) => {
      const { replace, change, since } = cacheOf(t, {
        lowerBoundCapacity: 3,
        upperBoundCapacity: 3,
      });
      replace([pod("web", 4)], 10);
      for (const version of [14, 15, 18, 20]) change("MODIFIED", pod("web", version));
      t.expect([since(14), since(13), since(10)], {
        en: "Capacity 3, a list at version 10, then events 14, 15, 18 and 20. 14 has left the window, and 15 is the oldest. getAllEventsSince(14), (13) and (10)",
        zh: "容量 3，版本 10 的 list，事件 14、15、18、20，于是 14 已离开，最旧的是 15：getAllEventsSince(14)、(13)、(10)",
      }).toEqual([
        [15, 18, 20],
        "410 too old resource version: 13 (14)",
        "410 too old resource version: 10 (14)",
      ]);
    },
  );

  lab.test(
    "cache.expired-stays",
    {
      en: "Once an event has been dropped, older versions stay expired",
      zh: "只要丢弃过事件，更早的版本就一直是过期的",
    },
    async (t) => {
      const { sim, replace, change, since } = cacheOf(t, {
        lowerBoundCapacity: 2,
        upperBoundCapacity: 4,
      });
      replace([pod("web", 4)], 10);
      for (const version of [14, 15]) change("MODIFIED", pod("web", version));
      t.expect(since(10), {
        en: "A list at 10, then events 14 and 15 fill the window. Nothing has been dropped. getAllEventsSince(10)",
        zh: "版本 10 的 list 之后，事件 14、15 填满了窗口，还没有丢弃任何事件。getAllEventsSince(10)",
      }).toEqual([14, 15]);
      await sim.advance(80_000);
      for (const version of [16, 17, 18]) change("MODIFIED", pod("web", version));
      t.expect(since(14), {
        en: "80 s later, 16 and 17 replace them, and 18 makes the window grow, so the last push dropped nothing. getAllEventsSince(14)",
        zh: "80 s 之后，16、17 挤掉了它们；18 使窗口扩容，所以最后一次 push 没有丢弃事件。getAllEventsSince(14)",
      }).toBe("410 too old resource version: 14 (15)");
    },
  );

  lab.test(
    "cache.progress",
    {
      en: "updateResourceVersion changes only the version",
      zh: "updateResourceVersion 只改变版本",
    },
    (t) => {
      const { cache, replace, change, since } = cacheOf(t);
      replace([pod("web", 4)], 10);
      change("MODIFIED", pod("web", 11));
      cache.updateResourceVersion(20);
      t.expect(
        { version: cache.resourceVersion, events: since(10) },
        {
          en: "A list at 10, event 11, then updateResourceVersion(20). resourceVersion, and getAllEventsSince(10)",
          zh: "版本 10 的 list、事件 11，然后 updateResourceVersion(20)。resourceVersion，以及 getAllEventsSince(10)",
        },
      ).toEqual({ version: 20, events: [11] });
    },
  );

  lab.test(
    "cache.relist",
    {
      en: "A new list replaces everything, including the window",
      zh: "新的 list 取代所有内容，包括窗口",
    },
    (t) => {
      const { cache, replace, change, since } = cacheOf(t, {
        lowerBoundCapacity: 3,
        upperBoundCapacity: 3,
      });
      replace([pod("web", 4), pod("db", 5)], 10);
      for (const version of [14, 15, 18, 20]) change("MODIFIED", pod("web", version));
      replace([pod("web", 27)], 30);
      t.expect(
        [cache.list(prefix).map(show), cache.resourceVersion, since(30), since(29), since(20)],
        {
          en: "replace([web@27], 30) after four events. Nobody knows what happened between 20 and 30. The list, resourceVersion, and getAllEventsSince(30), (29) and (20)",
          zh: "四个事件之后 replace([web@27], 30)：list、resourceVersion、getAllEventsSince(30)、(29)、(20)。20 到 30 之间的变化，缓存没有看到",
        },
      ).toEqual([
        ["web@27"],
        30,
        [],
        "410 too old resource version: 29 (30)",
        "410 too old resource version: 20 (30)",
      ]);
      const event = change("MODIFIED", pod("web", 31));
      t.expect([show(event.prevObject ?? pod("nothing", 0)), since(30)], {
        en: "After MODIFIED web@31: the object before the change, and getAllEventsSince(30)",
        zh: "之后 MODIFIED web@31：变化之前的对象，以及 getAllEventsSince(30)",
      }).toEqual(["web@27", [31]]);
      t.expect(since(20), {
        en: "getAllEventsSince(20) after that. The events from before the list must be gone from the window",
        zh: "之后的 getAllEventsSince(20)。list 之前的事件不应再留在窗口里",
      }).toBe("410 too old resource version: 20 (30)");
    },
  );

  lab.test(
    "cache.fresh",
    {
      en: "A request for a version waits until the cache has reached it",
      zh: "要求某个版本的请求，等到缓存到达为止",
    },
    async (t) => {
      const { sim, cache, replace, change, act } = cacheOf(t);
      replace([pod("web", 4)], 10);
      const done: string[] = [];
      for (const version of [0, 10, 12, 15])
        void cache.waitUntilFresh(version).then(
          () => done.push(`${version} at ${sim.now} ms`),
          (error: unknown) => done.push(`${version} refused: ${refusal(error)}`),
        );
      await sim.advance(100);
      change("MODIFIED", pod("web", 11));
      await sim.advance(100);
      change("MODIFIED", pod("web", 13));
      await sim.advance(100);
      act("updateResourceVersion(20)", () => cache.updateResourceVersion(20));
      await sim.advance(5_000);
      t.expect(done, {
        en: "The cache is at version 10. Event 11 comes at 100 ms, event 13 at 200 ms, updateResourceVersion(20) at 300 ms. When waitUntilFresh(0), (10), (12) and (15) resolve",
        zh: "缓存在版本 10；100 ms 时事件 11，200 ms 时 13，300 ms 时 updateResourceVersion(20)。waitUntilFresh(0)、(10)、(12)、(15) 各在何时完成",
      }).toEqual(["0 at 0 ms", "10 at 0 ms", "12 at 200 ms", "15 at 300 ms"]);
    },
  );

  lab.test(
    "cache.fresh-all",
    {
      en: "An event or a new list wakes every request that waits for its version",
      zh: "事件或新的 list 会唤醒所有在等这个版本的请求",
    },
    async (t) => {
      const { sim, cache, replace, change } = cacheOf(t);
      replace([], 9);
      const done: number[] = [];
      for (const version of [30, 10, 10])
        cache.waitUntilFresh(version).then(
          () => done.push(version),
          () => {},
        );
      change("ADDED", pod("web", 10));
      await sim.advance(0);
      t.expect([...done], {
        en: "Requests wait for the versions 30, 10 and 10. Which have resolved after event 10",
        zh: "三个请求分别在等版本 30、10、10。事件 10 到来后完成的请求",
      }).toEqual([10, 10]);
      replace([], 30);
      await sim.advance(0);
      t.expect(done, {
        en: "Which have resolved after replace([], 30)",
        zh: "replace([], 30) 之后完成的请求",
      }).toEqual([10, 10, 30]);
    },
  );

  lab.test(
    "cache.too-large",
    {
      en: "After 3 s the answer is that the version is too large",
      zh: "3 s 之后得到响应：版本太大",
    },
    async (t) => {
      const { sim, cache, replace, change } = cacheOf(t);
      replace([pod("web", 4)], 10);
      const done: unknown[] = [];
      void cache.waitUntilFresh(50).then(
        () => done.push("resolved"),
        (error: unknown) =>
          done.push(
            sim.now,
            refusal(error),
            statusCause(error, "ResourceVersionTooLarge") !== undefined,
          ),
      );
      await sim.advance(2_999);
      change("MODIFIED", pod("web", 11));
      await sim.advance(10_000);
      t.expect(done, {
        en: "waitUntilFresh(50), while the cache gets no further than version 11. When it rejects (in ms), with which error, and whether the error has the cause ResourceVersionTooLarge",
        zh: "waitUntilFresh(50)，缓存在 2999 ms 到达 11，之后不再前进：何时被拒绝（ms）、怎样拒绝、原因里是否有 ResourceVersionTooLarge",
      }).toEqual([3_000, "504 Timeout: Too large resource version: 50, current: 11", true]);
    },
  );
}
