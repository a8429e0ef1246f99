import type { Pod, WatchEvent } from "@reconcile/api";
import { cacheEvent, pod, prefix, show, told } from "./pods";
import type { Builder, Context } from "./student";

interface Options {
  readonly initial?: readonly WatchEvent<Pod>[];
  readonly resourceVersion?: number;
  readonly chanSize?: number;
  readonly key?: string;
  readonly selected?: (object: Pod) => boolean;
}

/** A watcher as a process, and its reader. */
function watcherOf(t: Context, options: Options = {}) {
  const sim = t.sim();
  let forgotten = 0;
  const host = sim.spawn(
    "watcher",
    () => ({
      start() {},
      watcher: new t.student.cache_watcher.CacheWatcher<Pod>({
        initial: [],
        resourceVersion: 10,
        chanSize: 3,
        key: prefix,
        selected: () => true,
        forget: () => {
          forgotten++;
        },
        ...options,
      }),
    }),
    {
      observe: ({ watcher }) => ({
        waiting: ((watcher as unknown as { input?: unknown[] }).input ?? []).length,
      }),
    },
  );
  const { watcher } = host.component!;
  return {
    sim,
    watcher,
    forgotten: () => forgotten,
    /** Adds events of the pod web; what each add answered. */
    add: (...versions: number[]): boolean[] =>
      versions.map((version) => {
        sim.note(`add MODIFIED web@${version}`);
        const added = watcher.add(
          cacheEvent("MODIFIED", pod("web", version), { before: pod("web", version - 1) }),
        );
        host.observe();
        return added;
      }),
    /** Reads what is there now: events, then "end" or "waiting". */
    async read(most = 20): Promise<string[]> {
      const lines: string[] = [];
      while (lines.length < most) {
        let line = "waiting";
        void watcher.next().then(
          (event) => {
            line = event === undefined ? "end" : told(event);
          },
          (error: unknown) => sim.reportUnhandled(error),
        );
        await sim.advance(0);
        lines.push(line);
        host.observe();
        if (line === "end" || line === "waiting") break;
      }
      return lines;
    },
  };
}

const red = (version: number, labels: Record<string, string> = { color: "red" }): Pod =>
  pod("web", version, { labels });
const selected = ({ metadata }: Pod): boolean => metadata?.labels?.color === "red";

