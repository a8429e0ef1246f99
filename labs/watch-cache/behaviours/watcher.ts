import type { Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { cacheEvent, pod, prefix, show, told } from "./pods";
import type { Builder } from "./student";
import { watcherOf } from "./watcher-scene";

const red = (version: number, labels: Record<string, string> = { color: "red" }): Pod =>
  pod("web", version, { labels });
const selected = ({ metadata }: Pod): boolean => metadata?.labels?.color === "red";

export function watcherTests(lab: Builder): void {
  lab.test(
    "watcher.selector",
    {
      en: "With a selector, an update can appear as ADDED or DELETED",
      zh: "带选择器时，一次修改可能表现为 ADDED 或 DELETED",
    },
    (t) => {
      const { toWatchEvent } = t.student.cache_watcher;
      const blue = red(4, { color: "blue" });
      const red5 = red(5);

      const line = (event: Parameters<typeof toWatchEvent<Pod>>[0], key = prefix) => {
        const result = toWatchEvent(frozen(event), { key, selected });
        return result === undefined
          ? "nothing"
          : `${told(result)}${result.type !== "ERROR" && selected(result.object) ? " (red)" : ""}`;
      };

      t.expect(
        {
          "red added": line(cacheEvent("ADDED", red5)),
          "blue added": line(cacheEvent("ADDED", blue)),
          "red to red": line(cacheEvent("MODIFIED", red(6), { before: red5 })),
          "blue to red": line(cacheEvent("MODIFIED", red5, { before: blue })),
          "red to blue": line(cacheEvent("MODIFIED", red(7, { color: "blue" }), { before: red5 })),
          "blue to blue": line(cacheEvent("MODIFIED", red(7, { color: "blue" }), { before: blue })),
          "red deleted": line(cacheEvent("DELETED", red(8), { before: red5 })),
          "blue deleted": line(cacheEvent("DELETED", red(8, { color: "blue" }), { before: blue })),
        },
        {
          en: "The watcher selects color=red. toWatchEvent should report a pod that becomes red as ADDED. A pod that stops being red should be DELETED, with its last red state and the event's version",
          zh: "watcher 的选择器是 color=red。Pod 变红时 toWatchEvent 应返回 ADDED；不再是红色时应返回 DELETED，对象取最后的红色状态，版本取这次事件的版本",
        },
      ).toEqual({
        "red added": "ADDED web@5 (red)",
        "blue added": "nothing",
        "red to red": "MODIFIED web@6 (red)",
        "blue to red": "ADDED web@5 (red)",
        "red to blue": "DELETED web@7 (red)",
        "blue to blue": "nothing",
        "red deleted": "DELETED web@8 (red)",
        "blue deleted": "nothing",
      });

      t.expect(show(red5), {
        en: "toWatchEvent should not modify prevObject, because the window and other watchers share it",
        zh: "toWatchEvent 不应修改 prevObject，因为窗口和其他 watcher 也在使用它",
      }).toBe("web@5");

      t.expect(line(cacheEvent("ADDED", red5), "/registry/pods/other/"), {
        en: "A watcher on a different namespace should get no event",
        zh: "watch 其他命名空间的 watcher 不应收到事件",
      }).toBe("nothing");
      t.expect(line(cacheEvent("DELETED", red(8, { color: "blue" }), { before: red5 })), {
        en: "A red pod is deleted, but the event's object is blue. toWatchEvent should use prevObject",
        zh: "删除的是红色的 Pod，但事件里的对象是蓝色的。toWatchEvent 应使用 prevObject",
      }).toBe("DELETED web@8 (red)");
      t.expect(line(cacheEvent("DELETED", red(8), { before: red5 }), "/registry/pods/other/"), {
        en: "A watcher on a different namespace should get no event for a deletion",
        zh: "watch 其他命名空间的 watcher 不应收到删除事件",
      }).toBe("nothing");
    },
  );

  lab.test(
    "watcher.order",
    {
      en: "Initial events come before new ones, with no duplicates",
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
      for (const version of [9, 10, 11]) watcher.addBookmark(frozen(pod("", version)), version);
      t.expect(await read(), {
        en: "The initial events cover everything up to version 10. Events and bookmarks with versions 9, 10 and 11 follow. The client should get only event 11, and no bookmark older than an event it has been sent",
        zh: "初始事件已涵盖到版本 10，之后又加入版本为 9、10、11 的事件和 bookmark。新事件中客户端只应收到 11，比已发送事件更旧的 bookmark 也应跳过",
      }).toEqual(["ADDED web@7", "ADDED db@9", "MODIFIED web@11", "BOOKMARK @11", "waiting"]);
    },
  );

  lab.test(
    "watcher.bounded",
    { en: "A watcher's buffer is bounded", zh: "watcher 的缓冲区有上限" },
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
          frozen(
            cacheEvent("MODIFIED", red(version, labels), { before: red(version - 1, labels) }),
          ),
        );
      t.expect(
        {
          "red 11": put(11),
          "blue 12": put(12, { color: "blue" }),
          "red 13": put(13),
          "red 14": put(14),
          "red 15": put(15),
          bookmark: watcher.addBookmark(frozen(pod("", 15)), 15),
          "blue 16": put(16, { color: "blue" }),
        },
        {
          en: "chanSize is 3, the watcher selects red pods, and the client does not read. add should return false only once three events for red pods are buffered. The five initial events and the events for blue pods take no space",
          zh: "chanSize 为 3，watcher 选择红色的 Pod，客户端不读取。缓冲了三个红色事件之后，add 才应返回 false；五个初始事件和蓝色事件都不占空间",
        },
      ).toEqual({
        "red 11": true,
        "blue 12": true,
        "red 13": true,
        "red 14": true,
        "red 15": false,
        bookmark: false,
        "blue 16": true,
      });
      await read(7);
      t.expect(
        { added: put(15), read: await read() },
        {
          en: "chanSize is 3. The watcher has five initial events and buffers 11, 13 and 14, so it refused event 15. After the client reads seven events, add should accept event 15",
          zh: "chanSize 为 3。watcher 有五个初始事件，又缓冲了 11、13 和 14，因此拒绝了事件 15。客户端读走七个事件后，add 应接受事件 15",
        },
      ).toEqual({ added: true, read: ["MODIFIED web@14", "MODIFIED web@15", "waiting"] });
    },
  );

  lab.test(
    "watcher.bookmarks",
    {
      en: "A bookmark is buffered like an event, unless it is too old",
      zh: "bookmark 和事件一样排队，过旧的除外",
    },
    async (t) => {
      const { sim, add, watcher } = watcherOf(t, { chanSize: 1 });
      const got: string[] = [];
      void watcher.next().then((event) => got.push(event === undefined ? "end" : told(event)));
      t.expect(watcher.addBookmark(pod("", 9), 9), {
        en: "The watch began at version 10. addBookmark should skip version 9 but return true, because the buffer is not full",
        zh: "watch 从版本 10 开始。addBookmark 应跳过版本 9，但返回 true，因为缓冲区没有满",
      }).toBe(true);
      t.expect(watcher.addBookmark(pod("", 12), 12), {
        en: "The watch began at version 10, and its buffer is empty. addBookmark should accept version 12 and return true",
        zh: "watch 从版本 10 开始，缓冲区是空的。addBookmark 应接受版本 12 并返回 true",
      }).toBe(true);
      await sim.advance(0);
      t.expect(got, {
        en: "Bookmarks 9 and 12 were added while next() was waiting. It should resolve to bookmark 12",
        zh: "next() 等待期间加入了版本 9 和 12 的 bookmark，它应返回版本 12 的那个",
      }).toEqual(["BOOKMARK @12"]);
      watcher.addBookmark(pod("", 13), 13);
      t.expect(add(14)[0], {
        en: "chanSize is 1, and a bookmark is buffered, so add should return false",
        zh: "chanSize 为 1，且已缓冲了一个 bookmark，所以 add 应返回 false",
      }).toBe(false);
    },
  );

  lab.test(
    "watcher.close",
    {
      en: "Buffered events can still be read after close()",
      zh: "close() 之后仍可读完已缓冲的事件",
    },
    async (t) => {
      const { add, read, watcher, forgotten } = watcherOf(t);
      add(11, 12);
      watcher.close();
      watcher.close();
      t.expect(
        { lastAdd: add(13), read: await read(), forgetCalls: forgotten() },
        {
          en: "The test added events 11 and 12, called close() twice, and added event 13. The client should read only 11 and 12, and forget should be called once",
          zh: "测试加入事件 11、12，调用两次 close()，再加入事件 13。客户端只应读到 11 和 12，forget 只应调用一次",
        },
      ).toEqual({
        lastAdd: [true],
        read: ["MODIFIED web@11", "MODIFIED web@12", "end"],
        forgetCalls: 1,
      });
      const waiting = watcherOf(t);
      const ends: string[] = [];
      void waiting.watcher
        .next()
        .then((event) => ends.push(event === undefined ? "end" : told(event)));
      await waiting.sim.advance(10);
      waiting.watcher.close();
      await waiting.sim.advance(10);
      t.expect(ends, {
        en: "close() should wake a pending next() and end the watch",
        zh: "close() 应唤醒正在等待的 next()，并结束 watch",
      }).toEqual(["end"]);
    },
  );

  lab.test(
    "watcher.stop",
    {
      en: "stop() ends the watch immediately",
      zh: "stop() 立即结束 watch",
    },
    async (t) => {
      const { add, read, watcher, forgotten } = watcherOf(t, {
        initial: [{ type: "ADDED", object: pod("db", 9) }],
      });
      add(11, 12);
      watcher.stop();
      t.expect(
        { read: await read(), forgetCalls: forgotten() },
        {
          en: "stop() should discard the initial and buffered events, and call forget once",
          zh: "stop() 应丢弃初始事件和已缓冲的事件，并调用一次 forget",
        },
      ).toEqual({ read: ["end"], forgetCalls: 1 });
    },
  );

  lab.test(
    "watcher.over",
    {
      en: "A closed watch accepts nothing new, and stop() still discards its buffer",
      zh: "已关闭的 watch 不再接收任何内容；stop() 仍会丢弃已缓冲的事件",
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
          en: "After close(), addBookmark should return true without buffering the bookmark",
          zh: "close() 之后，addBookmark 应返回 true，但不再缓冲 bookmark",
        },
      ).toEqual({ returned: true, read: ["ADDED db@9", "MODIFIED web@11", "end"] });
      const { add, read, watcher, forgotten } = watcherOf(t, { chanSize: 1 });
      add(11);
      watcher.close();
      t.expect(add(12)[0], {
        en: "After close(), add should return true even if the buffer is full",
        zh: "close() 之后，即使缓冲区已满，add 也应返回 true",
      }).toBe(true);
      watcher.stop();
      t.expect(
        { read: await read(), forgotten: forgotten() },
        {
          en: "stop() after close() should discard the buffered event, without calling forget again",
          zh: "close() 之后再 stop()，应丢弃已缓冲的事件，且不再调用 forget",
        },
      ).toEqual({ read: ["end"], forgotten: 1 });
    },
  );

  lab.test(
    "watcher.stop-wakes",
    { en: "stop() wakes a waiting reader", zh: "stop() 会唤醒正在等待的读取方" },
    async (t) => {
      const { sim, watcher } = watcherOf(t);
      let result = "still waiting";
      void watcher.next().then((event) => (result = event === undefined ? "end" : told(event)));
      await sim.advance(0);
      watcher.stop();
      await sim.advance(0);
      t.expect(result, {
        en: "stop() should wake a pending next() and end the watch",
        zh: "stop() 应唤醒正在等待的 next()，并结束 watch",
      }).toBe("end");
    },
  );

  lab.test(
    "watcher.room",
    {
      en: "waitForRoom waits for the client to read, up to a timeout",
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
        en: "waitForRoom(50) is called at 0, 100 and 200 ms. The first call should time out, the second should resolve when the client reads at 120 ms, and the third when the watch closes at 210 ms",
        zh: "在 0、100、200 ms 各调用一次 waitForRoom(50)。第一次应超时，第二次应在客户端读取时（120 ms）返回，第三次应在 watch 关闭时（210 ms）返回",
      }).toEqual(["nobody reads, 50 ms at 50", "read at 120 at 120", "closed at 210 at 210"]);
    },
  );

  lab.test(
    "watcher.room-again",
    {
      en: "An earlier waitForRoom's timer does not affect the next call",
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
        en: "waitForRoom(50) at 0 ms resolves early because the client reads. waitForRoom(100) at 10 ms should then resolve when the client stops the watch at 70 ms",
        zh: "0 ms 时的 waitForRoom(50) 因客户端读取而提前返回。10 ms 时调用的 waitForRoom(100) 应在客户端停止 watch 时（70 ms）返回",
      }).toBe(70);
    },
  );

  lab.test(
    "watcher.bookmark-time",
    {
      en: "A bookmark is due every minute, and 2 s before the watch ends",
      zh: "每分钟发送一个 bookmark，watch 结束前 2 s 再发送一个",
    },
    (t) => {
      const { nextBookmarkTime } = t.student.bookmarks;
      for (const [now, deadline, expected] of [
        [5_000, undefined, 65_000],
        [5_000, 300_000, 65_000],
        [250_000, 300_000, 298_000],
        [298_000, 300_000, undefined],
        [0, 1_500, undefined],
      ] as const) {
        t.expect(nextBookmarkTime(now, deadline), {
          en: `nextBookmarkTime(${now}, ${deadline}) should return the earlier of one minute from now and 2 s before the deadline, or undefined if that is not in the future`,
          zh: `nextBookmarkTime(${now}, ${deadline}) 应返回“一分钟后”与“截止前 2 秒”中较早的时间；该时间不晚于当前时间时返回 undefined`,
        }).toBe(expected);
      }
    },
  );
}
