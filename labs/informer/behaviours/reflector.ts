import { highestRandom } from "@/labs/world/testing/fakes";
import { pod } from "./frozen-pod";
import { Scripted } from "./scripted";
import type { Builder } from "./student";
import { andThen, watching } from "./watching";

export function listWatchTests(lab: Builder): void {
  lab.test(
    "reflector.list-watch",
    {
      en: "The Reflector lists, then watches from the list's version",
      zh: "先 list，再从 list 的版本开始 watch",
    },
    async (t) => {
      const { scene, heard } = await watching(t);
      t.expect(scene.requests, {
        en: 'The Reflector should list with resourceVersion "0", then watch from the list\'s version',
        zh: 'Reflector 应以 resourceVersion "0" 发起 list，再从 list 的版本开始 watch',
      }).toEqual(['list from "0"', 'watch from "102"']);
      t.expect(heard.take(), {
        en: "The server has web@101 and db@102. The Reflector should pass them to store.replace, with the list's version",
        zh: "服务端有 web@101 和 db@102。Reflector 应把它们连同 list 的版本交给 store.replace",
      }).toEqual(["replace [db@102, web@101] at 102"]);
      t.expect(scene.subject.lastSyncResourceVersion(), {
        en: "lastSyncResourceVersion() should return the list's version",
        zh: "lastSyncResourceVersion() 应返回 list 的版本",
      }).toBe("102");

      const empty = new Scripted(t, [{ delay: 10, version: "7" }]);
      await empty.sim.advance(0);
      t.expect(empty.reflector.lastSyncResourceVersion(), {
        en: 'lastSyncResourceVersion() should return "" before the first list arrives',
        zh: '首次 list 返回之前，lastSyncResourceVersion() 应返回 ""',
      }).toBe("");
      await empty.sim.advance(10);
      t.expect(empty.store.take(), {
        en: "The list at version 7 was empty. Like any list, it should be passed to store.replace",
        zh: "版本 7 的 list 是空的。它和其他 list 一样，也应传给 store.replace",
      }).toEqual(["replace [] at 7"]);
    },
  );
}

export function eventTests(lab: Builder): void {
  lab.test(
    "reflector.events",
    { en: "Events from the watch are passed to the store", zh: "watch 收到的事件会交给本地缓存" },
    async (t) => {
      const it = await watching(t);
      const { heard } = await andThen(it, "create api, update web, delete db", () => {
        it.storage.create("api");
        it.storage.update("web");
        it.storage.delete("db");
      });
      t.expect(heard, {
        en: "api was created, web was updated and db was deleted. Each event should be passed to the matching store method",
        zh: "创建 api、更新 web、删除 db 之后，每个事件都应交给本地缓存的对应方法",
      }).toEqual(["add api@103", "update web@104", "delete db@105"]);
      t.expect(it.scene.subject.lastSyncResourceVersion(), {
        en: "lastSyncResourceVersion() should return the version of the last event",
        zh: "lastSyncResourceVersion() 应返回最后一个事件的版本",
      }).toBe("105");

      const bookmark = { type: "BOOKMARK", object: pod("", 140) } as const;
      const quiet = new Scripted(t, [{ version: "102" }, { events: [bookmark] }]);
      await quiet.sim.advance(10);
      const calls = quiet.store.take();
      t.expect(calls.slice(0, 1), {
        en: "The list was empty. Like any list, it should replace the store's contents. First call to the store",
        zh: "list 的结果为空，它同样应替换 store 的全部内容。对 store 的第一次调用",
      }).toEqual(["replace [] at 102"]);
      t.expect(calls, {
        en: "An empty list was followed by a bookmark, which changes no object. Calls to the store",
        zh: "一个空的 list 之后来了一个 bookmark，它不改变任何对象。对 store 的调用",
      }).toEqual(["replace [] at 102"]);
      t.expect(quiet.reflector.lastSyncResourceVersion(), {
        en: "A bookmark says that nothing was missed up to version 140, so lastSyncResourceVersion() should return that version",
        zh: "bookmark 表示到版本 140 为止没有遗漏，所以 lastSyncResourceVersion() 应返回这个版本",
      }).toBe("140");

      for (const type of ["ADDED", "MODIFIED", "DELETED"] as const) {
        const events = [
          { type: "BOOKMARK", object: pod("", 99) },
          { type, object: pod("web", 100) },
        ] as const;
        const one = new Scripted(t, [{ version: "98" }, { events }]);
        await one.sim.advance(10);
        t.expect(one.reflector.lastSyncResourceVersion(), {
          en: `A bookmark at version 99 was followed by ${type} web@100. lastSyncResourceVersion() should return the version of that last event`,
          zh: `版本 99 的 bookmark 之后来了 ${type} web@100。lastSyncResourceVersion() 应返回最后这个事件的版本`,
        }).toBe("100");
      }
    },
  );
}