export function watcherTests(lab: Builder): void {
  lab.test(
    "watcher.selector",
    {
      en: "For a watcher with a selector, a change can add or delete an object",
      zh: "对带选择器的 watcher 来说，修改对象可能等于新增或删除",
    },
    (t) => {
      const { toWatchEvent } = t.student.cache_watcher;
      const [blue, red5] = [red(4, { color: "blue" }), red(5)];
      const line = (event: Parameters<typeof toWatchEvent<Pod>>[0], key = prefix) => {
        const result = toWatchEvent(event, { key, selected });
        return result === undefined
          ? "nothing"
          : `${told(result)}${result.type !== "ERROR" && selected(result.object) ? " (red)" : ""}`;
      };
      t.expect(
        [
          line(cacheEvent("ADDED", red5)),
          line(cacheEvent("ADDED", blue)),
          line(cacheEvent("MODIFIED", red(6), { before: red5 })),
          line(cacheEvent("MODIFIED", red5, { before: blue })),
          line(cacheEvent("MODIFIED", red(7, { color: "blue" }), { before: red5 })),
          line(cacheEvent("MODIFIED", red(7, { color: "blue" }), { before: blue })),
          line(cacheEvent("DELETED", red(8), { before: red5 })),
          line(cacheEvent("DELETED", red(8, { color: "blue" }), { before: blue })),
        ],
        {
          en: "toWatchEvent for a watcher of color=red: red ADDED; blue ADDED; red to red; blue to red; red to blue, which needs the last red object with the version of the event; blue to blue; red DELETED; blue DELETED",
          zh: "选择 color=red 时的 toWatchEvent：红 ADDED、蓝 ADDED、红变红、蓝变红、红变蓝（watcher 应得到最后那个红的对象，带上这次事件的版本）、蓝变蓝、红 DELETED、蓝 DELETED",
        },
      ).toEqual([
        "ADDED web@5 (red)",
        "nothing",
        "MODIFIED web@6 (red)",
        "ADDED web@5 (red)",
        "DELETED web@7 (red)",
        "nothing",
        "DELETED web@8 (red)",
        "nothing",
      ]);
      t.expect(show(red5), {
        en: "The object before the change. It must not be modified, because the window and other watchers still use it",
        zh: "变化之前的那个对象：别的 watcher 和窗口还在用，不能修改",
      }).toBe("web@5");
      t.expect(line(cacheEvent("ADDED", red5), "/registry/pods/other/"), {
        en: "toWatchEvent for a watcher of the namespace other",
        zh: "命名空间 other 的 watcher：toWatchEvent 的结果",
      }).toBe("nothing");
      t.expect(line(cacheEvent("DELETED", red(8, { color: "blue" }), { before: red5 })), {
        en: "A red pod is deleted, and the object in the event is blue. toWatchEvent must use the object from before",
        zh: "删除一个红色的 Pod，而事件里的对象是蓝色的。toWatchEvent 应当使用变化之前的对象",
      }).toBe("DELETED web@8 (red)");
      t.expect(line(cacheEvent("DELETED", red(8), { before: red5 }), "/registry/pods/other/"), {
        en: "toWatchEvent of a deletion in default, for a watcher of the namespace other",
        zh: "default 里的删除事件，对命名空间 other 的 watcher：toWatchEvent 的结果",
      }).toBe("nothing");
    },
  );

  lab.test(
    "watcher.order",
    {
      en: "Initial events come first, then new ones, and none of them twice",
      zh: "先发送初始事件，再发送新事件，两者不重叠",
    },
    async (t) => {
      const { add, read, watcher } = watcherOf(t, {
        initial: [
          { type: "ADDED", object: pod("web", 7) },
          { type: "ADDED", object: pod("db", 9) },
        ],
      });
      add(9, 10, 11);
      for (const version of [9, 10, 11]) watcher.addBookmark(pod("", version), version);
      t.expect(await read(), {
        en: "Initial events web@7 and db@9 at version 10; then events 9, 10 and 11, and bookmarks with versions 9, 10 and 11. What the client reads",
        zh: "初始事件 web@7 和 db@9，涵盖了版本 10 以前的一切；之后是事件 9、10、11，以及 9、10、11 的 bookmark。客户端读到的内容",
      }).toEqual(["ADDED web@7", "ADDED db@9", "MODIFIED web@11", "BOOKMARK @11", "waiting"]);
    },
  );

  lab.test(
    "watcher.bounded",
    { en: "Only a limited number of events can wait for a client", zh: "等待读取的事件数量有上限" },
    async (t) => {
      const { read, watcher } = watcherOf(t, {
        selected,
        initial: Array.from({ length: 5 }, (_, i) => ({
          type: "ADDED" as const,
          object: pod(`p${i}`, i + 1),
        })),
      });
      const put = (version: number, labels = { color: "red" }) =>
        watcher.add(
          cacheEvent("MODIFIED", red(version, labels), { before: red(version - 1, labels) }),
        );
      t.expect(
        [
          put(11),
          put(12, { color: "blue" }),
          put(13),
          put(14),
          put(15),
          watcher.addBookmark(pod("", 15), 15),
          put(16, { color: "blue" }),
        ],
        {
          en: "chanSize 3, five initial events, and nobody reads. Then red 11, blue 12 (not selected), red 13, red 14, red 15, a bookmark, blue 16. What each add returns. Initial events and events that are not selected must not count",
          zh: "chanSize 3，五个初始事件，没有人读。红 11、蓝 12（未选中）、红 13、红 14、红 15、一个 bookmark、蓝 16：add 的返回值（初始事件和未选中的不占位置）",
        },
      ).toEqual([true, true, true, true, false, false, true]);
      await read(7);
      t.expect([put(15), await read()], {
        en: "After seven reads: what add returns for red 15, and everything that can be read",
        zh: "读过七次之后：再次 add 红 15，以及还能读到的全部",
      }).toEqual([true, ["MODIFIED web@14", "MODIFIED web@15", "waiting"]]);
    },
  );

  lab.test(
    "watcher.bookmarks",
    {
      en: "A bookmark is queued like an event, unless it is too old",
      zh: "bookmark 和事件一样排队，过旧的除外",
    },
    async (t) => {
      const { sim, add, watcher } = watcherOf(t, { chanSize: 1 });
      const got: string[] = [];
      void watcher.next().then((event) => got.push(event === undefined ? "end" : told(event)));
      t.expect(watcher.addBookmark(pod("", 9), 9), {
        en: "The watch began at 10. addBookmark skips version 9, which is not a lack of room. What it returns",
        zh: "watch 从 10 开始。addBookmark 跳过版本 9，但这不是因为没有空位。它的返回值",
      }).toBe(true);
      t.expect(watcher.addBookmark(pod("", 12), 12), {
        en: "What addBookmark returns for version 12",
        zh: "addBookmark 对版本 12 的返回值",
      }).toBe(true);
      await sim.advance(0);
      t.expect(got, {
        en: "next() was waiting when the bookmarks 9 and 12 were added. What it resolves to",
        zh: "next() 等待期间加入了 9 和 12 两个 bookmark。它的结果",
      }).toEqual(["BOOKMARK @12"]);
      watcher.addBookmark(pod("", 13), 13);
      t.expect(add(14)[0], {
        en: "chanSize is 1, and a bookmark is waiting. What add returns",
        zh: "chanSize 是 1，已有一个 bookmark 在等待。add 的返回值",
      }).toBe(false);
    },
  );

  lab.test(
    "watcher.close",
    {
      en: "After the server has closed a watch, waiting events can still be read",
      zh: "服务端结束 watch 时，等待中的事件仍可读完",
    },
    async (t) => {
      const { add, read, watcher, forgotten } = watcherOf(t);
      add(11, 12);
      watcher.close();
      watcher.close();
      t.expect([add(13), await read(), forgotten()], {
        en: "add 11 and 12, close() twice, add 13. What the last add returns, what the client reads, and how often forget was called",
        zh: "add 11、12，close() 两次，add 13：最后一次 add 的返回值、读到的内容、forget 被调用的次数",
      }).toEqual([[true], ["MODIFIED web@11", "MODIFIED web@12", "end"], 1]);
      const waiting = watcherOf(t);
      const ends: string[] = [];
      void waiting.watcher
        .next()
        .then((event) => ends.push(event === undefined ? "end" : told(event)));
      await waiting.sim.advance(10);
      waiting.watcher.close();
      await waiting.sim.advance(10);
      t.expect(ends, {
        en: "close() while next() is waiting: what next() resolves to",
        zh: "next() 等待时 close()：它的结果",
      }).toEqual(["end"]);
    },
  );

  lab.test(
    "watcher.stop",
    {
      en: "When the client calls stop(), the watch is over at once",
      zh: "客户端调用 stop() 之后，立即结束",
    },
    async (t) => {
      const { add, read, watcher, forgotten } = watcherOf(t, {
        initial: [{ type: "ADDED", object: pod("db", 9) }],
      });
      add(11, 12);
      watcher.stop();
      t.expect([await read(), forgotten()], {
        en: "One initial event, add 11 and 12, stop(). What the client reads, and how often forget was called",
        zh: "一个初始事件，add 11、12，stop()：读到的内容，以及 forget 被调用的次数",
      }).toEqual([["end"], 1]);
    },
  );

  lab.test(
    "watcher.over",
    {
      en: "A closed watch accepts nothing more, and stop() still discards what is waiting",
      zh: "已关闭的 watch 不再接收任何内容；stop() 仍会丢弃等待中的事件",
    },
    async (t) => {
      const closed = watcherOf(t, {
        chanSize: 2,
        initial: [{ type: "ADDED", object: pod("db", 9) }],
      });
      closed.add(11);
      closed.watcher.close();
      t.expect(
        { returned: closed.watcher.addBookmark(pod("", 12), 12), read: await closed.read() },
        {
          en: "One initial event, add 11, close(), then addBookmark. What addBookmark returns, and what the client reads",
          zh: "一个初始事件，add 11，close()，然后 addBookmark。addBookmark 的返回值，以及客户端读到的内容",
        },
      ).toEqual({ returned: true, read: ["ADDED db@9", "MODIFIED web@11", "end"] });
      const { add, read, watcher, forgotten } = watcherOf(t, { chanSize: 1 });
      add(11);
      watcher.close();
      t.expect(add(12)[0], {
        en: "What add returns if the watch is full and closed",
        zh: "watch 已满并且已关闭时，add 的返回值",
      }).toBe(true);
      watcher.stop();
      t.expect(
        { read: await read(), forgotten: forgotten() },
        {
          en: "add 11, close(), stop(). What the client reads, and how often forget was called",
          zh: "add 11、close()、stop()。客户端读到的内容，以及 forget 被调用的次数",
        },
      ).toEqual({ read: ["end"], forgotten: 1 });
    },
  );

  lab.test(
    "watcher.stop-wakes",
    { en: "stop() wakes a reader that is waiting", zh: "stop() 会唤醒正在等待的读取方" },
    async (t) => {
      const { sim, watcher } = watcherOf(t);
      let result = "still waiting";
      void watcher.next().then((event) => (result = event === undefined ? "end" : told(event)));
      await sim.advance(0);
      watcher.stop();
      await sim.advance(0);
      t.expect(result, {
        en: "stop() while next() is waiting: what next() resolves to",
        zh: "next() 等待时 stop()：它的结果",
      }).toBe("end");
    },
  );

  lab.test(
    "watcher.room",
    {
      en: "waitForRoom waits for the client to read, but not forever",
      zh: "waitForRoom 等待客户端取走事件，但有时限",
    },
    async (t) => {
      const { sim, add, watcher } = watcherOf(t, { chanSize: 1 });
      const done: string[] = [];
      const wait = (name: string, ms: number) =>
        void watcher.waitForRoom(sim.clock, ms).then(() => done.push(`${name} at ${sim.now}`));
      add(11);
      wait("nobody reads, 50 ms", 50);
      await sim.advance(100);
      wait("read at 120", 50);
      await sim.advance(20);
      void watcher.next();
      await sim.advance(80);
      add(12);
      wait("closed at 210", 50);
      await sim.advance(10);
      watcher.close();
      await sim.advance(100);
      t.expect(done, {
        en: "waitForRoom(50) at 0, 100 and 200 ms. The client reads an event at 120 ms, and the watch is closed at 210 ms. When each call resolves",
        zh: "在 0、100、200 ms 各 waitForRoom(50)；客户端在 120 取走一个，watch 在 210 关闭。各在何时返回",
      }).toEqual(["nobody reads, 50 ms at 50", "read at 120 at 120", "closed at 210 at 210"]);
    },
  );

  lab.test(
    "watcher.room-again",
    {
      en: "The timer of an earlier waitForRoom does not disturb the next one",
      zh: "上一次 waitForRoom 的定时器不影响下一次",
    },
    async (t) => {
      const { sim, add, watcher } = watcherOf(t, { chanSize: 1 });
      add(11);
      void watcher.waitForRoom(sim.clock, 50);
      void watcher.next();
      await sim.advance(10);
      add(12);
      let resolvedAt: number | undefined;
      void watcher.waitForRoom(sim.clock, 100).then(() => (resolvedAt = sim.now));
      await sim.advance(60);
      watcher.stop();
      await sim.advance(100);
      t.expect(resolvedAt, {
        en: "waitForRoom(50) at 0 ms ends early because the client reads. waitForRoom(100) begins at 10 ms, and the client stops the watch at 70 ms. When the second call resolves",
        zh: "0 ms 时的 waitForRoom(50) 因客户端读取而提前结束。10 ms 时 waitForRoom(100)，客户端在 70 ms 时 stop()。第二次调用何时返回",
      }).toBe(70);
    },
  );

  lab.test(
    "watcher.bookmark-time",
    {
      en: "A bookmark is due every minute, and 2 s before the end of the watch",
      zh: "每分钟一个 bookmark，结束前 2 s 再来一个",
    },
    (t) => {
      const { nextBookmarkTime } = t.student.bookmarks;
      const cases = [
        [5_000, undefined],
        [5_000, 300_000],
        [250_000, 300_000],
        [298_000, 300_000],
        [0, 1_500],
      ] as const;
      t.expect(
        cases.map(([now, deadline]) => nextBookmarkTime(now, deadline)),
        {
          en: "nextBookmarkTime, in ms, for: 5 s, without an end; 5 s, end at 300 s; 250 s, end at 300 s; 298 s, end at 300 s; 0 s, end at 1.5 s",
          zh: "nextBookmarkTime(5 s, 不结束)、(5 s, 300 s 结束)、(250 s, 300 s 结束)、(298 s, 300 s 结束)、(0 s, 1.5 s 结束)，单位 ms",
        },
      ).toEqual([65_000, 65_000, 298_000, undefined, undefined]);
    },
  );
}
