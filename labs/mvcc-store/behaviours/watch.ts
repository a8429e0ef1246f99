import { frozen } from "@/labs/world/testing/given";
import { Reader } from "./reader";
import { all, watchScene } from "./scene";
import type { Builder } from "./student";

export function liveWatchTests(lab: Builder): void {
  lab.test(
    "watch.now",
    { en: "A watch reports every change from now on", zh: "watch 推送此后的每一次变化" },
    async (t) => {
      const scene = watchScene(t);
      scene.put("a", "1");
      const reader = new Reader(scene, { key: "a" });
      await scene.sim.advance(0);
      scene.puts("a=2 a=3");
      scene.del("a");
      await reader.settle();
      t.expect(reader.events, {
        en: 'The test ran put(a=1), opened a watch on key "a", then ran put(a=2), put(a=3) and delete(a). The watch should get the last three changes',
        zh: "测试先 put(a=1)，再 watch a，然后 put(a=2)、put(a=3)、delete(a)。watch 应收到后三次改动",
      }).toEqual(["3: PUT a=2", "4: PUT a=3", "5: DELETE a"]);
      const [first] = reader.responses;
      t.expect(first?.events[0]?.kv, {
        en: "The first event should carry the key's full state after the put",
        zh: "第一个事件应带有写入之后 key 的完整状态",
      }).toEqual({ key: "a", value: "2", createRevision: 2, modRevision: 3, version: 2, lease: 0 });
      t.expect(first?.header.revision, {
        en: "The first response's header should have the store's revision at that time",
        zh: "第一个响应的 header 里应是当时 store 的 revision",
      }).toBe(3);
      t.expect(
        { canceled: first?.canceled, compactRevision: first?.compactRevision },
        {
          en: "An ordinary response should have canceled: false and compactRevision: 0",
          zh: "普通的响应应带有 canceled: false 和 compactRevision: 0",
        },
      ).toEqual({ canceled: false, compactRevision: 0 });
    },
  );

  lab.test(
    "watch.keys",
    { en: "A watch reports only its own keys", zh: "watch 只推送范围内的 key" },
    async (t) => {
      const scene = watchScene(t);
      const readers = {
        one: new Reader(scene, { key: "a" }, { name: "one" }),
        prefix: new Reader(scene, { key: "a/", rangeEnd: "a0" }, { name: "prefix" }),
        rest: new Reader(scene, { key: "b", rangeEnd: "\0" }, { name: "rest" }),
      };
      await scene.sim.advance(0);
      scene.puts("a=1 a/x=2 b=3 c=4");
      await readers.one.settle();
      const what = (keys: string) => ({
        en: `The test put the keys "a", "a/x", "b" and "c" at revisions 2 to 5. A watch on ${keys} should get only the events in its range`,
        zh: `测试在 revision 2～5 依次写入 a、a/x、b、c。对 ${keys} 的 watch 只应收到范围内的事件`,
      });
      t.expect(readers.one.events, what("a")).toEqual(["2: PUT a=1"]);
      t.expect(readers.prefix.events, what("a/*")).toEqual(["3: PUT a/x=2"]);
      t.expect(readers.rest.events, what("b…")).toEqual(["4: PUT b=3", "5: PUT c=4"]);
      const empty = Object.values(readers)
        .flatMap(({ responses }) => responses)
        .filter(({ events }) => events.length === 0);
      t.expect(empty.length, {
        en: "A watch should get no response for changes outside its range. Number of empty responses",
        zh: "范围之外的改动不应产生响应。空响应的个数",
      }).toBe(0);
    },
  );

  lab.test(
    "watch.future",
    {
      en: "A watch from a future revision waits for it",
      zh: "起始 revision 还没到的 watch，到了才开始推送",
    },
    async (t) => {
      const scene = watchScene(t);
      const reader = new Reader(scene, { ...all, startRevision: 4 });
      await reader.settle();
      scene.puts("a=1 b=2 c=3 d=4");
      await reader.settle();
      t.expect(reader.events, {
        en: "The store was at revision 1 when a watch started from revision 4. Puts followed at revisions 2 to 5, and the watch should get only the last two",
        zh: "store 的 revision 是 1 时，从 4 开始 watch。随后在 2～5 写入四次，watch 只应收到后两次",
      }).toEqual(["4: PUT c=3", "5: PUT d=4"]);
    },
  );

  lab.test(
    "watch.at-once",
    {
      en: "An up-to-date watcher gets changes immediately, regardless of other watchers",
      zh: "已追上的 watcher 立即收到变化，不受其他 watcher 影响",
    },
    async (t) => {
      const scene = watchScene(t);
      new Reader(scene, { key: "a", startRevision: 9 }, { name: "future" });
      const readers = [0, 2].map(
        (startRevision) =>
          [
            startRevision,
            new Reader(scene, { key: "a", startRevision }, { name: `from-${startRevision}` }),
          ] as const,
      );
      scene.put("a", "1");
      await scene.sim.advance(0);
      for (const [start, reader] of readers) {
        t.expect(reader.events, {
          en: `The store was at revision 1 when one watch started from revision 9 and another from ${start}. Then key "a" was put. The second watch should get the event immediately`,
          zh: `store 的 revision 是 1 时，先后打开从 9 开始和从 ${start} 开始的 watch，然后写入 a。后一个 watch 应立即收到事件`,
        }).toEqual(["2: PUT a=1"]);
      }
    },
  );
}

