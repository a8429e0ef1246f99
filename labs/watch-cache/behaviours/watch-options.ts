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
      en: "The version, sendInitialEvents and allowWatchBookmarks decide how a watch begins",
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
      for (const [options, expected] of cases)
        t.expect((await bench.watch(options)).lines, {
          en: `The cache listed web@2, then web@3 was written. What a watch with ${JSON.stringify(options)} begins with`,
          zh: `缓存 list 到 web@2，之后写入了 web@3。带 ${JSON.stringify(options)} 的 watch 开头收到的内容`,
        }).toEqual(expected);
    },
  );

  lab.test(
    "watch.ahead",
    {
      en: "A watch from a version that the cache has not reached stays open, however long that takes",
      zh: "从缓存还没到达的版本开始的 watch，不论等多久都保持打开",
    },
    async (t) => {
      const bench = await Bench.start(t);
      const reader = await bench.watch({ resourceVersion: "3" });
      await bench.sim.advance(5_000);
      for (let i = 0; i < 2; i++) bench.storage.write("web");
      await bench.sim.advance(0);
      t.expect(reader.lines, {
        en: "The cache is at 2 when a watch from 3 is opened. 5 s later web@3 and web@4 are written. What the watch sends",
        zh: "缓存在版本 2 时，打开从 3 开始的 watch。5 s 后写入 web@3 和 web@4。watch 发送的内容",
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
        en: "timeoutSeconds is 600, and web is written after 599.5 s. What the watch has sent after 600.5 s",
        zh: "timeoutSeconds 是 600，599.5 s 时写入 web。600.5 s 时 watch 已发送的内容",
      }).toEqual(["MODIFIED web@3", "end"]);
    },
  );

  lab.test(
    "watch.scope",
    {
      en: "A watch sends only objects of its namespace that match its selectors",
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
      for (const [i, { lines }] of readers.entries())
        t.expect(lines, {
          en: `shop/web (3), shop/db (4) and shop2/web (5) are written; both web are red, and the config's fieldsOf puts them on n1. A watch of shop with ${JSON.stringify(cases[i])} is opened, and all three are written again. Its events`,
          zh: `写入 shop/web（3）、shop/db（4）、shop2/web（5）；两个 web 都是红色，配置里的 fieldsOf 给出它们在 n1 上。带 ${JSON.stringify(cases[i])} watch shop，然后三个再各写一次。它收到的事件`,
        }).toEqual(["ADDED web@3", "MODIFIED web@6"]);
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
        en: "A watch with sendInitialEvents and no version lists web@2 from the storage. Before that answer arrives, web@3 reaches the cache. The last object that the watch sends",
        zh: "带 sendInitialEvents、不带版本的 watch 从存储 list 到 web@2。这个响应到达之前，web@3 已进入缓存。watch 最后发送的对象",
      }).toBe("web@3");
    },
  );

  lab.test(
    "watch.list-fails",
    {
      en: "If the list for the newest state fails, the watch fails too",
      zh: "获取最新状态的 list 失败时，watch 也随之失败",
    },
    async (t) => {
      const bench = await Bench.start(t);
      bench.storage.getList = () => Promise.reject(newInternalError("etcd is down"));
      const { lines } = await bench.watch(streaming);
      t.expect(lines[0]?.replace("ERROR InternalError", "refused: InternalError (500)"), {
        en: "The storage answers lists with a 500, so the newest state is unknown. How a watch with sendInitialEvents and no version begins",
        zh: "存储对 list 返回 500，因此无法得知最新状态。带 sendInitialEvents、不带版本的 watch 怎样开始",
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
        en: "A watch with sendInitialEvents and bookmarks. web is written at 0 s (3) and at 61 s (4). What it has sent after 122 s",
        zh: "带 sendInitialEvents、允许 bookmark 的 watch。0 s 时写入 web（3），61 s 时再写（4）。122 s 时它已发送的内容",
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
          en: "The config's newFunc creates a Pod. The event that follows the initial ones",
          zh: "配置里的 newFunc 创建的是 Pod。初始事件之后的那个事件",
        },
      ).toBe("BOOKMARK of kind Pod");
    },
  );

  lab.test(
    "watch.chan-size",
    {
      en: "chanSize events may wait for a client, and 10 by default",
      zh: "最多有 chanSize 个事件等待客户端读取，默认 10 个",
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
          en: `The config is ${JSON.stringify(config)}. web is written ${room + 1} times, beginning with version 3, and the client starts to read 200 ms later. The last two things it reads`,
          zh: `配置是 ${JSON.stringify(config)}。从版本 3 起写入 web ${room + 1} 次，客户端 200 ms 之后才开始读。它最后读到的两项`,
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
        en: "Five clients never read, and chanSize is 1. web is written twice at 0 ms and twice after 100 ms, when the budget is used up. The last event that a sixth client has read by 102 ms",
        zh: "五个客户端从不读取，chanSize 是 1。0 ms 时写入 web 两次；100 ms 后预算已用完，再写两次。第六个客户端在 102 ms 时读到的最后一个事件",
      }).toBe("MODIFIED web@6");
      for (const reader of slow) void reader.read();
      await bench.sim.advance(0);
      t.expect(slow.filter(({ lines }) => lines.at(-1) === "end").length, {
        en: "How many of the five slow watchers were closed",
        zh: "五个慢的 watcher 中有几个被关闭",
      }).toBe(5);
    },
  );

  lab.test(
    "watch.room-in-time",
    {
      en: "A watcher that makes room while the cacher waits gets each event once",
      zh: "在 cacher 等待期间腾出空位的 watcher，每个事件只收到一次",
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
      for (const [i, { lines }] of readers.entries())
        t.expect(lines, {
          en: `chanSize is 2, and web is written three times at 0 ms and once at 20 ms. Client 1 reads after 220 ms, clients 2 and 3 after 10 ms. Each must get every event once, or the first ones and then the end. What client ${i + 1} reads`,
          zh: `chanSize 是 2，在 0 ms 时写入 web 三次，20 ms 时再写一次。客户端 1 在 220 ms 后才读，客户端 2、3 在 10 ms 后开始读。每个客户端要么不重不漏地收到全部事件，要么收到前几个之后结束。客户端 ${i + 1} 读到的内容`,
        }).toEqual(lines.at(-1) === "end" ? [...all.slice(0, lines.length - 1), "end"] : all);
    },
  );
}
