import type { WatchResponse } from "@reconcile/api";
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
      en: "A watch from a compacted revision is canceled, and says where to start again",
      zh: "从已压缩的 revision 开始的 watch 会被取消，并说明可以从哪里继续",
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
        en: "put(a=1) at 2, put(a=2) at 3, put(b=3) at 4, delete(b) at 5; compact(5); put(a=5) at 6",
        zh: "2：put(a=1)，3：put(a=2)，4：put(b=3)，5：delete(b)；compact(5)；6：put(a=5)",
      };
      t.expect(
        { responses: old.texts, ended: old.ended },
        { en: `${done.en}. A watch from 4`, zh: `${done.zh}。从 4 开始的 watch` },
      ).toEqual({ responses: ["canceled, compacted at 5"], ended: true });
      t.expect(old.tooLate, {
        en: `${done.en}. What was still sent on the channel of the watch from 4 after its last response`,
        zh: `${done.zh}。从 4 开始的 watch 收到最后一个响应之后，还往它的通道里发的内容`,
      }).toEqual([]);
      t.expect(edge.eventsWithBefore, {
        en: `${done.en}. A watch from 5 with prevKv (the state at 4 has been compacted, the one at 5 has not), then put(c=4)`,
        zh: `${done.zh}。从 5 开始、带 prevKv 的 watch（4 处的内容已压缩，5 处的没有），然后 put(c=4)`,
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
          en: "put(a=1), cancel(), put(a=2). Events of the watch",
          zh: "put(a=1)、cancel()、put(a=2)",
        },
      ).toEqual({ events: ["2: PUT a=1"], ended: true });
      t.expect(reader.tooLate, {
        en: "put(a=1), cancel(), put(a=2). What was still sent on the channel of the canceled watch",
        zh: "put(a=1)、cancel()、put(a=2)。还往已取消的 watch 的通道里发的内容",
      }).toEqual([]);
      t.expect(other.events, {
        en: "Another watch of the same key, which was not canceled",
        zh: "同一个 key 上另一个没有取消的 watch",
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
        en: "A watch from a past revision is canceled at once, and a second later a is put. What was still sent on its channel",
        zh: "从过去开始的 watch 刚打开就被取消，一秒后又写入 a。仍然发往它的通道的内容",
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
        en: "A watch of a, three puts of b, compact(4), then put(a=1). Its responses",
        zh: "watch a，写入 b 三次，compact(4)，再 put(a=1)。它收到的响应",
      }).toEqual(["5: PUT a=1"]);
    },
  );

  lab.test(
    "watch.compacted-later",
    {
      en: "A compaction that comes before a watch has caught up leaves no silent gap",
      zh: "watch 还没追上就发生压缩，也不能悄悄漏掉事件",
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
        en: "put(a=1) at 2, put(a=2) at 3, a watch from 2, and compact(3) right after it. The watch did not get revision 2, so it must be canceled",
        zh: "2：put(a=1)，3：put(a=2)，从 2 开始 watch，紧接着 compact(3)。它没有收到 revision 2，所以应当被取消",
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
        en: "160 puts while one reader is not reading. How many events another reader got meanwhile",
        zh: "一个客户端不读，期间写入 160 次。另一个客户端收到的事件数",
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
          en: "The slow reader reads again, then there is one more put. Revisions it never got, its number of events, and the last event",
          zh: "慢的客户端恢复读取，之后又写入一次。它始终没收到的 revision、事件数、最后一个事件",
        },
      ).toEqual({ missing: [], events: 161, last: "162: PUT a=last" });
      t.expect(
        slow.events.every((event, i) => event.startsWith(`${i + 2}: `)),
        {
          en: "Whether the slow reader's events arrived in the order of their revisions",
          zh: "慢的客户端收到的事件，是否按 revision 的顺序到达",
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
        store.txn({ success: [put("b", ""), put("c", "")] }),
      );
      scene.put("d", "");
      const channel = scene.act("watch(everything from 2)", (store) =>
        store.watch({ ...all, startRevision: 2 }),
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
          en: "999 puts, a transaction that puts b and c, and a put of d. The events that a watch from 2 has got after a second, and whether b and c were split between responses",
          zh: "写入 999 次，再用一个事务写入 b 和 c，最后写入 d。从 2 开始的 watch 在一秒之后收到的事件，以及 b、c 是否被拆到了两个响应里",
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
      for (let i = 0; i < 520; i++)
        void scene.store
          .watch({ key: "a", startRevision: 2 })
          .next()
          .then(() => served++);
      await scene.sim.advance(1_000);
      t.expect(served, {
        en: "a was put at 2, then 520 watches from 2 were opened. How many have got a response after a second",
        zh: "在 2 处写入 a，然后打开 520 个从 2 开始的 watch。一秒之后收到响应的有多少个",
      }).toBe(520);
    },
  );

  lab.test(
    "watch.slow-compacted",
    {
      en: "A slow reader that can no longer catch up is told so, and does not silently miss events",
      zh: "慢的客户端落下的事件如果已被压缩，会收到通知，而不是悄悄漏掉",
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
          en: "200 puts while a reader is not reading, compact(201), then it reads. Whether its events follow each other without a gap",
          zh: "写入 200 次，期间客户端不读；compact(201) 之后才开始读。收到的事件是否连续，没有遗漏",
        },
      ).toBe(true);
      if (length === 200) return;
      t.expect(
        { last: slow.texts.at(-1), ended: slow.ended },
        {
          en: `The reader got ${length} of 200 events. If the rest has been compacted, its last response must say so`,
          zh: `它收到了 200 个事件中的 ${length} 个。其余的如果已被压缩，最后一个响应必须说明`,
        },
      ).toEqual({ last: "canceled, compacted at 201", ended: true });
      t.expect(slow.tooLate, {
        en: "What was still sent on its channel after the last response",
        zh: "最后一个响应之后，仍然发往它的通道的内容",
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
