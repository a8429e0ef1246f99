import type { Random } from "@reconcile/api";
import { Scripted } from "./scripted";
import type { Builder } from "./student";
import { andThen, watching } from "./watching";

export function reflectorTests(lab: Builder): void {
  lab.test(
    "reflector.list-watch",
    {
      en: "The Reflector lists, then watches from the list's version",
      zh: "先 list，再从 list 的版本开始 watch",
    },
    async (t) => {
      const { scene, heard } = await watching(t);
      t.expect(heard.take(), {
        en: "The server has web@101 and db@102. The calls to the store",
        zh: "服务端有 web@101 和 db@102。Reflector 交给存储的内容",
      }).toEqual(["replace [db@102, web@101] at 102"]);
      t.expect(scene.requests, {
        en: 'The requests. Any cache may answer the first list, so its resourceVersion is "0"',
        zh: '请求。首次 list 可以由任何缓存响应：resourceVersion 为 "0"',
      }).toEqual(['list from "0"', 'watch from "102"']);
      t.expect(scene.subject.lastSyncResourceVersion(), {
        en: "lastSyncResourceVersion()",
        zh: "lastSyncResourceVersion()",
      }).toBe("102");
    },
  );

  lab.test(
    "reflector.options",
    {
      en: "A watch asks for bookmarks, and for a timeout between five and ten minutes",
      zh: "watch 时要求 bookmark，并要求五到十分钟内结束",
    },
    async (t) => {
      const first = await watching(t);
      const [, watch] = first.scene.asked;
      t.expect(watch?.allowWatchBookmarks ?? false, {
        en: "allowWatchBookmarks of the watch",
        zh: "watch 的 allowWatchBookmarks",
      }).toBe(true);
      t.expect(watch?.timeoutSeconds ?? 0, {
        en: "timeoutSeconds of the watch: at least 300",
        zh: "watch 的 timeoutSeconds：至少 300",
      }).toBeGreaterThanOrEqual(300);
      t.expect(watch?.timeoutSeconds ?? 0, {
        en: "timeoutSeconds of the watch: at most 600",
        zh: "watch 的 timeoutSeconds：至多 600",
      }).toBeLessThanOrEqual(600);
      for (let i = 0; i < 4; i++)
        await andThen(first, "close the watch after an event", () => {
          first.storage.update("web");
          first.scene.server.disconnect();
        });
      const times = first.scene.asked.flatMap(({ timeoutSeconds }) =>
        timeoutSeconds === undefined ? [] : [timeoutSeconds],
      );
      t.expect(new Set(times).size > 1, {
        en: "Whether the timeouts of five watches differ. They must be random, so that clients that started together do not all reconnect together",
        zh: "五次 watch 的超时是否各不相同。必须是随机的：同时启动的客户端不应同时重连",
      }).toBe(true);
    },
  );

  lab.test(
    "reflector.events",
    { en: "Events from the watch are passed to the store", zh: "watch 带来的事件交给存储" },
    async (t) => {
      const it = await watching(t);
      const { heard } = await andThen(it, "create api, update web, delete db", () => {
        it.storage.create("api");
        it.storage.update("web");
        it.storage.delete("db");
      });
      t.expect(heard, {
        en: "api was created, web updated and db deleted. The calls to the store",
        zh: "创建 api，更新 web，删除 db",
      }).toEqual(["add api@103", "update web@104", "delete db@105"]);
      t.expect(it.scene.subject.lastSyncResourceVersion(), {
        en: "lastSyncResourceVersion() after these events",
        zh: "这些事件之后的 lastSyncResourceVersion()",
      }).toBe("105");
    },
  );

  lab.test(
    "reflector.rewatch",
    {
      en: "When a watch ends, the next one continues from the last version",
      zh: "watch 结束后，从最后的版本重新 watch",
    },
    async (t) => {
      const it = await watching(t);
      const { requests, heard } = await andThen(
        it,
        "update web; the server closes the watch; update web again",
        () => {
          it.storage.update("web");
          it.scene.sim.at(it.scene.sim.now + 10, () => it.scene.server.disconnect());
          it.scene.sim.at(it.scene.sim.now + 10, () => it.storage.update("web"));
        },
      );
      t.expect(requests, {
        en: "The server closed the watch, as it does from time to time. It had sent web@103 by then, so the Reflector must neither list nor wait. The requests",
        zh: "服务端过一阵就会关闭 watch。此前已发来 web@103：无需 list，也无需等待。各个请求",
      }).toEqual(['watch from "103"']);
      t.expect(heard, {
        en: "web@104 was written after the first watch had ended. The calls to the store",
        zh: "存储得到的内容；web@104 是第一个 watch 结束之后写入的",
      }).toEqual(["update web@103", "update web@104"]);
    },
  );

  lab.test(
    "reflector.bookmark",
    { en: "A bookmark updates the version, and nothing else", zh: "bookmark 推进版本，但不是变化" },
    async (t) => {
      const it = await watching(t);
      const { requests, heard } = await andThen(
        it,
        "other things are written; a bookmark; the watch is closed",
        () => {
          for (let i = 0; i < 40; i++) it.storage.elsewhere();
          it.scene.server.bookmark();
          it.scene.server.disconnect();
        },
      );
      t.expect(heard, {
        en: "40 other objects were written, and a bookmark arrived. The calls to the store",
        zh: "写入了 40 个别的对象，随后收到一个 bookmark。存储得到的内容",
      }).toEqual([]);
      t.expect(requests, {
        en: "Then the watch ended. The next one must begin at the bookmark's version. The requests",
        zh: "之后 watch 结束。下一个从 bookmark 处开始。各个请求",
      }).toEqual(['watch from "142"']);
    },
  );

  lab.test(
    "reflector.quiet",
    {
      en: "A watch without events is reopened from the same version, with the same options",
      zh: "没有任何事件的 watch 结束后，用同样的版本和选项重新 watch",
    },
    async (t) => {
      const maximal: Random = {
        next: () => 0.9999,
        int: (_, max) => max,
        pick: (items) => items[0]!,
      };
      for (const random of [undefined, maximal]) {
        const it = new Scripted(t, [{ delay: 10, version: "7" }, { lasts: 5_000 }], random);
        await it.sim.advance(0);
        t.expect(it.reflector.lastSyncResourceVersion(), {
          en: "lastSyncResourceVersion() before the first list has arrived",
          zh: "首次 list 返回之前的 lastSyncResourceVersion()",
        }).toBe("");
        await it.sim.advance(6_000);
        t.expect(it.store.take(), {
          en: "The list is empty, at version 7. The calls to the store",
          zh: "list 是空的，版本为 7。存储得到的内容",
        }).toEqual(["replace [] at 7"]);
        t.expect(it.requests, {
          en: "The list arrives at 10 ms, and the watch ends after 5 s without any event. The requests",
          zh: "list 在 10 ms 时返回，watch 持续 5 s 后结束，其间没有任何事件。各个请求",
        }).toEqual(['0 ms: list from "0"', '10 ms: watch from "7"', '5010 ms: watch from "7"']);
        for (const { allowWatchBookmarks, timeoutSeconds = 0 } of it.watchOptions)
          t.expect(
            { allowWatchBookmarks, inRange: timeoutSeconds >= 300 && timeoutSeconds <= 600 },
            {
              en: `Every watch must ask for bookmarks and a timeout of 300 to 600 s. One asked for ${timeoutSeconds} s`,
              zh: `每个 watch 都要请求 bookmark，超时在 300 到 600 s 之间。其中一个请求的是 ${timeoutSeconds} s`,
            },
          ).toEqual({ allowWatchBookmarks: true, inRange: true });
      }
    },
  );
}