export function watchTests(lab: Builder): void {
  lab.test(
    "watch.past",
    {
      en: "A watch from a past revision first catches up, then continues",
      zh: "从历史 revision 开始的 watch 先补上历史，再继续",
    },
    async (t) => {
      const scene = watchScene(t);
      scene.puts("a=1 b=2 a=3");
      scene.del("a");
      const reader = new Reader(scene, { ...all, startRevision: 3 });
      await scene.sim.advance(0);
      scene.put("c", "4");
      await reader.settle();
      scene.put("d", "5");
      await reader.settle();
      t.expect(reader.events, {
        en: 'The store was at revision 5 when a watch on all keys started from revision 3. Key "c" was put immediately, and key "d" one second later. The watch should get revisions 3 to 7 once each, in order',
        zh: "store 的 revision 是 5 时，从 3 开始 watch 全部 key，随即写入 c，一秒后写入 d。watch 应按顺序收到 revision 3～7，不重不漏",
      }).toEqual(["3: PUT b=2", "4: PUT a=3", "5: DELETE a", "6: PUT c=4", "7: PUT d=5"]);
    },
  );

  lab.test(
    "watch.together",
    {
      en: "All events of one revision arrive in the same response",
      zh: "同一个 revision 的事件在同一个响应里",
    },
    async (t) => {
      const scene = watchScene(t);
      scene.puts("a/1=1 a/2=2");
      const live = new Reader(scene, { key: "a/", rangeEnd: "a0" }, { name: "live" });
      await scene.sim.advance(0);
      scene.del("a/", "a0");
      scene.act("txn: put(a/3=3), put(b=4), put(a/4=4)", (store) =>
        store.txn(
          frozen({
            success: [
              { requestPut: { key: "a/3", value: "3" } },
              { requestPut: { key: "b", value: "4" } },
              { requestPut: { key: "a/4", value: "4" } },
            ],
          }),
        ),
      );
      const late = new Reader(
        scene,
        { key: "a/", rangeEnd: "a0", startRevision: 4 },
        { name: "late" },
      );
      await live.settle();
      t.expect(live.texts, {
        en: 'While a watch on the prefix "a/" was open, one request deleted two keys, and one transaction put "a/3", "b" and "a/4". The request and the transaction should each produce one response',
        zh: "测试先对 a/* 打开 watch，然后用一个请求删除两个 key，用一个事务写入 a/3、b、a/4。两者应各产生一个响应",
      }).toEqual(["4: DELETE a/1, 4: DELETE a/2", "5: PUT a/3=3, 5: PUT a/4=4"]);
      const split = late.responses.flatMap((response, i) =>
        response.events.some((event) =>
          late.responses[i + 1]?.events.some(
            (next) => next.kv.modRevision === event.kv.modRevision,
          ),
        )
          ? [late.texts[i]]
          : [],
      );
      t.expect(
        { events: late.events, split },
        {
          en: "A later watch from revision 4 should get the same events, with no revision split across responses",
          zh: "之后从 revision 4 开始的 watch 应收到相同的事件，且同一个 revision 不能拆到多个响应里",
        },
      ).toEqual({
        events: ["4: DELETE a/1", "4: DELETE a/2", "5: PUT a/3=3", "5: PUT a/4=4"],
        split: [],
      });
    },
  );

  lab.test(
    "watch.start",
    {
      en: "The start revision is included, and 0 means the next change",
      zh: "起始 revision 本身包含在内；0 表示从下一次变化开始",
    },
    async (t) => {
      const scene = watchScene(t);
      scene.puts("a=1 a=2");
      const events = ["2: PUT a=1", "3: PUT a=2", "4: PUT a=3"];
      const cases = [
        [3, events.slice(1)],
        [1, events],
        [4, events.slice(2)],
        [0, events.slice(2)],
      ] as const;
      const readers = cases.map(
        ([startRevision]) =>
          new Reader(scene, { key: "a", startRevision }, { name: `from-${startRevision}` }),
      );
      await scene.sim.advance(1_000);
      scene.put("a", "3");
      await scene.sim.advance(0);
      for (const [i, [start, expected]] of cases.entries()) {
        t.expect(readers[i]!.events, {
          en: `The store was at revision 3 when a watch started from revision ${start}. One second later the test ran put(a=3). The watch should have caught up by then, and should get that put immediately. Events received`,
          zh: `store 的 revision 是 3 时，从 ${start} 开始 watch。一秒后它已追上，所以 put(a=3) 应当立即推送。它收到的事件`,
        }).toEqual(expected);
      }
    },
  );

  lab.test(
    "watch.past-again",
    {
      en: "Every watch from a past revision catches up, even if it has missed nothing",
      zh: "每个从历史 revision 开始的 watch 都能追上，即使它什么也没错过",
    },
    async (t) => {
      const scene = watchScene(t);
      scene.put("a", "1");
      const quiet = new Reader(scene, { key: "b", startRevision: 2 }, { name: "quiet" });
      await quiet.settle();
      scene.put("b", "2");
      const later = new Reader(scene, { key: "a", startRevision: 2 }, { name: "later" });
      await later.settle();
      t.expect(quiet.texts, {
        en: 'Only key "a" had been put when a watch on key "b" started from revision 2. One second later, "b" was put. The watch should get exactly one response',
        zh: "store 里只写入过 a。测试对 b 打开一个从 revision 2 开始的 watch，一秒后写入 b。watch 应恰好收到一个响应",
      }).toEqual(["3: PUT b=2"]);
      t.expect(later.events, {
        en: "A second watch from a past revision, opened after the first had caught up, should catch up too. Events received",
        zh: "第一个 watch 追上之后，新打开的、起点为历史 revision 的 watch 同样应能追上。收到的事件",
      }).toEqual(["2: PUT a=1"]);
    },
  );

  lab.test(
    "watch.prev-kv",
    {
      en: "A watch sends prevKv only if the request asked for it",
      zh: "请求了 prevKv，watch 才附上 key 之前的内容",
    },
    async (t) => {
      const scene = watchScene(t);
      scene.puts("a=1 a=2");
      const past = new Reader(
        scene,
        { key: "a", startRevision: 2, prevKv: true },
        { name: "past" },
      );
      const live = new Reader(scene, { key: "a", prevKv: true }, { name: "live" });
      const without = new Reader(scene, { key: "a" }, { name: "without" });
      await past.settle();
      scene.put("a", "3");
      scene.del("a");
      scene.put("a", "4");
      await past.settle();
      const what = {
        en: "The test ran put(a=1), put(a=2), put(a=3), delete(a) and put(a=4). ",
        zh: "测试依次执行 put(a=1)、put(a=2)、put(a=3)、delete(a)、put(a=4)。",
      };
      t.expect(live.eventsWithBefore, {
        en: `${what.en}A watch with prevKv, opened after put(a=2), should get each previous value`,
        zh: `${what.zh}put(a=2) 之后打开、带 prevKv 的 watch 应收到每次改动之前的值`,
      }).toEqual(["4: PUT a=3 (was 2)", "5: DELETE a (was 3)", "6: PUT a=4"]);
      t.expect(past.eventsWithBefore, {
        en: `${what.en}A watch with prevKv from revision 2 should get the previous values for past events too`,
        zh: `${what.zh}从 revision 2 开始、带 prevKv 的 watch，历史事件也应带有之前的值`,
      }).toEqual([
        "2: PUT a=1",
        "3: PUT a=2 (was 1)",
        "4: PUT a=3 (was 2)",
        "5: DELETE a (was 3)",
        "6: PUT a=4",
      ]);
      t.expect(without.eventsWithBefore, {
        en: `${what.en}A watch without prevKv should get no previous values`,
        zh: `${what.zh}不带 prevKv 的 watch 不应收到之前的值`,
      }).toEqual(["4: PUT a=3", "5: DELETE a", "6: PUT a=4"]);
    },
  );

  lab.test(
    "watch.prev-kv-shared",
    {
      en: "One watch's prevKv setting does not affect the others",
      zh: "一个 watch 要不要 prevKv，不影响其他 watch",
    },
    async (t) => {
      const scene = watchScene(t);
      scene.puts("a=1 a=2");
      const open = (prevKv: boolean, name: string) =>
        new Reader(scene, { key: "a", startRevision: 3, prevKv }, { name });
      const readers = [open(false, "first"), open(true, "second"), open(false, "third")];
      await scene.sim.advance(1_000);
      scene.put("a", "3");
      await scene.sim.advance(0);
      for (const [i, reader] of readers.entries()) {
        t.expect(reader.eventsWithBefore, {
          en: `Three watches on key "a" started from revision 3. Only watch 2 requested prevKv, so only it should get previous values. Events of watch ${i + 1}`,
          zh: `三个 watch 都从 revision 3 开始，只有第 2 个请求了 prevKv，所以只有它应收到之前的值。第 ${i + 1} 个收到的事件`,
        }).toEqual(
          i === 1 ? ["3: PUT a=2 (was 1)", "4: PUT a=3 (was 2)"] : ["3: PUT a=2", "4: PUT a=3"],
        );
      }
    },
  );
}
