import type { EtcdEvent } from "@reconcile/api";
import { Scene, all, storeScene } from "./scene";
import type { Builder } from "./student";
import { eventTextWithBefore, kvText } from "./words";

export function storeTests(lab: Builder): void {
  lab.test(
    "store.put",
    {
      en: "Every put gets a new revision of the store and a new version of its key",
      zh: "每次写入都是 store 的新 revision，也是该 key 的新 version",
    },
    (t) => {
      const scene = storeScene(t);
      t.expect(scene.put("a", "1").header.revision, {
        en: "A new store is at revision 1. The revision in the response to put(a=1)",
        zh: "新 store 的 revision 是 1。put(a=1) 返回的 revision",
      }).toBe(2);
      scene.puts("b=2 a=3");
      scene.expectKvs({ key: "a" }, ["a=3 · created 2 · modified 4 · version 2"], {
        en: "put(a=1), put(b=2), put(a=3). The key a",
        zh: "put(a=1)、put(b=2)、put(a=3)。key a",
      });
      scene.expectKvs({ key: "b" }, ["b=2 · created 3 · modified 3 · version 1"], {
        en: "put(a=1), put(b=2), put(a=3). The key b",
        zh: "put(a=1)、put(b=2)、put(a=3)。key b",
      });
      scene.expectKvs({ key: "c" }, [], {
        en: "The key c, which was never put",
        zh: "从未写入的 key c",
      });
      scene.expectRevision(4, { en: "after three puts", zh: "三次写入之后" });
    },
  );

  lab.test(
    "store.range",
    {
      en: "A range returns its keys in order, without the end key",
      zh: "范围查询按 key 的顺序返回，不含右端",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("b=1 a/2=2 a=3 c=4 a/1=5");
      scene.expectValues({ key: "a", rangeEnd: "c" }, ["a=3", "a/1=5", "a/2=2", "b=1"], {
        en: "From a to c",
        zh: "从 a 到 c",
      });
      scene.expectValues({ key: "a/", rangeEnd: "a0" }, ["a/1=5", "a/2=2"], {
        en: "Everything that begins with a/: from a/ to a0",
        zh: "以 a/ 开头的所有 key：从 a/ 到 a0",
      });
      scene.expectValues({ key: "b", rangeEnd: "\0" }, ["b=1", "c=4"], {
        en: "From b on: rangeEnd is \\0",
        zh: "从 b 起：右端是 \\0",
      });
      scene.expectValues({ key: "c", rangeEnd: "a" }, [], {
        en: "From c to a, which is empty",
        zh: "从 c 到 a，是空范围",
      });
    },
  );

  lab.test(
    "store.limit",
    { en: "A limit shortens the list, but not the count", zh: "limit 只截断列表，不影响 count" },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 b=2 c=3");
      const asked = (request: { limit?: number; countOnly?: boolean }) => {
        const { kvs, more, count } = scene.store.range({ ...all, ...request });
        return { keys: kvs.map(({ key }) => key), more, count };
      };
      t.expect(asked({ limit: 2 }), {
        en: "Three keys, limit 2",
        zh: "三个 key，limit 为 2",
      }).toEqual({ keys: ["a", "b"], more: true, count: 3 });
      t.expect(asked({ limit: 3 }), {
        en: "Three keys, limit 3",
        zh: "三个 key，limit 为 3",
      }).toEqual({ keys: ["a", "b", "c"], more: false, count: 3 });
      t.expect(asked({ limit: 0 }), {
        en: "Three keys, limit 0: no limit",
        zh: "三个 key，limit 为 0：不限",
      }).toEqual({ keys: ["a", "b", "c"], more: false, count: 3 });
      t.expect(asked({ countOnly: true }), {
        en: "Three keys, countOnly",
        zh: "三个 key，countOnly",
      }).toEqual({ keys: [], more: false, count: 3 });
      t.expect(asked({ limit: -1 }), {
        en: "Three keys, limit -1: no limit",
        zh: "三个 key，limit 为 -1：不限",
      }).toEqual({ keys: ["a", "b", "c"], more: false, count: 3 });
      t.expect(asked({ limit: 1 }), {
        en: "Three keys, limit 1",
        zh: "三个 key，limit 为 1",
      }).toEqual({ keys: ["a"], more: true, count: 3 });
    },
  );

  lab.test(
    "store.delete",
    {
      en: "A deletion gets a revision too, and a key that comes back starts anew",
      zh: "删除也占一个 revision；再次写入的 key 从头开始",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 a=2");
      const { deleted, header } = scene.del("a");
      t.expect(
        { deleted, revision: header.revision },
        { en: "a was put at 2 and 3. deleteRange(a)", zh: "a 在 2、3 处写入。deleteRange(a)" },
      ).toEqual({ deleted: 1, revision: 4 });
      scene.expectKvs(all, [], {
        en: "Everything in the store after the deletion",
        zh: "删除之后 store 中的全部内容",
      });
      scene.put("a", "3");
      scene.expectKvs({ key: "a" }, ["a=3 · created 5 · modified 5 · version 1"], {
        en: "a was deleted at 4 and put again at 5",
        zh: "a 在 4 处删除，在 5 处再次写入",
      });
    },
  );

  lab.test(
    "store.delete-nothing",
    {
      en: "Deleting nothing changes nothing, not even the revision",
      zh: "没有删到任何 key，就什么都不改变，revision 也不变",
    },
    (t) => {
      const scene = storeScene(t);
      scene.put("a", "1");
      const { deleted, header } = scene.del("x", "y");
      t.expect(
        { deleted, revision: header.revision },
        {
          en: "a was put at 2. deleteRange from x to y",
          zh: "a 在 2 处写入。deleteRange 从 x 到 y",
        },
      ).toEqual({ deleted: 0, revision: 2 });
      scene.del("a");
      scene.del("a");
      scene.expectRevision(3, {
        en: "a was deleted at 3, then once more, when it did not exist",
        zh: "a 在 3 处删除；之后它已不存在，又删了一次",
      });
    },
  );

  lab.test(
    "store.delete-range",
    {
      en: "One request that deletes several keys gets one revision",
      zh: "一次删除多个 key，只占一个 revision",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a/1=1 a/2=2 b=3");
      const { deleted, header } = scene.del("a/", "a0");
      t.expect(
        { deleted, revision: header.revision },
        {
          en: "The store was at 4. deleteRange(a/*) with two keys",
          zh: "store 在 4。deleteRange(a/*)，其中有两个 key",
        },
      ).toEqual({ deleted: 2, revision: 5 });
      scene.expectRevision(5, { en: "after that deletion", zh: "这次删除之后" });
      scene.expectValues(all, ["b=3"], {
        en: "What is left in the store",
        zh: "store 中剩下的内容",
      });
    },
  );

  lab.test(
    "store.put-lease",
    { en: "A key has the lease of its last put, or none", zh: "key 的 lease 以最后一次写入为准" },
    (t) => {
      const scene = storeScene(t);
      scene.put("a", "1", 7);
      scene.put("a", "1");
      scene.expectKvs({ key: "a" }, ["a=1 · created 2 · modified 3 · version 2"], {
        en: "put(a=1) with lease 7, then put(a=1) without a lease. The key a",
        zh: "先用租约 7 put(a=1)，再不带租约 put(a=1)。key a",
      });
    },
  );

  lab.test(
    "store.prev-kv",
    {
      en: "prevKv is returned only if the request asked for it",
      zh: "请求了 prevKv，才返回之前的内容",
    },
    (t) => {
      const scene = storeScene(t);
      const first = scene.act("put(a=1, prevKv)", (store) =>
        store.put({ key: "a", value: "1", prevKv: true }),
      );
      const second = scene.act("put(a=2, prevKv)", (store) =>
        store.put({ key: "a", value: "2", prevKv: true }),
      );
      t.expect([kvText(first.prevKv), kvText(second.prevKv)], {
        en: "prevKv of put(a=1), then of put(a=2)",
        zh: "先后 put(a=1)、put(a=2)，各自的 prevKv",
      }).toEqual(["nothing", "a=1 · created 2 · modified 2 · version 1"]);
      t.expect(kvText(scene.put("a", "2").prevKv), {
        en: "prevKv of put(a=2), which did not ask for it",
        zh: "没有请求 prevKv 的 put(a=2)，它的 prevKv",
      }).toBe("nothing");
      t.expect(scene.del("a").prevKvs.map(kvText), {
        en: "prevKvs of deleteRange(a), which did not ask for them",
        zh: "没有请求 prevKv 的 deleteRange(a)，它的 prevKvs",
      }).toEqual([]);
      scene.puts("a=3 b=1");
      const { prevKvs } = scene.act("deleteRange(everything, prevKv)", (store) =>
        store.deleteRange({ ...all, prevKv: true }),
      );
      t.expect(prevKvs.map(kvText), {
        en: "prevKvs of deleting everything",
        zh: "删除全部时的 prevKvs",
      }).toEqual([
        "a=3 · created 6 · modified 6 · version 1",
        "b=1 · created 7 · modified 7 · version 1",
      ]);
    },
  );

  lab.test(
    "store.committed",
    {
      en: "committed is called once per transaction, with all events and their prevKv",
      zh: "每个有改动的事务完成之后，调用一次 committed，参数是所有事件和它们的 prevKv",
    },
    (t) => {
      const calls: string[] = [];
      const scene = new Scene(t, (config) => {
        const store = new t.student.store.Store(config);
        return Object.assign(store, {
          committed: (events: readonly EtcdEvent[]) => {
            const { revision } = store.range({ key: "no such key" }).header;
            calls.push(`store at ${revision}: ${events.map(eventTextWithBefore).join(", ")}`);
          },
        });
      });
      scene.puts("a=1 a=2 b=3");
      scene.del("x");
      scene.del("a", "c");
      t.expect(calls, {
        en: "put(a=1), put(a=2), put(b=3), deleteRange(x), which does not exist, deleteRange from a to c. For each call of committed: the store's revision at that moment, and the events with their prevKv (was …)",
        zh: "put(a=1)、put(a=2)、put(b=3)，deleteRange(x)（x 不存在），deleteRange 从 a 到 c。对 committed 的每次调用：当时 store 的 revision，以及各个事件和它的 prevKv（was …）",
      }).toEqual([
        "store at 2: 2: PUT a=1",
        "store at 3: 3: PUT a=2 (was 1)",
        "store at 4: 4: PUT b=3",
        "store at 5: 5: DELETE a (was 2), 5: DELETE b (was 3)",
      ]);
    },
  );

  lab.test(
    "store.deleted-keys",
    {
      en: "Deleted keys count neither toward a limit nor toward a later deletion",
      zh: "已删除的 key 不占 limit 的名额，也不会再被删一次",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 b=2 c=3");
      scene.del("a");
      scene.del("c");
      const { kvs, more, count } = scene.store.range({ ...all, limit: 1 });
      t.expect(
        { keys: kvs.map(({ key }) => key), more, count },
        {
          en: "a, b and c were put, then a and c were deleted. A range of everything with limit 1",
          zh: "写入 a、b、c 之后删除了 a 和 c。以 limit 1 查询全部",
        },
      ).toEqual({ keys: ["b"], more: false, count: 1 });
      t.expect(scene.del("a", "d").deleted, {
        en: "Only b is left. The number of keys that deleteRange from a to d deletes",
        zh: "只剩下 b。deleteRange 从 a 到 d 删除的 key 数",
      }).toBe(1);
      t.expect(kvText(scene.store.put({ key: "b", value: "4", prevKv: true }).prevKv), {
        en: "b was deleted. prevKv of put(b=4)",
        zh: "b 已删除。put(b=4) 的 prevKv",
      }).toBe("nothing");
    },
  );

  lab.test(
    "store.records",
    {
      en: "Each change is a record in the backend, and a tombstone has only a key and a revision",
      zh: "每次改动都是 backend 里的一条记录；墓碑只有 key 和 revision",
    },
    (t) => {
      const scene = storeScene(t);
      scene.put("a", "1", 7);
      scene.put("b", "");
      scene.del("a", "c");
      t.expect(
        scene.store.backend
          .since(0)
          .map(
            ({ revision, kv, tombstone }) =>
              `${revision.main}.${revision.sub}: ${tombstone ? "tombstone " : ""}${kvText(kv)}`,
          ),
        {
          en: "put(a=1) with lease 7, put(b) with an empty value, deleteRange from a to c. The records in the backend",
          zh: "用租约 7 put(a=1)，put(b) 的值为空，再 deleteRange 从 a 到 c。backend 里的记录",
        },
      ).toEqual([
        "2.0: a=1 · created 2 · modified 2 · version 1 · lease 7",
        "3.0: b= · created 3 · modified 3 · version 1",
        "4.0: tombstone a= · created 0 · modified 4 · version 0",
        "4.1: tombstone b= · created 0 · modified 4 · version 0",
      ]);
    },
  );

  lab.test(
    "store.past",
    {
      en: "A range at an old revision shows the store as it was then",
      zh: "在旧 revision 上查询，看到的是当时的 store",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 b=2 a=3");
      scene.del("b");
      scene.put("c", "4");
      const shows = (revision: number, expected: string[]) =>
        scene.expectKvs({ ...all, revision }, expected, {
          en: `put(a=1) at 2, put(b=2) at 3, put(a=3) at 4, delete(b) at 5, put(c=4) at 6. Everything at revision ${revision}`,
          zh: `2：put(a=1)，3：put(b=2)，4：put(a=3)，5：delete(b)，6：put(c=4)。revision ${revision} 时的全部内容`,
        });
      shows(1, []);
      shows(2, ["a=1 · created 2 · modified 2 · version 1"]);
      shows(4, [
        "a=3 · created 2 · modified 4 · version 2",
        "b=2 · created 3 · modified 3 · version 1",
      ]);
      shows(5, ["a=3 · created 2 · modified 4 · version 2"]);
      shows(0, [
        "a=3 · created 2 · modified 4 · version 2",
        "c=4 · created 6 · modified 6 · version 1",
      ]);
      shows(-1, [
        "a=3 · created 2 · modified 4 · version 2",
        "c=4 · created 6 · modified 6 · version 1",
      ]);
      const { header, count } = scene.store.range({ ...all, revision: 4, limit: 1 });
      t.expect(
        { revision: header.revision, count },
        {
          en: "A range at revision 4: the header must contain the current revision, the count must be that of revision 4",
          zh: "在 revision 4 上查询：header 里是当前的 revision，count 是 revision 4 时的数量",
        },
      ).toEqual({ revision: 6, count: 2 });
    },
  );

  lab.test(
    "store.refuses",
    {
      en: "Future revisions and empty keys are refused",
      zh: "不能读取未来的 revision，key 不能为空",
    },
    (t) => {
      const scene = storeScene(t);
      scene.put("a", "1");
      scene.expectRefused("ErrFutureRev", (store) => store.range({ key: "a", revision: 3 }), {
        en: "range(a) at 3, while the store is at 2",
        zh: "store 在 2 时，range(a) 指定 revision 3",
      });
      scene.expectRefused("ErrEmptyKey", (store) => store.range({ key: "", rangeEnd: "\0" }), {
        en: "range of the empty key",
        zh: "对空 key 的 range",
      });
      scene.expectRefused("ErrEmptyKey", (store) => store.put({ key: "", value: "1" }), {
        en: "put of the empty key",
        zh: "对空 key 的 put",
      });
      scene.expectRefused(
        "ErrEmptyKey",
        (store) => store.deleteRange({ key: "", rangeEnd: "\0" }),
        { en: "deleteRange of the empty key", zh: "对空 key 的 deleteRange" },
      );
      scene.expectRevision(2, {
        en: "after requests that were refused",
        zh: "几次请求都被拒绝之后",
      });
    },
  );
}