export function resumeTests(lab: Builder): void {
  lab.test(
    "reflector.rewatch",
    {
      en: "When a watch ends, the next one continues from the last version",
      zh: "watch 结束后，从最后已知的版本重新 watch",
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
        en: "The server closed the watch normally after web@103. The Reflector should immediately watch from 103, without listing",
        zh: "服务端在 web@103 之后正常关闭了 watch。Reflector 应立即从 103 重新 watch，不应 list",
      }).toEqual(['watch from "103"']);
      t.expect(heard, {
        en: "The store should receive each update once, including web@104, which was written after the first watch ended",
        zh: "本地缓存应不重不漏地收到每次更新，包括第一个 watch 结束后写入的 web@104",
      }).toEqual(["update web@103", "update web@104"]);
    },
  );

  lab.test(
    "reflector.bookmark",
    { en: "A bookmark updates only the version", zh: "bookmark 只更新版本" },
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
        en: "A bookmark should not cause any call to the store",
        zh: "bookmark 不应引起对本地缓存的调用",
      }).toEqual([]);
      t.expect(requests, {
        en: "The next watch should start from the bookmark's version",
        zh: "下一个 watch 应从 bookmark 的版本开始",
      }).toEqual(['watch from "142"']);
    },
  );

  lab.test(
    "reflector.options",
    {
      en: "A watch requests bookmarks and a timeout of five to ten minutes",
      zh: "watch 请求 bookmark，超时在五到十分钟之间",
    },
    async (t) => {
      const first = await watching(t);
      const [, watch] = first.scene.asked;
      t.expect(watch?.allowWatchBookmarks ?? false, {
        en: "The watch should set allowWatchBookmarks",
        zh: "watch 应设置 allowWatchBookmarks",
      }).toBe(true);
      t.expect(watch?.timeoutSeconds ?? 0, {
        en: "The watch's timeoutSeconds should be at least 300",
        zh: "watch 的 timeoutSeconds 应不小于 300",
      }).toBeGreaterThanOrEqual(300);
      t.expect(watch?.timeoutSeconds ?? 0, {
        en: "The watch's timeoutSeconds should be at most 600",
        zh: "watch 的 timeoutSeconds 应不大于 600",
      }).toBeLessThanOrEqual(600);
      for (let i = 0; i < 4; i++) {
        await andThen(first, "close the watch after an event", () => {
          first.storage.update("web");
          first.scene.server.disconnect();
        });
      }
      const times = first.scene.asked.flatMap(({ timeoutSeconds }) =>
        timeoutSeconds === undefined ? [] : [timeoutSeconds],
      );
      t.expect(new Set(times).size > 1, {
        en: "Five watches all had the same timeout. It should be random, so that clients do not all reconnect at once",
        zh: "五次 watch 的超时完全相同。它应是随机的，以免客户端同时重连",
      }).toBe(true);
      const fraction = times.find((seconds) => !Number.isInteger(seconds));
      t.expect(fraction === undefined, {
        en: `timeoutSeconds should be a whole number, but a watch asked for ${fraction}. JavaScript has no integer arithmetic, so round it`,
        zh: `timeoutSeconds 应是整数，但有一个 watch 请求的是 ${fraction}。JavaScript 没有整数运算，需要自己取整`,
      }).toBe(true);
    },
  );

  lab.test(
    "reflector.quiet",
    {
      en: "A watch without events is reopened from the same version, with the same options",
      zh: "没有任何事件的 watch 结束后，用同样的版本和选项重新 watch",
    },
    async (t) => {
      for (const random of [undefined, highestRandom]) {
        const it = new Scripted(t, [{ delay: 10, version: "7" }, { lasts: 5_000 }], random);
        await it.sim.advance(0);
        t.expect(it.reflector.lastSyncResourceVersion(), {
          en: 'lastSyncResourceVersion() should return "" before the first list arrives',
          zh: '首次 list 返回之前，lastSyncResourceVersion() 应返回 ""',
        }).toBe("");
        await it.sim.advance(6_000);
        t.expect(it.store.take(), {
          en: "An empty list should still be passed to store.replace, with its version",
          zh: "空的 list 也应连同版本交给 store.replace",
        }).toEqual(["replace [] at 7"]);
        t.expect(it.requests, {
          en: "A watch ends after 5 s without any event. The Reflector should immediately reopen it from the same version",
          zh: "watch 持续 5 秒后结束，其间没有事件。Reflector 应立即从同一版本重新 watch",
        }).toEqual(['0 ms: list from "0"', '10 ms: watch from "7"', '5010 ms: watch from "7"']);
        for (const { allowWatchBookmarks, timeoutSeconds = 0 } of it.watchOptions) {
          t.expect(
            { allowWatchBookmarks, inRange: timeoutSeconds >= 300 && timeoutSeconds <= 600 },
            {
              en: `Every watch should request bookmarks and a timeout of 300 to 600 s. This one requested ${timeoutSeconds} s`,
              zh: `每个 watch 都要请求 bookmark，超时在 300 到 600 s 之间。其中一个请求的是 ${timeoutSeconds} s`,
            },
          ).toEqual({ allowWatchBookmarks: true, inRange: true });
        }
      }
    },
  );
}
