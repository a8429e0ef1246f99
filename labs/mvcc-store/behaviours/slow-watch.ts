import type { WatchResponse } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { crowd } from "./crowd";
import { put } from "./operations";
import { Reader } from "./reader";
import { all, watchScene } from "./scene";
import type { Builder } from "./student";
import { eventText } from "./words";

export function slowWatchTests(lab: Builder): void {
  lab.test(
    "watch.compacted",
    {
      en: "A watch from a compacted revision is canceled, and reports the compaction revision",
      zh: "从已压缩的 revision 开始的 watch 会被取消，并得知压缩位置",
    },
    async (t) => {
      const scene = watchScene(t);
      scene.puts("a=1 a=2 b=3");
      scene.del("b");
      scene.compact(5);
      scene.put("a", "5");
      const old = new Reader(scene, { ...all, startRevision: 4 }, { name: "old" });
      const edge = new Reader(scene, { ...all, startRevision: 5, prevKv: true }, { name: "edge" });
      await old.settle();
      scene.put("c", "4");
      await old.settle();
      const done = {
        en: "The test ran put(a=1), put(a=2), put(b=3) and delete(b) at revisions 2 to 5, then compact(5), then put(a=5)",
        zh: "测试在 revision 2～5 依次执行 put(a=1)、put(a=2)、put(b=3)、delete(b)，然后 compact(5)、put(a=5)",
      };
      t.expect(
        { responses: old.texts, ended: old.ended },
        {
          en: `${done.en}. A watch from revision 4 should be canceled and closed`,
          zh: `${done.zh}。从 revision 4 开始的 watch 应被取消并关闭`,
        },
      ).toEqual({ responses: ["canceled, compacted at 5"], ended: true });
      t.expect(old.tooLate, {
        en: `${done.en}. The canceled watch should be sent nothing after its final response`,
        zh: `${done.zh}。被取消的 watch 收到最后一个响应之后，store 不应再向它发送任何响应`,
      }).toEqual([]);
      t.expect(edge.eventsWithBefore, {
        en: `${done.en}. It then opened a watch with prevKv from revision 5, and ran put(c=4). Each event should include prevKv unless the previous state was compacted`,
        zh: `${done.zh}。随后打开一个从 revision 5 开始、带 prevKv 的 watch，再 put(c=4)。只要之前的状态未被压缩，事件就应带有 prevKv`,
      }).toEqual(["5: DELETE b", "6: PUT a=5 (was 2)", "7: PUT c=4"]);
    },
  );

  lab.test(
    "watch.cancel",
    {
      en: "After cancel() a watch sends nothing more, and its stream ends",
      zh: "cancel() 之后 watch 不再推送，响应流也随之结束",
    },
    async (t) => {
      const scene = watchScene(t);
      const reader = new Reader(scene, { key: "a" });
      const other = new Reader(scene, { key: "a" }, { name: "other" });
      await scene.sim.advance(0);
      scene.put("a", "1");
      await reader.settle();
      reader.cancel();
      scene.put("a", "2");
      await reader.settle();
      t.expect(
        { events: reader.events, ended: reader.ended },
        {
          en: "The test ran put(a=1), cancel() and put(a=2). The watch should get only the first put, and then end",
          zh: "测试依次执行 put(a=1)、cancel()、put(a=2)。watch 只应收到第一次写入，然后结束",
        },
      ).toEqual({ events: ["2: PUT a=1"], ended: true });
      t.expect(reader.tooLate, {
        en: "The store should send nothing to a watch after cancel(). Responses sent anyway",
        zh: "cancel() 之后，store 不应再向这个 watch 发送响应。实际发出的响应",
      }).toEqual([]);
      t.expect(other.events, {
        en: "Canceling one watch should not affect another on the same key. The other's events",
        zh: "取消一个 watch 不应影响同一个 key 上的另一个。后者收到的事件",
      }).toEqual(["2: PUT a=1", "3: PUT a=2"]);
    },
  );

  lab.test(
    "watch.cancel-behind",
    {
      en: "A watch that is canceled while it is behind is removed too",
      zh: "落后时被取消的 watch 同样要移除",
    },
    async (t) => {
      const scene = watchScene(t);
      scene.put("a", "1");
      const reader = new Reader(scene, { key: "a", startRevision: 2 });
      reader.cancel();
      await reader.settle();
      scene.put("a", "2");
      t.expect(reader.tooLate, {
        en: "A watch from a past revision was canceled before it caught up. The store should send it nothing. Responses sent anyway",
        zh: "从历史 revision 开始的 watch 还没追上就被取消，store 不应再向它发送响应。实际发出的响应",
      }).toEqual([]);
    },
  );

  lab.test(
    "watch.compacted-quiet",
    {
      en: "A compaction does not end a watch that is up to date",
      zh: "压缩不会结束已经追上的 watch",
    },
    async (t) => {
      const scene = watchScene(t);
      const reader = new Reader(scene, { key: "a" });
      scene.puts("b=1 b=2 b=3");
      scene.compact(4);
      await reader.settle();
      scene.put("a", "1");
      await reader.settle();
      t.expect(reader.texts, {
        en: 'While a watch on key "a" was open, the test put "b" three times, ran compact(4), and put "a". The watch should survive and get that last put',
        zh: "测试先对 a 打开 watch，然后写入 b 三次，执行 compact(4)，再写入 a。watch 不应中断，并应收到最后这次写入",
      }).toEqual(["5: PUT a=1"]);
    },
  );

  lab.test(
    "watch.compacted-later",
    {
      en: "A watch is canceled if a compaction removes events that it still needs",
      zh: "如果尚未发送的事件已被压缩，watch 会被取消",
    },
    async (t) => {
      const scene = watchScene(t);
      scene.puts("a=1 a=2");
      const reader = new Reader(scene, { key: "a", startRevision: 2 });
      scene.compact(3);
      await reader.settle();
      // A store that catches up inside watch() has already sent both events.
      if (reader.events[0] === "2: PUT a=1") return;
      t.expect(reader.texts, {
        en: "A watch from revision 2 had not caught up when compact(3) ran. It can no longer get revision 2, so it should be canceled",
        zh: "从 revision 2 开始的 watch 还没追上，就发生了 compact(3)。它再也收不到 revision 2，所以应被取消",
      }).toEqual(["canceled, compacted at 3"]);
    },
  );

  lab.test(
    "watch.slow",
    {
      en: "A slow reader delays nobody, and later gets everything it missed",
      zh: "读得慢的客户端不会拖住别人，没收到的事件之后会补上",
    },
    async (t) => {
      const scene = watchScene(t);
      const slow = new Reader(scene, { key: "a" }, { name: "slow", paused: true });
      const fast = new Reader(scene, { key: "a" }, { name: "fast" });
      await scene.sim.advance(0);
      const revisions = Array.from({ length: 160 }, (_, i) => i + 2);
      for (const revision of revisions) scene.store.put({ key: "a", value: String(revision) });
      await fast.settle();
      t.expect(fast.events.length, {
        en: "The test made 160 puts while one client was not reading. Another client should still get all of them. Its event count",
        zh: "一个客户端不读取，期间写入了 160 次。另一个客户端仍应全部收到。它收到的事件数",
      }).toBe(160);
      slow.resume();
      await slow.settle();
      scene.put("a", "last");
      await slow.settle();
      const received = new Set(slow.events);
      const missing = revisions.filter(
        (revision) => !received.has(`${revision}: PUT a=${revision}`),
      );
      t.expect(
        { missing, events: slow.events.length, last: slow.events.at(-1) },
        {
          en: "The slow client resumed reading, and one more put followed. It should get all 161 events",
          zh: "慢客户端恢复读取，之后又写入一次。它应收到全部 161 个事件",
        },
      ).toEqual({ missing: [], events: 161, last: "162: PUT a=last" });
      t.expect(
        slow.events.every((event, i) => event.startsWith(`${i + 2}: `)),
        {
          en: "The slow client's events should arrive in revision order",
          zh: "慢客户端应按 revision 的顺序收到事件",
        },
      ).toBe(true);
    },
  );

  lab.test(
    "watch.long-history",
    {
      en: "A watch catches up on a long history without losing, repeating or splitting a revision",
      zh: "历史很长时，watch 追赶的过程同样不重不漏，也不拆开一个 revision",
    },
    async (t) => {
      const scene = watchScene(t);
      for (let i = 1_000; i < 1_999; i++) scene.store.put({ key: `a${i}`, value: "" });
      scene.act("txn: put(b), put(c)", (store) =>
        store.txn(frozen({ success: [put("b", ""), put("c", "")] })),
      );
      scene.put("d", "");
      const channel = scene.act("watch(everything from 2)", (store) =>
        store.watch(frozen({ ...all, startRevision: 2 })),
      );
      const responses: WatchResponse[] = [];
      scene.sim.spawn("reader", async () => {
        for await (const response of channel) responses.push(response);
      });
      await scene.sim.advance(1_000);
      const events = responses.flatMap((response) => response.events);
      t.expect(
        {
          count: events.length,
          last: events.slice(-3).map(eventText),
          split: responses.some((response) => response.events[0]?.kv.key === "c"),
        },
        {
          en: 'The test made 999 puts, put "b" and "c" in one transaction, then put "d". Within a second, a watch from revision 2 should get every event, with "b" and "c" in the same response',
          zh: "测试写入 999 次，用一个事务写入 b 和 c，再写入 d。从 revision 2 开始的 watch 应在一秒内收到全部事件，且 b、c 在同一个响应里",
        },
      ).toEqual({
        count: 1_002,
        last: ["1001: PUT b=", "1001: PUT c=", "1002: PUT d="],
        split: false,
      });
    },
  );

  lab.test(
    "watch.many-behind",
    { en: "Hundreds of watchers can catch up at the same time", zh: "几百个 watcher 可以同时追赶" },
    async (t) => {
      const scene = watchScene(t);
      scene.put("a", "1");
      let served = 0;
      for (let i = 0; i < 520; i++) {
        void scene.store
          .watch(frozen({ key: "a", startRevision: 2 }))
          .next()
          .then(() => served++);
      }
      await scene.sim.advance(1_000);
      t.expect(served, {
        en: "The test opened 520 watches from a past revision. All should get a response within a second. Number of watches that got one",
        zh: "测试打开了 520 个从历史 revision 开始的 watch，它们都应在一秒内收到响应。收到响应的个数",
      }).toBe(520);
    },
  );

  lab.test(
    "watch.slow-compacted",
    {
      en: "A slow reader is canceled if the events it missed were compacted",
      zh: "慢客户端错过的事件如果已被压缩，它的 watch 会被取消",
    },
    async (t) => {
      const scene = watchScene(t);
      const slow = new Reader(scene, { key: "a" }, { name: "slow", paused: true });
      await scene.sim.advance(0);
      for (let revision = 2; revision <= 201; revision++)
        scene.store.put({ key: "a", value: String(revision) });
      scene.compact(201);
      await scene.sim.advance(1_000);
      slow.resume();
      await slow.settle();
      const { length } = slow.events;
      t.expect(
        slow.events.every((event, i) => event.startsWith(`${i + 2}: `)),
        {
          en: "The test made 200 puts and ran compact(201) before the client started reading. Its events should have no gaps",
          zh: "客户端开始读取之前，测试写入了 200 次并 compact(201)。它收到的事件应当连续，没有遗漏",
        },
      ).toBe(true);
      if (length === 200) return;
      t.expect(
        { last: slow.texts.at(-1), ended: slow.ended },
        {
          en: `The client got ${length} of 200 events. The rest were compacted, so its last response should cancel the watch`,
          zh: `客户端收到了 200 个事件中的 ${length} 个。其余的已被压缩，所以最后一个响应应取消 watch`,
        },
      ).toEqual({ last: "canceled, compacted at 201", ended: true });
      t.expect(slow.tooLate, {
        en: "The store should send nothing after a watch's final response",
        zh: "发出最后一个响应之后，store 不应再向这个 watch 发送任何内容",
      }).toEqual([]);
    },
  );

  lab.test(
    "watch.crowd",
    {
      en: "Many writers, many readers: each reader gets every change once, in order",
      zh: "多个客户端同时写入和 watch：每个 watch 都按顺序收到每次变化，不重不漏",
    },
    (t) => t.seeds(2, (seed) => crowd(t, seed)),
  );
}
