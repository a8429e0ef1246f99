import { expectEach } from "@/labs/world/testing/expect-each";
import { sceneOf } from "./lists";
import { initialEventsEnd } from "./pods";
import type { Builder } from "./student";

export function watchTests(lab: Builder): void {
  lab.test(
    "watch.initial",
    {
      en: 'A watch with version "0" starts with all existing objects',
      zh: '版本 "0" 的 watch 先给出已有的对象',
    },
    async (t) => {
      const scene = await sceneOf(t, ["web", "db"]);
      const any = await scene.watch({ resourceVersion: "0" }, { name: "any" });
      const none = await scene.watch({}, { name: "none" });
      const silent = await scene.watch(
        { resourceVersion: "0", sendInitialEvents: false },
        { name: "silent" },
      );
      await scene.put("web");
      await scene.sim.advance(150);
      expectEach(
        t,
        [any, none].map(({ lines }) => [...lines.slice(0, 2).sort(), ...lines.slice(2)]),
        {
          en: 'Two watches are opened, one with version "0" and one with no version. Both should send the existing pods as ADDED, followed by the update to web',
          zh: '打开两个 watch，一个版本为 "0"，一个不带版本。两者都应先以 ADDED 发送已有的 Pod，再发送 web 的更新',
        },
        [
          { en: 'The watch with version "0"', zh: '版本为 "0" 的 watch' },
          { en: "The watch with no version", zh: "不带版本的 watch" },
        ],
      ).toEqual([
        ["ADDED db@3", "ADDED web@2", "MODIFIED web@4"],
        ["ADDED db@3", "ADDED web@2", "MODIFIED web@4"],
      ]);
      t.expect(silent.lines, {
        en: 'A watch with version "0" and sendInitialEvents: false should send only new changes',
        zh: '版本为 "0" 且 sendInitialEvents 为 false 的 watch 只应发送新的变化',
      }).toEqual(["MODIFIED web@4"]);
    },
  );

  lab.test(
    "watch.since",
    {
      en: "A watch resumes from a version without losing or repeating changes",
      zh: "watch 从上次结束的地方继续，不丢失也不重复",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web", "db"]);
      await scene.put("web");
      await scene.remove("db");
      await scene.sim.advance(150);
      const readers = [
        await scene.watch({ resourceVersion: "2" }, { name: "list" }),
        await scene.watch({ resourceVersion: "3" }, { name: "r3" }),
        await scene.watch({ resourceVersion: "4" }, { name: "r4" }),
        await scene.watch({ resourceVersion: "5" }, { name: "r5" }),
        await scene.watch({ resourceVersion: "7" }, { name: "r7" }),
      ];
      for (let i = 0; i < 3; i++) await scene.put("api");
      await scene.sim.advance(150);
      t.expect(
        readers.slice(1).map(({ lines }) => lines),
        {
          en: "The cache is at version 5 when watches are opened from 3, 4, 5 and 7. Versions 6 to 8 are written next. Each watch should send exactly the changes after its version",
          zh: "缓存在版本 5 时，分别打开从 3、4、5、7 开始的 watch，随后写入版本 6 到 8。每个 watch 都应恰好发送其起始版本之后的变化",
        },
      ).toEqual([
        ["MODIFIED web@4", "DELETED db@5", "ADDED api@6", "MODIFIED api@7", "MODIFIED api@8"],
        ["DELETED db@5", "ADDED api@6", "MODIFIED api@7", "MODIFIED api@8"],
        ["ADDED api@6", "MODIFIED api@7", "MODIFIED api@8"],
        ["MODIFIED api@8"],
      ]);
      const stopped = readers[3]!;
      stopped.stop();
      await scene.put("api");
      await scene.sim.advance(150);
      t.expect(
        { stoppedWatch: stopped.lines.at(-1), otherWatch: readers[4]!.lines.at(-1) },
        {
          en: "One client stops its watch, and then api@9 is written. That watch should end, and another should still get the change. Last item from each",
          zh: "一个客户端停止 watch 后写入了 api@9。该 watch 应结束，另一个 watch 仍应收到这次变化。各自的最后一项",
        },
      ).toEqual({ stoppedWatch: "end", otherWatch: "MODIFIED api@9" });
    },
  );

  lab.test(
    "watch.too-old",
    {
      en: "A watch from a version older than the window gets Expired",
      zh: "从窗口之前开始的 watch 得到 Expired",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web"], {
        config: { lowerBoundCapacity: 4, upperBoundCapacity: 4 },
      });
      for (let i = 0; i < 6; i++) await scene.put("web");
      await scene.sim.advance(150);
      const readers = [
        await scene.watch({ resourceVersion: "4" }, { name: "r4" }),
        await scene.watch({ resourceVersion: "3" }, { name: "r3" }),
        await scene.watch({ resourceVersion: "1" }, { name: "r1" }),
      ];
      t.expect(
        readers.map(({ lines }) => lines[0]),
        {
          en: "The window holds web@5 to web@8. A watch from 4 should work, and watches from 3 and 1 should get Expired. First event of each",
          zh: "窗口里是 web@5 到 web@8。从 4 开始的 watch 应正常工作，从 3 和 1 开始的应得到 Expired。各自的第一个事件",
        },
      ).toEqual(["MODIFIED web@5", "ERROR Expired", "ERROR Expired"]);
    },
  );

  lab.test(
    "watch.selector",
    {
      en: "Each watcher gets only the events that match its selector",
      zh: "每个 watcher 只收到匹配其选择器的事件",
    },
    async (t) => {
      const scene = await sceneOf(t, []);
      const red = await scene.watch(
        { resourceVersion: "0", labelSelector: "color=red" },
        { name: "red" },
      );
      await scene.put("a", { labels: { color: "red" } });
      await scene.put("b", { labels: { color: "blue" } });
      await scene.put("a", { labels: { color: "blue" } });
      await scene.sim.advance(150);
      const late = await scene.watch(
        { resourceVersion: "2", labelSelector: "color=red" },
        { name: "late" },
      );
      t.expect(
        { fromStart: red.lines, fromVersion2: late.lines },
        {
          en: "Pod a is created red (version 2), pod b is created blue (version 3), and then pod a turns blue (version 4). Watches on color=red should report only pod a",
          zh: "先创建红色的 Pod a（版本 2）和蓝色的 b（版本 3），随后 a 变蓝（版本 4）。选择 color=red 的 watch 只应收到 a 的事件",
        },
      ).toEqual({ fromStart: ["ADDED a@2", "DELETED a@4"], fromVersion2: ["DELETED a@4"] });
      await scene.put("c", { labels: { color: "red" } });
      await scene.sim.advance(150);
      const now = await scene.watch(
        { resourceVersion: "0", labelSelector: "color=red" },
        { name: "now" },
      );
      const both = await scene.watch(
        {
          resourceVersion: "0",
          labelSelector: "color=red",
          sendInitialEvents: true,
          resourceVersionMatch: "NotOlderThan",
          allowWatchBookmarks: true,
        },
        { name: "both" },
      );
      await scene.sim.advance(1_500);
      t.expect(
        { version0: now.lines, sendInitialEvents: both.lines.slice(0, 1) },
        {
          en: "Only the new pod c is red, so it should be the only initial event for a watch on color=red",
          zh: "只有新建的 Pod c 是红色的，所以选择 color=red 的 watch 只应有它这一个初始事件",
        },
      ).toEqual({ version0: ["ADDED c@5"], sendInitialEvents: ["ADDED c@5"] });
    },
  );

  lab.test(
    "watch.initial-end",
    {
      en: "With sendInitialEvents, an annotated bookmark follows the existing objects",
      zh: "设置 sendInitialEvents 时，发完已有的对象后再发送一个带注解的 bookmark",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web", "db"]);
      const end = (version: number) => `BOOKMARK @${version} (${initialEventsEnd})`;
      const options = {
        sendInitialEvents: true,
        allowWatchBookmarks: true,
        resourceVersionMatch: "NotOlderThan",
      } as const;

      const any = await scene.watch({ ...options, resourceVersion: "0" }, { name: "any" });
      await scene.sim.advance(1_500);
      t.expect([...any.lines.slice(0, 2).sort(), ...any.lines.slice(2)], {
        en: 'A watch with version "0" and sendInitialEvents should send the existing pods, then the annotated bookmark',
        zh: '版本为 "0" 且带 sendInitialEvents 的 watch 应先发送已有的 Pod，再发送带注解的 bookmark',
      }).toEqual(["ADDED db@3", "ADDED web@2", end(3)]);

      scene.gate.shut();
      await scene.put("web");
      scene.sim.at(scene.sim.now + 1_000, () => scene.gate.open());
      const newest = await scene.watch(options, { name: "newest" });
      const fourth = await scene.watch({ ...options, resourceVersion: "4" }, { name: "fourth" });
      await scene.sim.advance(3_000);
      await scene.put("api");
      await scene.sim.advance(1_500);

      for (const [reader, which] of [
        [newest, "without a version"],
        [fourth, 'of "4"'],
      ] as const) {
        const at = reader.lines.indexOf(end(4));
        t.expect(
          {
            podsBeforeBookmark: foldAt(reader.lines.slice(0, at)),
            fromBookmarkOn: reader.lines.slice(at),
          },
          {
            en: `web@4 takes 1 s to reach the cache. A watch with sendInitialEvents (${which === 'of "4"' ? 'version "4"' : "no version"}) should include it before the annotated bookmark, then send the later change to api`,
            zh: `web@4 写入 1 秒后才到达缓存。${which === 'of "4"' ? '版本为 "4"' : "不带版本"}、带 sendInitialEvents 的 watch 应在带注解的 bookmark 之前发送它，之后再发送 api 的变化`,
          },
        ).toEqual({
          podsBeforeBookmark: ["db@3", "web@4"],
          fromBookmarkOn: [end(4), "ADDED api@5"],
        });
      }

      const far = await scene.watch({ ...options, resourceVersion: "50" }, { name: "far" });
      await scene.sim.advance(5_000);
      t.expect(
        far.lines
          .map((line) => line.replace(/^ERROR Timeout$/, "refused: Timeout (504)"))
          .slice(0, 1),
        {
          en: "The cache never reaches version 50, so a watch with that version and sendInitialEvents should time out",
          zh: "缓存始终到不了版本 50，所以要求该版本且带 sendInitialEvents 的 watch 应超时",
        },
      ).toEqual(["refused: Timeout (504)"]);
    },
  );

  lab.test(
    "watch.bookmarks",
    {
      en: "Clients that allow bookmarks get one every minute, and one before the watch ends",
      zh: "允许 bookmark 的 watch 每分钟收到一个，结束前再收到一个",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web"]);
      const with_ = await scene.watch(
        { resourceVersion: "2", allowWatchBookmarks: true, timeoutSeconds: 100 },
        { name: "with" },
      );
      const without = await scene.watch(
        { resourceVersion: "2", timeoutSeconds: 100 },
        { name: "without" },
      );
      const started = scene.sim.now;
      await scene.put("db");
      await scene.sim.advance(70_000);
      await scene.put("db");
      await scene.sim.advance(60_000);
      const seconds = with_.times.map((time) => Math.round((time - started) / 1000));
      t.expect(
        { withBookmarks: with_.lines, withoutBookmarks: without.lines },
        {
          en: "timeoutSeconds is 100, and db is written at 0 s and 70 s. Only the watch with allowWatchBookmarks should get bookmarks",
          zh: "timeoutSeconds 为 100，db 在 0 秒和 70 秒各写入一次。只有带 allowWatchBookmarks 的 watch 才应收到 bookmark",
        },
      ).toEqual({
        withBookmarks: ["ADDED db@3", "BOOKMARK @3", "MODIFIED db@4", "BOOKMARK @4", "end"],
        withoutBookmarks: ["ADDED db@3", "MODIFIED db@4", "end"],
      });
      t.expect(
        { firstBookmark: seconds[1], secondBookmark: seconds[3], end: seconds[4] },
        {
          en: "A watch allows bookmarks, and its timeoutSeconds is 100. The bookmarks should arrive at 60 s and 98 s, and the watch should end at 100 s",
          zh: "一个 watch 允许 bookmark，timeoutSeconds 为 100。bookmark 应在 60 秒和 98 秒到达，watch 应在 100 秒结束",
        },
      ).toEqual({ firstBookmark: 60, secondBookmark: 98, end: 100 });
    },
  );

  lab.test(
    "watch.bookmark-progress",
    {
      en: "A bookmark never gets ahead of the events sent to its watcher",
      zh: "bookmark 不会越过还没发出的事件",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web"], { config: { chanSize: 3 } });
      await scene.watch({ resourceVersion: "2" }, { name: "idle", idle: true });
      const due = scene.sim.now + 60_000;
      const reader = await scene.watch(
        { resourceVersion: "2", allowWatchBookmarks: true },
        { name: "reader", idle: true },
      );
      await scene.sim.advance(due - 60 - scene.sim.now);
      // Three of them fill the buffers. For the fourth neither watcher has room, and the second one gets some just before its bookmark.
      for (let i = 0; i < 4; i++) await scene.put("web");
      scene.sim.at(due - 5, () => void reader.read());
      await scene.sim.advance(2_000);
      let known = 2;
      const wrong = reader.lines.filter((line) => {
        const version = Number(line.split("@")[1]);
        if (line.startsWith("BOOKMARK")) return version > known;
        if (line.startsWith("MODIFIED")) known = version;
        return false;
      });
      t.expect(wrong, {
        en: "A bookmark had a newer version than the events its client had been sent. If that client reconnected from the bookmark, it would miss a change. (Buffers hold three events, web is written four times, and the client starts reading just before the bookmark is due.) Premature bookmarks",
        zh: "bookmark 的版本超过了已发给该客户端的事件。客户端如果从这个版本重连，就会漏掉变化。（缓冲区容量为三，web 写入四次，客户端在 bookmark 到期前才开始读。）版本超前的 bookmark",
      }).toEqual([]);
    },
  );

  lab.test(
    "watch.slow",
    {
      en: "A slow watcher is closed, and the others still get every event promptly",
      zh: "慢 watcher 被关闭；其他 watcher 照常及时收到所有事件",
    },
    async (t) => {
      const scene = await sceneOf(t, ["web"]);
      const slow = await scene.watch({ resourceVersion: "2" }, { name: "slow", idle: true });
      const quick = await scene.watch({ resourceVersion: "2" }, { name: "quick" });
      const written: number[] = [];
      for (let i = 0; i < 40; i++) {
        await scene.put("web");
        written.push(scene.sim.now);
        await scene.sim.advance(20);
      }
      await scene.sim.advance(500);
      const expected = Array.from({ length: 40 }, (_, i) => `MODIFIED web@${3 + i}`);
      t.expect(quick.lines, {
        en: "There are 40 writes, about 20 ms apart, and one of two clients never reads. The other should still get every event",
        zh: "共写入 40 次，间隔约 20 ms，两个客户端中有一个从不读取。另一个仍应收到所有事件",
      }).toEqual(expected);
      const delay = Math.max(...quick.times.map((time, i) => time - (written[i] ?? 0)));
      t.expect(Math.round(delay), {
        en: "The slow watcher should not delay the other client by much more than the 100 ms budget. Longest delay in ms",
        zh: "慢 watcher 给另一个客户端造成的延迟，不应明显超过 100 ms 的预算。最大延迟（ms）",
      }).toBeLessThanOrEqual(200);
      void slow.read();
      await scene.sim.advance(100);
      const got = slow.lines.slice(0, -1);
      t.expect(
        { last: slow.lines.at(-1), incomplete: got.length < 40 },
        {
          en: "One client reads nothing during 40 writes, so its buffer overflows. A watcher must not skip events and stay open. When the client finally reads, its watch should end before all 40 events",
          zh: "一个客户端在 40 次写入期间一直不读，缓冲区因此溢出。watcher 不能跳过事件后继续运行。等客户端终于开始读时，它的 watch 应在送完 40 个事件之前结束",
        },
      ).toEqual({ last: "end", incomplete: true });
      t.expect(got, {
        en: "Up to the end of its watch, the slow client should get the events in order with no gaps",
        zh: "watch 结束之前，慢客户端收到的事件应连续，没有遗漏",
      }).toEqual(expected.slice(0, got.length));
      const again = await scene.watch(
        { resourceVersion: String(2 + got.length) },
        { name: "again" },
      );
      t.expect([...got, ...again.lines], {
        en: "After resuming from its last version, the slow client should have received every event exactly once",
        zh: "慢客户端从最后的版本重新 watch 之后，收到的事件应不重不漏",
      }).toEqual(expected);
    },
  );
}

/** Which pods are there after these events. */
function foldAt(lines: readonly string[]): string[] {
  const known = new Map<string, string>();
  for (const line of lines) {
    const [type, object = ""] = line.split(" ");
    const name = object.split("@")[0] ?? "";
    if (type === "DELETED") known.delete(name);
    else known.set(name, object);
  }
  return [...known.values()].sort();
}
