import type { Storage, Pod } from "@reconcile/api";
import { optimisticLockErrorMsg, newConflict } from "@reconcile/api";
import { keyOf, pods, show } from "./pods";
import { Scene, type MakeCacher, type SceneOptions } from "./scene";
import type { Builder, Context } from "./student";

export function studentCacher(t: Context): MakeCacher {
  return (storage, config) => new t.student.cacher.Cacher<Pod>(storage, config);
}

export function sceneOf(
  t: Context,
  names: readonly string[] = [],
  options: SceneOptions = {},
): Promise<Scene> {
  return Scene.ready(t.sim(), studentCacher(t), names, options);
}

export function listTests(lab: Builder): void {
  lab.test(
    "list.any",
    {
      en: 'A list with version "0" is served from memory',
      zh: '版本为 "0" 的 list 直接从内存返回',
    },
    async (t) => {
      const scene = await sceneOf(t, ["web", "db"]);
      t.expect(await scene.list({ resourceVersion: "0" }), {
        en: 'A list with version "0" should return the existing pods, web@2 and db@3',
        zh: '版本为 "0" 的 list 应返回已有的 web@2 和 db@3',
      }).toBe("[db@3, web@2] as of 3");
      await scene.put("api");
      await scene.sim.advance(50);
      await scene.remove("web");
      await scene.sim.advance(50);
      t.expect(await scene.list({ resourceVersion: "0" }), {
        en: 'A list with version "0" should reflect the creation of api and the deletion of web',
        zh: '创建 api、删除 web 之后，版本为 "0" 的 list 应反映这些变化',
      }).toBe("[api@4, db@3] as of 5");
      scene.cut(10_000);
      const started = scene.sim.now;
      const answers = [
        await scene.list({ resourceVersion: "0" }),
        await scene.list({ resourceVersion: "0", fieldSelector: "metadata.name=db" }),
        await scene.list({ resourceVersion: "0" }, "other"),
        await scene.call(
          'get db of "0"',
          (cacher) => cacher.get(keyOf("db"), { resourceVersion: "0" }),
          show,
        ),
        await scene.call(
          'get web of "0"',
          (cacher) => cacher.get(keyOf("web"), { resourceVersion: "0" }),
          show,
        ),
      ];
      t.expect(
        { responses: answers, immediate: scene.sim.now - started <= 300 },
        {
          en: 'etcd is unreachable, so requests with version "0" should be served immediately from the cache. The requests are, in order: list everything, list by the name db, list the namespace other, get db, and get web',
          zh: 'etcd 无法访问，版本为 "0" 的请求应立即由缓存响应。五个请求依次是：list 全部、按名称 db list、list 命名空间 other、get db、get web',
        },
      ).toEqual({
        responses: [
          "[api@4, db@3] as of 5",
          "[db@3] as of 5",
          "[] as of 5",
          "db@3",
          "NotFound (404)",
        ],
        immediate: true,
      });
    },
  );

  lab.test(
    "list.newest",
    {
      en: "A read without a version returns the latest state, even if the cache is stale",
      zh: "不带版本的读请求返回最新状态，即使缓存已落后",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web"]);
      scene.gate.shut();
      const version = await scene.put("web");
      t.expect(
        {
          list: await scene.list({}),
          get: await scene.call("get web", (cacher) => cacher.get(keyOf("web")), show),
        },
        {
          en: "web was updated, but the cache has not seen it yet. A list and a get without a version should both return the update",
          zh: "web 已更新，但缓存还没收到。不带版本的 list 和 get 都应返回更新后的对象",
        },
      ).toEqual({ list: `[web@${version}] as of ${version}`, get: `web@${version}` });
      t.expect(await scene.list({ resourceVersion: "0" }), {
        en: 'web was updated, but the cache has not seen it yet. A list with version "0" should come from the cache, even though it is stale',
        zh: 'web 已被更新，但缓存还没有看到。版本为 "0" 的 list 应由缓存响应，即使缓存已经过时',
      }).toBe("[web@2] as of 2");
      scene.gate.open();
    },
  );

  lab.test(
    "list.not-older",
    {
      en: "A read with a version waits up to 3 s for the cache to reach it",
      zh: "带版本的读请求最多等待缓存 3 秒",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web"]);
      scene.gate.shut();
      await scene.put("db");
      scene.sim.at(scene.sim.now + 1_000, () => scene.gate.open());
      const started = scene.sim.now;
      t.expect(
        {
          list: await scene.list({ resourceVersion: "3" }),
          onTime: scene.sim.now - started >= 900 && scene.sim.now - started < 1_200,
        },
        {
          en: 'db@3 reaches the cache 1 s after it is written. A list with version "3" should wait for it, then return immediately',
          zh: 'db@3 写入 1 秒后才到达缓存。版本为 "3" 的 list 应等到那时，然后立即返回',
        },
      ).toEqual({ list: "[db@3, web@2] as of 3", onTime: true });
      t.expect(
        {
          default: await scene.list({ resourceVersion: "2" }),
          NotOlderThan: await scene.list({
            resourceVersion: "2",
            resourceVersionMatch: "NotOlderThan",
          }),
        },
        {
          en: 'A list with version "2" should return the cache\'s newer state, both by default and with NotOlderThan',
          zh: '无论是否指定 NotOlderThan，版本为 "2" 的 list 都应返回缓存里更新的状态',
        },
      ).toEqual({ default: "[db@3, web@2] as of 3", NotOlderThan: "[db@3, web@2] as of 3" });
      t.expect(
        {
          list: await scene.list({ resourceVersion: "9" }),
          get: await scene.call(
            'get web of "9"',
            (cacher) => cacher.get(keyOf("web"), { resourceVersion: "9" }),
            show,
          ),
        },
        {
          en: 'The cache never reaches version 9, so a list and a get with version "9" should time out',
          zh: '缓存始终到不了版本 9，所以版本为 "9" 的 list 和 get 都应超时',
        },
      ).toEqual({ list: "Timeout (504)", get: "Timeout (504)" });
    },
  );

  lab.test(
    "list.exact",
    {
      en: "Lists at an exact version and paginated lists are served by etcd",
      zh: "指定精确版本的 list 和分页的 list 由 etcd 响应",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web", "db", "api"]);
      await scene.remove("web");
      await scene.sim.advance(100);
      t.expect(await scene.list({ resourceVersion: "3", resourceVersionMatch: "Exact" }), {
        en: 'A list with Exact and version "3" should return the state at that version, before api was created and web was deleted',
        zh: '指定 Exact 且版本为 "3" 的 list 应返回该版本的状态，那时还没有创建 api，也没有删除 web',
      }).toBe("[db@3, web@2] as of 3");
      t.expect(
        {
          "version 4": await scene.list({ resourceVersion: "4", limit: 1 }),
          "version 0": await scene.list({ resourceVersion: "0", limit: 1 }),
        },
        {
          en: 'With limit 1, a list with version "4" should go to etcd and return one item. With version "0" it should come from the cache, which ignores the limit',
          zh: 'limit 为 1 时，版本为 "4" 的 list 应交给 etcd，只返回一项；版本为 "0" 的应由缓存响应，忽略 limit',
        },
      ).toEqual({ "version 4": "[api@4] as of 5", "version 0": "[api@4, db@3] as of 5" });
      const pages = await scene.call(
        "two pages",
        async (cacher) => {
          const first = await cacher.getList("/registry/pods/", { limit: 1 });
          return [
            first,
            await cacher.getList("/registry/pods/", {
              limit: 1,
              continue: first.metadata?.continue ?? "",
            }),
          ];
        },
        (lists) => lists.map(({ items }) => items.map(show)),
      );
      t.expect(pages, {
        en: "A list with limit 1 and no version should return one pod per page",
        zh: "不带版本、limit 为 1 的 list，每页应返回一个 Pod",
      }).toEqual([["api@4"], ["db@3"]]);
    },
  );

  lab.test(
    "write.newest",
    {
      en: "Writes are checked against the storage, not the cache",
      zh: "是否接受写入由存储决定，而不是缓存",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web"]);
      scene.gate.shut();
      await scene.put("web", { labels: { tier: "front" } });
      const read = await scene.call(
        "update web",
        (cacher) =>
          cacher.guaranteedUpdate(keyOf("web"), (current) => ({
            ...current,
            metadata: {
              ...current.metadata,
              labels: { ...current.metadata?.labels, color: "red" },
            },
          })),
        ({ metadata }) => metadata?.labels,
      );
      t.expect(read, {
        en: "Another client added the label tier, which the cache has not seen yet. guaranteedUpdate adds color=red, and the pod should end up with both labels",
        zh: "另一个客户端加了标签 tier，缓存还没收到。guaranteedUpdate 再加上 color=red 之后，Pod 应同时带有两个标签",
      }).toEqual({ tier: "front", color: "red" });

      const stale = (version: string) =>
        scene.call(
          `update web, read at ${version}`,
          (cacher) =>
            cacher.guaranteedUpdate(keyOf("web"), (current) => {
              if (current.metadata?.resourceVersion !== version)
                throw newConflict(pods, "web", optimisticLockErrorMsg);
              return { ...current, metadata: { ...current.metadata, labels: {} } };
            }),
          show,
        );
      t.expect(
        { "based on version 2": await stale("2"), "based on version 4": await stale("4") },
        {
          en: "The cache has web@2, but web@4 is stored. Only an update based on the stored version should succeed",
          zh: "缓存里是 web@2，存储里是 web@4。只有基于存储中版本的更新才应成功",
        },
      ).toEqual({ "based on version 2": "Conflict (409)", "based on version 4": "web@5" });

      const remove = (resourceVersion: string) =>
        scene.call(
          `delete web, if it is at ${resourceVersion}`,
          (cacher) => cacher.delete(keyOf("web"), { preconditions: { resourceVersion } }),
          show,
        );
      t.expect(
        {
          "version 2": await remove("2"),
          "version 5": await remove("5"),
          "version 5 again": await remove("5"),
        },
        {
          en: "web is stored at version 5. A delete with a version precondition should succeed only for that version, and only once",
          zh: "存储中 web 的版本是 5。带版本前置条件的删除，只有版本为 5 时才应成功，且只能成功一次",
        },
      ).toEqual({
        "version 2": "Conflict (409)",
        "version 5": "web@6",
        "version 5 again": "NotFound (404)",
      });

      const recreated = await scene.put("web");
      const update = (resourceVersion: number) =>
        scene.call(
          `update web, if it is at ${resourceVersion}`,
          (cacher) =>
            cacher.guaranteedUpdate(
              keyOf("web"),
              (current) => ({
                ...current,
                metadata: { ...current.metadata, labels: { color: "blue" } },
              }),
              { preconditions: { resourceVersion: String(resourceVersion) } },
            ),
          show,
        );
      t.expect(
        {
          "older version": await update(recreated - 1),
          "current version": await update(recreated),
        },
        {
          en: "After web is recreated, guaranteedUpdate with a version precondition should succeed only for the current version",
          zh: "web 重新创建后，带版本前置条件的 guaranteedUpdate 只有使用当前版本才应成功",
        },
      ).toEqual({ "older version": "Conflict (409)", "current version": `web@${recreated + 1}` });
      scene.gate.open();
    },
  );

  lab.test(
    "write.race",
    { en: "Concurrent writes do not lose updates", zh: "并发写入不会丢失更新" },
    async (t) => {
      const scene = await sceneOf(t, ["counter"]);
      const add = (cacher: Storage<Pod>) =>
        cacher.guaranteedUpdate(keyOf("counter"), (current) => ({
          ...current,
          metadata: {
            ...current.metadata,
            annotations: { n: String(Number(current.metadata?.annotations?.n ?? 0) + 1) },
          },
        }));
      const total = await scene.call(
        "eight increments at once",
        (cacher) => Promise.all(Array.from({ length: 8 }, () => add(cacher))),
        (all) => Math.max(...all.map(({ metadata }) => Number(metadata?.annotations?.n))),
      );
      t.expect(total, {
        en: "Eight concurrent guaranteedUpdate calls each add 1 to the annotation n, so it should reach 8",
        zh: "八个 guaranteedUpdate 并发执行，各给注解 n 加一，n 最终应达到 8",
      }).toBe(8);
    },
  );
}
