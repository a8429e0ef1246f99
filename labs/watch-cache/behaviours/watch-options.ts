import { newInternalError, type ListOptions } from "@reconcile/api";
import { Bench } from "./bench";
import { fieldsOf, initialEventsEnd, prefix } from "./pods";
import type { Builder } from "./student";

const streaming = { sendInitialEvents: true, resourceVersionMatch: "NotOlderThan" } as const;
const endAt = (version: number) => `BOOKMARK @${version} (${initialEventsEnd})`;

/** Stage 5: how the options of a watch combine, and several slow watchers at once. */
export function watchOptionTests(lab: Builder): void {
  lab.test(
    "watch.starts",
    {
      en: "The version, sendInitialEvents and allowWatchBookmarks determine a watch's first events",
      zh: "版本、sendInitialEvents 和 allowWatchBookmarks 共同决定 watch 怎样开始",
    },
    async (t) => {
      const bench = await Bench.start(t);
      bench.storage.write("web");
      await bench.sim.advance(0);
      const cases: [ListOptions, string[]][] = [
        [{ resourceVersion: "2", sendInitialEvents: false }, ["MODIFIED web@3"]],
        [{ sendInitialEvents: false, allowWatchBookmarks: true }, []],
        [{ resourceVersion: "0", allowWatchBookmarks: true }, ["ADDED web@3"]],
        [{ ...streaming, resourceVersion: "3" }, ["ADDED web@3"]],
        [
          { ...streaming, resourceVersion: "1", allowWatchBookmarks: true },
          ["ADDED web@3", endAt(3)],
        ],
      ];
      for (const [options, expected] of cases) {
        t.expect((await bench.watch(options)).lines, {
          en: `The cache listed web@2, and then web@3 was written. A watch with ${JSON.stringify(options)} started with the wrong events`,
          zh: `缓存 list 到 web@2，之后写入了 web@3。选项为 ${JSON.stringify(options)} 的 watch，开头的事件不对`,
        }).toEqual(expected);
      }
    },
  );

  lab.test(
    "watch.ahead",
    {
      en: "A watch from a future version stays open until the cache catches up",
      zh: "起始版本超前于缓存的 watch 会一直保持打开",
    },
    async (t) => {
      const bench = await Bench.start(t);
      const reader = await bench.watch({ resourceVersion: "3" });
      await bench.sim.advance(5_000);
      for (let i = 0; i < 2; i++) bench.storage.write("web");
      await bench.sim.advance(0);
      t.expect(reader.lines, {
        en: "A watch from 3 is opened while the cache is at 2. After 5 s, web@3 and web@4 are written. The watch should send only web@4",
        zh: "缓存在版本 2 时，打开了从 3 开始的 watch。5 秒后写入 web@3 和 web@4，watch 只应发送 web@4",
      }).toEqual(["MODIFIED web@4"]);
    },
  );

  lab.test(
    "watch.timeout",
    {
      en: "timeoutSeconds counts from the start of the watch, and events do not extend it",
      zh: "timeoutSeconds 从 watch 开始时算起，不因事件而延长",
    },
    async (t) => {
      const bench = await Bench.start(t);
      await bench.sim.advance(10_000);
      const reader = await bench.watch({ resourceVersion: "2", timeoutSeconds: 600 });
      await bench.sim.advance(599_500);
      bench.storage.write("web");
      await bench.sim.advance(1_000);
      t.expect(reader.lines, {
        en: "timeoutSeconds is 600, and web is written at 599.5 s. The watch should send that event and still end at 600 s",
        zh: "timeoutSeconds 为 600，599.5 秒时写入了 web。watch 应发送这个事件，并照常在 600 秒时结束",
      }).toEqual(["MODIFIED web@3", "end"]);
    },
  );

  lab.test(
    "watch.scope",
    {
      en: "A watch sends only objects in its namespace that match its selectors",
      zh: "watch 只发送本命名空间里符合选择器的对象",
    },
    async (t) => {
      const bench = await Bench.start(t, { config: { fieldsOf } });
      const writeAll = async () => {
        bench.storage.write("web", {
          namespace: "shop",
          labels: { color: "red" },
          annotations: { node: "n1" },
        });
        bench.storage.write("db", { namespace: "shop" });
        bench.storage.write("web", {
          namespace: "shop2",
          labels: { color: "red" },
          annotations: { node: "n1" },
        });
        await bench.sim.advance(0);
      };
      await writeAll();
      const cases: ListOptions[] = [
        { resourceVersion: "0", fieldSelector: "spec.nodeName=n1" },
        { resourceVersion: "2", labelSelector: "color=red" },
        { ...streaming, labelSelector: "color=red" },
      ];
      const readers = [];
      for (const options of cases)
        readers.push(await bench.watch(options, { below: `${prefix}shop/` }));
      await writeAll();
      for (const [i, { lines }] of readers.entries()) {
        t.expect(lines, {
          en: `The pods shop/web and shop2/web are labeled red and run on the node n1, unlike shop/db. A watch on shop with ${JSON.stringify(cases[i])} should report only shop/web`,
          zh: `shop/web 和 shop2/web 的标签都是红色且位于 n1，shop/db 则不是。用 ${JSON.stringify(cases[i])} watch 命名空间 shop 时，只应收到 shop/web 的事件`,
        }).toEqual(["ADDED web@3", "MODIFIED web@6"]);
      }
    },
  );

  lab.test(
    "watch.list-overtaken",
    {
      en: "No change is lost while a watch waits for its list from the storage",
      zh: "watch 等待存储的 list 期间发生的变化不会丢失",
    },
    async (t) => {
      const bench = await Bench.start(t);
      bench.storage.nextListWaitsFor = bench.sim.clock.sleep(100);
      const reader = await bench.watch(streaming);
      bench.storage.write("web");
      await bench.sim.advance(200);
      t.expect(reader.lines.at(-1)?.split(" ")[1], {
        en: "A watch with sendInitialEvents and no version lists web@2 from the storage. web@3 reaches the cache before that list returns, and should be the last object sent",
        zh: "带 sendInitialEvents、不带版本的 watch 从存储 list 到 web@2。list 返回之前，web@3 已进入缓存，所以最后发送的对象应是 web@3",
      }).toBe("web@3");
    },
  );

  lab.test(
    "watch.list-fails",
    {
      en: "A watch that needs the latest state fails if its list from the storage fails",
      zh: "获取最新状态的 list 失败时，watch 也随之失败",
    },
    async (t) => {
      const bench = await Bench.start(t);
      bench.storage.getList = () => Promise.reject(newInternalError("etcd is down"));
      const { lines } = await bench.watch(streaming);
      t.expect(lines[0]?.replace("ERROR InternalError", "refused: InternalError (500)"), {
        en: "A watch with sendInitialEvents and no version needs a list from the storage. That list fails with a 500, so the watch should fail too",
        zh: "带 sendInitialEvents、不带版本的 watch 需要先向存储 list。list 返回 500，所以 watch 也应失败",
      }).toBe("refused: InternalError (500)");
    },
  );

  lab.test(
    "watch.bookmarks-continue",
    {
      en: "Without timeoutSeconds, a watch stays open and gets a bookmark every minute",
      zh: "没有 timeoutSeconds 的 watch 一直保持，每分钟收到一个 bookmark",
    },
    async (t) => {
      const bench = await Bench.start(t);
      const reader = await bench.watch({
        ...streaming,
        resourceVersion: "2",
        allowWatchBookmarks: true,
      });
      for (let minute = 0; minute < 2; minute++) {
        bench.storage.write("web");
        await bench.sim.advance(61_000);
      }
      t.expect(reader.lines, {
        en: "A watch has sendInitialEvents and allows bookmarks. web is written at 0 s and 61 s. By 122 s, it should have sent both changes and a bookmark each minute",
        zh: "watch 带有 sendInitialEvents 且允许 bookmark，web 在 0 秒和 61 秒各写入一次。到 122 秒时，应已发送这两次变化和每分钟一个的 bookmark",
      }).toEqual([
        "ADDED web@2",
        endAt(2),
        "MODIFIED web@3",
        "BOOKMARK @3",
        "MODIFIED web@4",
        "BOOKMARK @4",
      ]);
    },
  );

  lab.test(
    "watch.bookmark-kind",
    {
      en: "A bookmark is an empty object from newFunc with a version",
      zh: "bookmark 是 newFunc 创建的空对象，再加上版本",
    },
    async (t) => {
      const bench = await Bench.start(t, {
        config: { newFunc: () => ({ kind: "Pod", apiVersion: "v1" }) },
      });
      const secondEvent = async () => {
        const watch = await bench.cacher.watch(prefix, {
          ...streaming,
          resourceVersion: "2",
          allowWatchBookmarks: true,
        });
        await watch.next();
        return watch.next();
      };
      t.expect(
        await bench.answer(
          secondEvent(),
          (event) => `${event?.type} of kind ${event?.object.kind}`,
        ),
        {
          en: "The config's newFunc creates a Pod, so the bookmark after the initial events should have the kind Pod",
          zh: "配置里的 newFunc 创建的是 Pod，所以初始事件之后的 bookmark，kind 应是 Pod",
        },
      ).toBe("BOOKMARK of kind Pod");
    },
  );

  lab.test(
    "watch.chan-size",
    {
      en: "A watcher buffers up to chanSize events, 10 by default",
      zh: "每个 watcher 最多缓冲 chanSize 个事件，默认 10 个",
    },
    async (t) => {
      for (const [config, room] of [
        [{}, 10],
        [{ chanSize: 2 }, 2],
      ] as const) {
        const bench = await Bench.start(t, { config });
        const reader = await bench.watch({ resourceVersion: "2" }, { idle: true });
        for (let i = 0; i <= room; i++) bench.storage.write("web");
        await bench.sim.advance(200);
        void reader.read();
        await bench.sim.advance(0);
        t.expect(reader.lines.slice(-2), {
          en: `With the config ${JSON.stringify(config)}, web is written ${room + 1} times before the client reads. The last write does not fit in the buffer, so the watch should end instead. Last two items read`,
          zh: `配置为 ${JSON.stringify(config)}。客户端开始读取之前，web 写入了 ${room + 1} 次。最后一次写入放不进缓冲区，所以 watch 应就此结束。客户端最后读到的两项`,
        }).toEqual([`MODIFIED web@${room + 2}`, "end"]);
      }
    },
  );

  lab.test(
    "watch.budget",
    { en: "All slow watchers share one time budget", zh: "所有慢的 watcher 共用一份时间预算" },
    async (t) => {
      const bench = await Bench.start(t, { config: { chanSize: 1 } });
      // Three watchers run out of room at version 4, and two more at version 5.
      const slow = [];
      for (const resourceVersion of ["2", "2", "2", "3", "3"])
        slow.push(await bench.watch({ resourceVersion }, { idle: true }));
      const quick = await bench.watch({ resourceVersion: "2" });
      for (let i = 0; i < 2; i++) {
        bench.storage.write("web");
        await bench.sim.advance(0);
      }
      await bench.sim.advance(100);
      for (let i = 0; i < 2; i++) {
        bench.storage.write("web");
        await bench.sim.advance(1);
      }
      t.expect(quick.lines.at(-1), {
        en: "Five clients never read, and chanSize is 1. web is written twice at 0 ms and twice at 100 ms, when the budget is used up. A sixth client, which reads promptly, should have all four events by 102 ms. Last event it read",
        zh: "五个客户端从不读取，chanSize 为 1。web 在 0 ms 写入两次，在预算耗尽的 100 ms 又写入两次。第六个客户端应在 102 ms 前收到全部四个事件。它读到的最后一个事件",
      }).toBe("MODIFIED web@6");
      for (const reader of slow) void reader.read();
      await bench.sim.advance(0);
      t.expect(slow.filter(({ lines }) => lines.at(-1) === "end").length, {
        en: "Five clients never read, chanSize is 1, and web is written four times. All five watchers should be closed",
        zh: "五个客户端从不读取，chanSize 为 1，web 被写入四次。这五个 watcher 都应被关闭",
      }).toBe(5);
    },
  );

  lab.test(
    "watch.room-in-time",
    {
      en: "A watcher that frees buffer space while the cacher waits gets each event once",
      zh: "在 Cacher 等待期间腾出空位的 watcher，每个事件只收到一次",
    },
    async (t) => {
      const bench = await Bench.start(t, { config: { chanSize: 2 } });
      const readers = [];
      for (let i = 0; i < 3; i++)
        readers.push(await bench.watch({ resourceVersion: "2" }, { idle: true }));
      for (let i = 0; i < 3; i++) bench.storage.write("web");
      // The first one never reads. The others begin while the cacher may be waiting for it.
      await bench.sim.advance(10);
      for (const reader of readers.slice(1)) void reader.read();
      await bench.sim.advance(10);
      bench.storage.write("web");
      await bench.sim.advance(200);
      void readers[0]!.read();
      await bench.sim.advance(0);
      const all = [3, 4, 5, 6].map((version) => `MODIFIED web@${version}`);
      for (const [i, { lines }] of readers.entries()) {
        t.expect(lines, {
          en: `chanSize is 2, and web is written three times at 0 ms and once at 20 ms. Client 1 starts reading at 220 ms, and clients 2 and 3 at 10 ms. Client ${i + 1}'s watch may end early, but should have no gaps or duplicates`,
          zh: `chanSize 为 2，web 在 0 ms 写入三次，20 ms 再写一次。客户端 1 在 220 ms 才开始读，客户端 2、3 在 10 ms 开始读。客户端 ${i + 1} 的 watch 可以提前结束，但事件不应重复或遗漏`,
        }).toEqual(lines.at(-1) === "end" ? [...all.slice(0, lines.length - 1), "end"] : all);
      }
    },
  );
}
