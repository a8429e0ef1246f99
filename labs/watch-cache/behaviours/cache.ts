import { isResourceExpired, statusCause, StatusError, type Pod } from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { observeJson } from "../observe";
import { keyOf, nameOf, pod, prefix, show } from "./pods";
import type { Builder, Context } from "./student";

/** A watch cache as a process, with what it is given in the trace. */
export function cacheOf(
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
        cache.replace(frozen(objects), version),
      ),
    change: (type: "ADDED" | "MODIFIED" | "DELETED", object: Pod) =>
      act(`${type} ${show(object)}`, () => cache.processEvent(type, frozen(object))),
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
      en: "The cache applies events and records each object's previous state",
      zh: "缓存应用事件，并记录变化之前的对象",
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
          en: "The cache starts with web@4 and db@2. At 500 ms, api is added, web is modified and db is deleted. processEvent should return each change with its key, previous object, version and time",
          zh: "缓存里起初有 web@4 和 db@2。500 ms 时新增 api、修改 web、删除 db。processEvent 返回的每个事件都应带有 key、变化之前的对象、版本和时间",
        },
      ).toEqual([
        `ADDED ${keyOf("api")} api@11, before nothing, version 11, at 500`,
        `MODIFIED ${keyOf("web")} web@12, before web@4, version 12, at 500`,
        `DELETED ${keyOf("db")} db@13, before db@2, version 13, at 500`,
      ]);
      t.expect(
        {
          allPods: cache.list(prefix).map(show),
          otherNamespace: cache.list(`${prefix}other/`).map(show),
          resourceVersion: cache.resourceVersion,
        },
        {
          en: "The cache starts with web@4 and db@2. api@11 is added, web@12 is modified, and db is deleted at 13. The cache should be at version 13 and list api and web, sorted by key",
          zh: "缓存起初有 web@4 和 db@2。随后新增 api@11，修改 web@12，并在版本 13 删除 db。缓存应到达版本 13，并按 key 的顺序列出 api 和 web",
        },
      ).toEqual({ allPods: ["api@11", "web@12"], otherNamespace: [], resourceVersion: 13 });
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
        en: "The cache has dev/web. app/web is a different object, so adding it should leave prevObject undefined",
        zh: "缓存里有 dev/web。app/web 是另一个对象，所以新增它时 prevObject 应为 undefined",
      }).toBe(undefined);
      const state = {
        en: "The cache has app/web@11, dev/web@4 and dev2/db@2",
        zh: "缓存里有 app/web@11、dev/web@4、dev2/db@2",
      };
      t.expect(cache.list(prefix).map(show), {
        en: `${state.en}. Listing everything should return them in key order`,
        zh: `${state.zh}。列出全部时应按 key 排序`,
      }).toEqual(["web@11", "web@4", "db@2"]);
      t.expect(cache.list(`${prefix}dev/`).map(show), {
        en: `${state.en}. Listing the namespace dev should not include dev2`,
        zh: `${state.zh}。列出命名空间 dev 时不应包含 dev2`,
      }).toEqual(["web@4"]);
    },
  );

  lab.test(
    "cache.since",
    {
      en: "Events can be retrieved from the last list's version onward",
      zh: "上次 list 的版本之后的事件都能取到",
    },
    (t) => {
      const { replace, change, since } = cacheOf(t);
      replace([pod("web", 4)], 10);
      t.expect(
        { "since(10)": since(10), "since(9)": since(9) },
        {
          en: "The cache listed at version 10 and has no events. getAllEventsSince should accept 10 and report 9 as too old",
          zh: "缓存在版本 10 完成 list，还没有事件。getAllEventsSince 应接受 10，对 9 则报告版本太旧",
        },
      ).toEqual({ "since(10)": [], "since(9)": "410 too old resource version: 9 (10)" });
      for (const version of [14, 15, 18]) change("MODIFIED", pod("web", version));
      t.expect(
        {
          "since(10)": since(10),
          "since(12)": since(12),
          "since(15)": since(15),
          "since(18)": since(18),
          "since(30)": since(30),
          "since(9)": since(9),
        },
        {
          en: "The cache listed at version 10, then got events 14, 15 and 18. getAllEventsSince should return the newer events for any version from 10 on",
          zh: "缓存在版本 10 完成 list，随后收到事件 14、15、18。对不小于 10 的版本，getAllEventsSince 都应返回比它新的事件",
        },
      ).toEqual({
        "since(10)": [14, 15, 18],
        "since(12)": [14, 15, 18],
        "since(15)": [18],
        "since(18)": [],
        "since(30)": [],
        "since(9)": "410 too old resource version: 9 (10)",
      });
    },
  );

  lab.test(
    "cache.expired",
    {
      en: "A version older than the window gets Expired, not an incomplete result",
      zh: "版本早于窗口时返回 Expired，而不是悄悄漏掉一段",
    },
    (t) => {
      const { replace, change, since } = cacheOf(t, {
        lowerBoundCapacity: 3,
        upperBoundCapacity: 3,
      });
      replace([pod("web", 4)], 10);
      for (const version of [14, 15, 18, 20]) change("MODIFIED", pod("web", version));
      t.expect(
        { "since(14)": since(14), "since(13)": since(13), "since(10)": since(10) },
        {
          en: "The window has dropped event 14 and holds 15, 18 and 20. getAllEventsSince should accept 14 and reject anything older",
          zh: "事件 14 已移出窗口，窗口里是 15、18、20。getAllEventsSince 应接受 14，拒绝更早的版本",
        },
      ).toEqual({
        "since(14)": [15, 18, 20],
        "since(13)": "410 too old resource version: 13 (14)",
        "since(10)": "410 too old resource version: 10 (14)",
      });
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
        en: "The cache listed at version 10, and events 14 and 15 fill the window. Nothing was dropped, so getAllEventsSince(10) should return both",
        zh: "缓存在版本 10 完成 list，事件 14、15 填满了窗口。还没有丢弃过事件，所以 getAllEventsSince(10) 应返回这两个事件",
      }).toEqual([14, 15]);
      await sim.advance(80_000);
      for (const version of [16, 17, 18]) change("MODIFIED", pod("web", version));
      t.expect(since(14), {
        en: "Events 16 and 17 pushed out 14 and 15, and then event 18 made the window grow. Although the last push dropped nothing, version 14 should still be expired",
        zh: "事件 16、17 挤掉了 14、15，随后事件 18 使窗口扩容。虽然最后一次 push 没有丢弃事件，版本 14 仍应是过期的",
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
          en: "updateResourceVersion(20) should advance the version and leave event 11 as the only event",
          zh: "updateResourceVersion(20) 应推进版本，窗口里仍只有事件 11",
        },
      ).toEqual({ version: 20, events: [11] });
    },
  );

  lab.test(
    "cache.relist",
    {
      en: "A relist replaces everything, including the window",
      zh: "重新 list 会替换所有内容，包括窗口",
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
        {
          list: cache.list(prefix).map(show),
          resourceVersion: cache.resourceVersion,
          "since(30)": since(30),
          "since(29)": since(29),
          "since(20)": since(20),
        },
        {
          en: "The cache was at version 20 when replace([web@27], 30) was called. The changes in between are unknown, so every version below 30 should be expired",
          zh: "缓存在版本 20 时调用了 replace([web@27], 30)。其间的变化无从得知，所以小于 30 的版本都应过期",
        },
      ).toEqual({
        list: ["web@27"],
        resourceVersion: 30,
        "since(30)": [],
        "since(29)": "410 too old resource version: 29 (30)",
        "since(20)": "410 too old resource version: 20 (30)",
      });
      const event = change("MODIFIED", pod("web", 31));
      t.expect(
        { prevObject: show(event.prevObject ?? pod("nothing", 0)), "since(30)": since(30) },
        {
          en: "After replace([web@27], 30), MODIFIED web@31 should have web@27 as its previous object, and be the only event in the window",
          zh: "replace([web@27], 30) 之后，事件 MODIFIED web@31 的 prevObject 应是 web@27，且窗口里应只有这一个事件",
        },
      ).toEqual({ prevObject: "web@27", "since(30)": [31] });
      t.expect(since(20), {
        en: "The cache was at version 20, then got replace([web@27], 30) and event 31. The older events should be gone, so getAllEventsSince(20) should be expired",
        zh: "缓存原本在版本 20，随后收到 replace([web@27], 30) 和事件 31。更早的事件不应留在窗口里，所以 getAllEventsSince(20) 应报告过期",
      }).toBe("410 too old resource version: 20 (30)");
    },
  );

  lab.test(
    "cache.fresh",
    {
      en: "waitUntilFresh waits until the cache reaches the version",
      zh: "waitUntilFresh 等待缓存到达指定版本",
    },
    async (t) => {
      const { sim, cache, replace, change, act } = cacheOf(t);
      replace([pod("web", 4)], 10);
      const done: string[] = [];
      for (const version of [0, 10, 12, 15]) {
        void cache.waitUntilFresh(version).then(
          () => done.push(`${version} at ${sim.now} ms`),
          (error: unknown) => done.push(`${version} refused: ${refusal(error)}`),
        );
      }
      await sim.advance(100);
      change("MODIFIED", pod("web", 11));
      await sim.advance(100);
      change("MODIFIED", pod("web", 13));
      await sim.advance(100);
      act("updateResourceVersion(20)", () => cache.updateResourceVersion(20));
      await sim.advance(5_000);
      t.expect(done, {
        en: "The cache starts at version 10 and reaches 11 at 100 ms, 13 at 200 ms, and 20 (through updateResourceVersion) at 300 ms. Each waitUntilFresh call should resolve as soon as its version is reached",
        zh: "缓存从版本 10 开始，100 ms 时到达 11，200 ms 时到达 13，300 ms 时通过 updateResourceVersion 到达 20。每次 waitUntilFresh 都应在所等的版本到达时立即完成",
      }).toEqual(["0 at 0 ms", "10 at 0 ms", "12 at 200 ms", "15 at 300 ms"]);
    },
  );

  lab.test(
    "cache.fresh-all",
    {
      en: "An event or a relist wakes every request waiting for that version",
      zh: "事件或新的 list 会唤醒所有在等这个版本的请求",
    },
    async (t) => {
      const { sim, cache, replace, change } = cacheOf(t);
      replace([], 9);
      const done: number[] = [];
      for (const version of [30, 10, 10]) {
        cache.waitUntilFresh(version).then(
          () => done.push(version),
          () => {},
        );
      }
      change("ADDED", pod("web", 10));
      await sim.advance(0);
      t.expect([...done], {
        en: "Three requests are waiting for versions 30, 10 and 10. Event 10 should wake both requests for 10",
        zh: "三个请求分别在等版本 30、10、10。事件 10 应唤醒等待 10 的两个请求",
      }).toEqual([10, 10]);
      replace([], 30);
      await sim.advance(0);
      t.expect(done, {
        en: "Three requests wait for versions 30, 10 and 10, and event 10 wakes two of them. replace([], 30) should wake the third",
        zh: "三个请求分别在等版本 30、10、10，事件 10 唤醒了其中两个。replace([], 30) 应唤醒剩下的那个",
      }).toEqual([10, 10, 30]);
    },
  );

  lab.test(
    "cache.too-large",
    {
      en: 'waitUntilFresh rejects after 3 s with "Too large resource version"',
      zh: "waitUntilFresh 在 3 秒后报告版本太大",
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
      expectEach(
        t,
        done,
        {
          en: "The cache never gets past version 11, so waitUntilFresh(50) should reject after 3000 ms with the cause ResourceVersionTooLarge",
          zh: "缓存最终只到达版本 11，所以 waitUntilFresh(50) 应在 3000 ms 后失败，cause 为 ResourceVersionTooLarge",
        },
        [
          { en: "The time of the rejection", zh: "失败的时间" },
          { en: "The error", zh: "错误" },
          { en: "Whether it has that cause", zh: "是否带有该 cause" },
        ],
      ).toEqual([3_000, "504 Timeout: Too large resource version: 50, current: 11", true]);
    },
  );
}
