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
    en: `Who answers a list with ${given}`,
    zh: `带 ${given} 的 list 由谁响应`,
  }).toBe(expected);
  if (request)
    t.expect(request.args, {
      en: `The prefix and the options that the storage got for a list with ${given}`,
      zh: `对带 ${given} 的 list，存储收到的前缀和选项`,
    }).toEqual([shop, options]);
}

/** Stage 4: which requests reach the storage, and what the cache selects. */
export function routingTests(lab: Builder): void {
  lab.test(
    "list.routes",
    {
      en: "Each list goes either to the cache or, unchanged, to the storage",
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
      en: "Until the first list has finished, only cheap or delegated requests are answered",
      zh: "第一次 list 完成之前，只响应开销小的和本来就交给存储的请求",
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
        en: 'The key and the options that the storage got for a get with version "2"',
        zh: '对版本 "2" 的 get，存储收到的 key 和选项',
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
        { en: "retryAfterSeconds of the 429", zh: "429 里的 retryAfterSeconds" },
      ).toBe("1");
      t.expect(await bench.answer(bench.cacher.create(keyOf("db"), pod("db")), show), {
        en: "A create, which does not need the cache",
        zh: "不需要缓存的 create",
      }).toBe("db@3");
    },
  );

  lab.test(
    "list.selects",
    {
      en: "A list from the cache selects by namespace, labels and fields",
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
      for (const [below, selector, expected] of cases)
        t.expect(await bench.list({ resourceVersion: "0", ...selector }, below), {
          en: `The cache has default/web@2, the red shop/web@3, and shop2/db@4, for which the config's fieldsOf gives the node n1. A list of ${below} with ${JSON.stringify(selector)}`,
          zh: `缓存里有 default/web@2、红色的 shop/web@3，以及 shop2/db@4（配置里的 fieldsOf 给出它的节点是 n1）。带 ${JSON.stringify(selector)} 列出 ${below}`,
        }).toBe(`[${expected}] as of 4`);
      const missing = bench.cacher.get(keyOf("db"), { resourceVersion: "0" });
      t.expect(await bench.answer(missing, show), {
        en: 'A get of default/db with version "0". Only shop2 has a pod of that name',
        zh: '以版本 "0" get default/db。只有 shop2 里有这个名称的 Pod',
      }).toBe("NotFound (404)");
    },
  );

  lab.test(
    "list.progress",
    {
      en: "A bookmark from the storage advances the version, and nothing else",
      zh: "存储发来的 bookmark 只推进版本",
    },
    async (t) => {
      const bench = await Bench.start(t);
      bench.storage.bookmark(9);
      t.expect(await bench.list({ resourceVersion: "9" }), {
        en: 'The cache has web@2, and its watch of the storage brings a BOOKMARK with version 9. A list with version "9"',
        zh: '缓存里有 web@2，对存储的 watch 收到了版本 9 的 BOOKMARK。版本 "9" 的 list',
      }).toBe("[web@2] as of 9");
      const get = bench.cacher.get(keyOf("web"), { resourceVersion: "10" });
      await bench.sim.advance(10);
      bench.storage.write("web");
      t.expect(await bench.answer(get, show), {
        en: 'A get of web with version "10" waits until web@10 is written. Its result',
        zh: '版本 "10" 的 get web 一直等到 web@10 写入。它的结果',
      }).toBe("web@10");
    },
  );
}
