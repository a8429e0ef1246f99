import { Reader } from "./reader";
import { all, watchScene } from "./scene";
import type { Builder } from "./student";

export function watchTests(lab: Builder): void {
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
        en: "put(a=1) at 2, then a watch of a, then put(a=2), put(a=3), delete(a). Events of the watch",
        zh: "2：put(a=1)，然后 watch a，然后 put(a=2)、put(a=3)、delete(a)。watch 收到的内容",
      }).toEqual(["3: PUT a=2", "4: PUT a=3", "5: DELETE a"]);
      const [first] = reader.responses;
      t.expect(first?.events[0]?.kv, {
        en: "The key in the first event",
        zh: "第一个事件里的 key",
      }).toEqual({ key: "a", value: "2", createRevision: 2, modRevision: 3, version: 2, lease: 0 });
      t.expect(first?.header.revision, {
        en: "The revision in the header of the first response",
        zh: "第一个响应 header 里的 revision",
      }).toBe(3);
      t.expect(
        { canceled: first?.canceled, compactRevision: first?.compactRevision },
        { en: "The other fields of the first response", zh: "第一个响应的其他字段" },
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
        en: `put(a=1) at 2, put(a/x=2) at 3, put(b=3) at 4, put(c=4) at 5. Events of a watch of ${keys}`,
        zh: `2：put(a=1)，3：put(a/x=2)，4：put(b=3)，5：put(c=4)。对 ${keys} 的 watch 收到的内容`,
      });
      t.expect(readers.one.events, what("a")).toEqual(["2: PUT a=1"]);
      t.expect(readers.prefix.events, what("a/*")).toEqual(["3: PUT a/x=2"]);
      t.expect(readers.rest.events, what("b…")).toEqual(["4: PUT b=3", "5: PUT c=4"]);
      const empty = Object.values(readers)
        .flatMap(({ responses }) => responses)
        .filter(({ events }) => events.length === 0);
      t.expect(empty.length, {
        en: "How many responses without any event these watches were sent",
        zh: "这些 watch 收到的、不含任何事件的响应数",
      }).toBe(0);
    },
  );

  lab.test(
    "watch.past",
    {
      en: "A watch from a past revision first catches up, then continues",
      zh: "从过去开始的 watch 先补上历史，再继续",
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
        en: "put(a=1) at 2, put(b=2) at 3, put(a=3) at 4, delete(a) at 5; a watch of everything from 3; put(c=4) at once, and put(d=5) a second later. Events of the watch",
        zh: "2：put(a=1)，3：put(b=2)，4：put(a=3)，5：delete(a)；从 3 开始 watch 全部；马上 put(c=4)，一秒后 put(d=5)。watch 收到的内容",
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
        store.txn({
          success: [
            { requestPut: { key: "a/3", value: "3" } },
            { requestPut: { key: "b", value: "4" } },
            { requestPut: { key: "a/4", value: "4" } },
          ],
        }),
      );
      const late = new Reader(
        scene,
        { key: "a/", rangeEnd: "a0", startRevision: 4 },
        { name: "late" },
      );
      await live.settle();
      t.expect(live.texts, {
        en: "A watch of a/*, then delete(a/*) with two keys, then a transaction that puts a/3, b and a/4. Responses",
        zh: "watch a/*，然后 delete(a/*) 删掉两个 key，再用一个事务写入 a/3、b、a/4。各个响应",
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
          en: "A watch from 4, opened afterwards: its events, and the responses that end in the middle of a revision",
          zh: "之后才从 4 开始的 watch：它的事件，以及在某个 revision 中间断开的响应",
        },
      ).toEqual({
        events: ["4: DELETE a/1", "4: DELETE a/2", "5: PUT a/3=3", "5: PUT a/4=4"],
        split: [],
      });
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
        en: "The store is at 1; a watch of everything from 4; a second later four puts, at 2 to 5. Events of the watch",
        zh: "store 在 1；从 4 开始 watch 全部；一秒后写入四次，revision 为 2～5。watch 收到的内容",
      }).toEqual(["4: PUT c=3", "5: PUT d=4"]);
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
      for (const [i, [start, expected]] of cases.entries())
        t.expect(readers[i]!.events, {
          en: `The store is at 3 when a watch from ${start} is opened. A second later it is up to date, so put(a=3) must be sent at once. Its events`,
          zh: `store 在 3 时从 ${start} 开始 watch。一秒后它已追上，所以 put(a=3) 应当立即推送。它收到的事件`,
        }).toEqual(expected);
    },
  );

  lab.test(
    "watch.past-again",
    {
      en: "Every watch from the past catches up, even if it has missed nothing",
      zh: "每个从过去开始的 watch 都能追上，即使它什么也没错过",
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
        en: "put(a=1) at 2, a watch of b from 2, and a second later put(b=2). Its responses, of which none may be empty",
        zh: "2：put(a=1)；从 2 开始 watch b；一秒后 put(b=2)。它收到的响应（不应有空响应）",
      }).toEqual(["3: PUT b=2"]);
      t.expect(later.events, {
        en: "A watch of a from 2, opened after the first watch had caught up. Its events",
        zh: "第一个 watch 追上之后，再从 2 开始 watch a。它收到的事件",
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
        en: "put(a=1), put(a=2), put(a=3), delete(a), put(a=4). ",
        zh: "put(a=1)、put(a=2)、put(a=3)、delete(a)、put(a=4)。",
      };
      t.expect(live.eventsWithBefore, {
        en: `${what.en}A watch with prevKv, opened after put(a=2)`,
        zh: `${what.zh}put(a=2) 之后带 prevKv 的 watch`,
      }).toEqual(["4: PUT a=3 (was 2)", "5: DELETE a (was 3)", "6: PUT a=4"]);
      t.expect(past.eventsWithBefore, {
        en: `${what.en}A watch with prevKv from 2`,
        zh: `${what.zh}从 2 开始、带 prevKv 的 watch`,
      }).toEqual([
        "2: PUT a=1",
        "3: PUT a=2 (was 1)",
        "4: PUT a=3 (was 2)",
        "5: DELETE a (was 3)",
        "6: PUT a=4",
      ]);
      t.expect(without.eventsWithBefore, {
        en: `${what.en}A watch without prevKv`,
        zh: `${what.zh}不带 prevKv 的 watch`,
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
      for (const [i, reader] of readers.entries())
        t.expect(reader.eventsWithBefore, {
          en: `put(a=1), put(a=2), three watches from 3, then put(a=3). Only watch 2 asked for prevKv. The events of watch ${i + 1}`,
          zh: `put(a=1)、put(a=2)，从 3 开始三个 watch，再 put(a=3)。只有第 2 个请求了 prevKv。第 ${i + 1} 个收到的事件`,
        }).toEqual(
          i === 1 ? ["3: PUT a=2 (was 1)", "4: PUT a=3 (was 2)"] : ["3: PUT a=2", "4: PUT a=3"],
        );
    },
  );

  lab.test(
    "watch.at-once",
    {
      en: "A watcher that is up to date gets a change at once, whatever other watchers wait for",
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
      for (const [start, reader] of readers)
        t.expect(reader.events, {
          en: `The store is at 1. A watch from 9 and one from ${start} are opened, then a is put at 2. What the second watch has got before any time passes`,
          zh: `store 在 1。先后打开从 9 开始和从 ${start} 开始的 watch，然后在 2 处写入 a。时间还没有前进时，后一个 watch 收到的事件`,
        }).toEqual(["2: PUT a=1"]);
    },
  );
}
