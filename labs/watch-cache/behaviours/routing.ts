import type { ListOptions } from "@reconcile/api";
import { Bench } from "./bench";
import { fieldsOf, keyOf, pod, prefix, show } from "./pods";
import type { Builder, Context } from "./student";

const shop = `${prefix}shop/`;

/** Lists the namespace shop, and checks who answers. The storage must get the request unchanged. */
async function expectRoute(
  t: Context,
  bench: Bench,
  options: ListOptions,
  expected: "the storage" | "the cache" | "TooManyRequests (429)",
): Promise<void> {
  const before = bench.storage.requests.length;
  const answer = await bench.list({ ...options }, shop);
  const request = bench.storage.requests[before];
  const route = !answer.startsWith("[") ? answer : request ? "the storage" : "the cache";
  const given = JSON.stringify(options);
  t.expect(route, {
    en: `A list with ${given} was routed incorrectly`,
    zh: `带 ${given} 的 list 在缓存与存储之间选错了处理方`,
  }).toBe(expected);
  if (request) {
    t.expect(request.args, {
      en: `A list with ${given} should reach the storage with its prefix and options unchanged`,
      zh: `带 ${given} 的 list 交给存储时，前缀和选项应保持不变`,
    }).toEqual([shop, options]);
  }
}

/** Stage 4: which requests reach the storage, and what the cache selects. */
export function routingTests(lab: Builder): void {
  lab.test(
    "list.routes",
    {
      en: "Each list is either served from the cache or passed to the storage unchanged",
      zh: "每个 list 要么由缓存响应，要么原样交给存储",
    },
    async (t) => {
      const bench = await Bench.start(t);
      const delegated: ListOptions[] = [
        { resourceVersion: "", labelSelector: "color=red" },
        { resourceVersion: "2", resourceVersionMatch: "Exact" },
        { resourceVersion: "2", continue: "token" },
        { resourceVersion: "0", continue: "token", limit: 5 },
        { resourceVersion: "2", resourceVersionMatch: "NotOlderThan", limit: 5 },
      ];
      for (const options of delegated) await expectRoute(t, bench, options, "the storage");
      const cached: ListOptions[] = [
        { resourceVersion: "2" },
        { resourceVersion: "2", resourceVersionMatch: "NotOlderThan" },
        { resourceVersion: "0", limit: 5 },
      ];
      for (const options of cached) await expectRoute(t, bench, options, "the cache");
    },
  );

  lab.test(
    "list.not-ready",
    {
      en: "Until the first list finishes, only requests that can go to the storage succeed",
      zh: "第一次 list 完成之前，只有能交给存储的请求会成功",
    },
    async (t) => {
      const bench = await Bench.start(t, {
        prepare(storage) {
          storage.nextListWaitsFor = new Promise(() => {});
        },
      });
      const any = { resourceVersion: "0" };
      await expectRoute(t, bench, {}, "the storage");
      await expectRoute(t, bench, { ...any, limit: 1 }, "the storage");
      for (const rest of [
        {},
        { limit: 5, labelSelector: "color=red" },
        { limit: 5, fieldSelector: "metadata.name=web" },
      ])
        await expectRoute(t, bench, { ...any, ...rest }, "TooManyRequests (429)");
      await bench.answer(bench.cacher.get(keyOf("web"), { resourceVersion: "2" }), show);
      t.expect(bench.storage.requests.at(-1)?.args, {
        en: 'The cache is not ready, so a get with version "2" should reach the storage with its key and options unchanged',
        zh: '缓存尚未就绪，版本为 "2" 的 get 应连同 key 和选项原样交给存储',
      }).toEqual([keyOf("web"), { resourceVersion: "2" }]);
      t.expect(
        await bench.answer(
          bench.cacher.getList(prefix, any).then(
            () => "a list",
            (error: { status?: { details?: { retryAfterSeconds?: number } } }) =>
              String(error.status?.details?.retryAfterSeconds),
          ),
          String,
        ),
        {
          en: 'The cache is not ready, so a list with version "0" should get a 429 whose retryAfterSeconds is 1',
          zh: '缓存尚未就绪，所以版本为 "0" 的 list 应得到 429，且 retryAfterSeconds 为 1',
        },
      ).toBe("1");
      t.expect(await bench.answer(bench.cacher.create(keyOf("db"), pod("db")), show), {
        en: "A create should succeed even though the cache is not ready",
        zh: "即使缓存尚未就绪，create 也应成功",
      }).toBe("db@3");
    },
  );

  lab.test(
    "list.selects",
    {
      en: "A list from the cache filters by namespace, labels and fields",
      zh: "缓存响应的 list 按命名空间、标签和字段筛选",
    },
    async (t) => {
      const bench = await Bench.start(t, { config: { fieldsOf } });
      bench.storage.write("web", { namespace: "shop", labels: { color: "red" } });
      bench.storage.write("db", { namespace: "shop2", annotations: { node: "n1" } });
      await bench.sim.advance(0);
      const cases = [
        [shop, {}, "web@3"],
        [prefix, { labelSelector: "color=red" }, "web@3"],
        [prefix, { fieldSelector: "spec.nodeName=n1" }, "db@4"],
      ] as const;
      for (const [below, selector, expected] of cases) {
        t.expect(await bench.list({ resourceVersion: "0", ...selector }, below), {
          en: `The cache has default/web@2, shop/web@3 (labeled red) and shop2/db@4 (on the node n1, according to fieldsOf). Listing ${below} with ${JSON.stringify(selector)} returned the wrong pods`,
          zh: `缓存里有 default/web@2、shop/web@3（标签为红色）和 shop2/db@4（fieldsOf 给出它在节点 n1 上）。用 ${JSON.stringify(selector)} 列出 ${below} 时，返回的 Pod 不对`,
        }).toBe(`[${expected}] as of 4`);
      }
      const missing = bench.cacher.get(keyOf("db"), { resourceVersion: "0" });
      t.expect(await bench.answer(missing, show), {
        en: "Only the namespace shop2 has a pod named db, so a get of default/db should be NotFound",
        zh: "只有命名空间 shop2 里有名为 db 的 Pod，所以 get default/db 应返回 NotFound",
      }).toBe("NotFound (404)");
    },
  );

  lab.test(
    "list.progress",
    {
      en: "A bookmark from the storage advances only the version",
      zh: "存储发来的 bookmark 只推进版本",
    },
    async (t) => {
      const bench = await Bench.start(t);
      bench.storage.bookmark(9);
      t.expect(await bench.list({ resourceVersion: "9" }), {
        en: 'The storage sent a BOOKMARK with version 9. A list with version "9" should return web@2 as of that version',
        zh: '存储发来了版本 9 的 BOOKMARK。版本为 "9" 的 list 应返回 web@2，list 的版本为 9',
      }).toBe("[web@2] as of 9");
      const get = bench.cacher.get(keyOf("web"), { resourceVersion: "10" });
      await bench.sim.advance(10);
      bench.storage.write("web");
      t.expect(await bench.answer(get, show), {
        en: 'A get of web with version "10" should wait for that version and return it',
        zh: '版本为 "10" 的 get 应等到 web@10 写入后返回它',
      }).toBe("web@10");
    },
  );
}
