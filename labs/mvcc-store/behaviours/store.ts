import type { EtcdEvent } from "@reconcile/api";
import { Scene, all, storeScene } from "./scene";
import type { Builder, Context } from "./student";
import { eventTextWithBefore, kvText } from "./words";

/** Creates a store that adds a line to `calls` for each call of `committed`. */
function recordCommits(t: Context, calls: string[]) {
  return new Scene(t, (config) => {
    const store = new t.student.store.Store(config);
    return Object.assign(store, {
      committed: (events: readonly EtcdEvent[]) => {
        const { revision } = store.range({ key: "no such key" }).header;
        calls.push(`store at ${revision}: ${events.map(eventTextWithBefore).join(", ")}`);
      },
    });
  });
}

export function putTests(lab: Builder): void {
  lab.test(
    "store.put",
    {
      en: "Every put gets a new revision of the store and a new version of its key",
      zh: "每次写入都使 store 的 revision 和该 key 的 version 加一",
    },
    (t) => {
      const scene = storeScene(t);
      t.expect(scene.put("a", "1").header.revision, {
        en: "A new store is at revision 1, so the first put should return revision 2",
        zh: "新 store 的 revision 是 1，第一次 put 应返回 revision 2",
      }).toBe(2);
      scene.puts("b=2 a=3");
      scene.expectKvs({ key: "a" }, ["a=3 · created 2 · modified 4 · version 2"], {
        en: 'After put(a=1), put(b=2) and put(a=3), key "a" should be at version 2',
        zh: "依次 put(a=1)、put(b=2)、put(a=3) 之后，a 的 version 应是 2",
      });
      scene.expectKvs({ key: "b" }, ["b=2 · created 3 · modified 3 · version 1"], {
        en: 'After put(a=1), put(b=2) and put(a=3), key "b" should be at version 1',
        zh: "依次 put(a=1)、put(b=2)、put(a=3) 之后，b 的 version 应是 1",
      });
      scene.expectKvs({ key: "c" }, [], {
        en: 'Key "c" was never put, so a read should find nothing',
        zh: "key c 从未写入，不应读到任何内容",
      });
      scene.expectRevision(4, { en: "after three puts", zh: "三次写入之后" });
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
        en: 'Key "a" was put with lease 7, then without a lease. It should now have no lease',
        zh: "a 先带租约 7 写入，再不带租约写入，此时不应再有租约",
      });
    },
  );

  lab.test(
    "store.put-event",
    {
      en: "A put's event always has the previous state, and its response only on request",
      zh: "put 的事件总是带有之前的状态，响应则只在请求时才带",
    },
    (t) => {
      const calls: string[] = [];
      const scene = recordCommits(t, calls);
      scene.put("a", "1", 7);
      const asked = scene.act("put(a=2, prevKv)", (store) =>
        store.put({ key: "a", value: "2", prevKv: true }),
      );
      t.expect(kvText(asked.prevKv), {
        en: 'Key "a" was put with lease 7. A second put requested prevKv, so it should return that state',
        zh: "a 已带租约 7 写入。第二次 put 请求了 prevKv，应返回之前的状态",
      }).toBe("a=1 · created 2 · modified 2 · version 1 · lease 7");
      t.expect(kvText(scene.put("a", "3").prevKv), {
        en: "A third put did not request prevKv, so it should not return it",
        zh: "第三次 put 没有请求 prevKv，不应返回它",
      }).toBe("nothing");
      t.expect(calls, {
        en: 'Each of three puts should record one event, with prevKv (shown as "was") if the key existed. Events',
        zh: "三次 put 应各记录一个事件；key 原先存在时，事件要带 prevKv（显示为 was）。实际的事件",
      }).toEqual([
        "store at 2: 2: PUT a=1",
        "store at 3: 3: PUT a=2 (was 1)",
        "store at 4: 4: PUT a=3 (was 2)",
      ]);
    },
  );
}

export function storeTests(lab: Builder): void {
  lab.test(
    "store.range",
    {
      en: "A range returns its keys in order, without the end key",
      zh: "范围查询按 key 的顺序返回，不含终点",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("b=1 a/2=2 a=3 c=4 a/1=5");
      scene.expectValues({ key: "a", rangeEnd: "c" }, ["a=3", "a/1=5", "a/2=2", "b=1"], {
        en: 'A range from "a" to "c" should return its keys in order, without "c"',
        zh: "从 a 到 c 的范围应按顺序返回，不含 c",
      });
      scene.expectValues({ key: "a/", rangeEnd: "a0" }, ["a/1=5", "a/2=2"], {
        en: 'A range from "a/" to "a0" should return the keys with the prefix "a/"',
        zh: "从 a/ 到 a0 的范围应返回以 a/ 开头的 key",
      });
      scene.expectValues({ key: "b", rangeEnd: "\0" }, ["b=1", "c=4"], {
        en: 'A range from "b" with rangeEnd \\0 should return every key from "b" on',
        zh: "起点为 b、rangeEnd 为 \\0 的范围应返回从 b 起的所有 key",
      });
      scene.expectValues({ key: "c", rangeEnd: "a" }, [], {
        en: 'A range from "c" to "a" should be empty',
        zh: "从 c 到 a 的范围应为空",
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
        en: "With three keys and limit 2, range should return two, set more to true, and count all three",
        zh: "共三个 key，limit 为 2：应返回两个，more 为 true，count 为 3",
      }).toEqual({ keys: ["a", "b"], more: true, count: 3 });
      t.expect(asked({ limit: 3 }), {
        en: "With three keys and limit 3, range should return all three, and more should be false",
        zh: "共三个 key，limit 为 3：应全部返回，more 为 false",
      }).toEqual({ keys: ["a", "b", "c"], more: false, count: 3 });
      t.expect(asked({ limit: 0 }), {
        en: "Limit 0 means no limit, so range should return all three keys",
        zh: "limit 为 0 表示不限，应返回全部三个 key",
      }).toEqual({ keys: ["a", "b", "c"], more: false, count: 3 });
      t.expect(asked({ countOnly: true }), {
        en: "With countOnly, range should count the three keys but return none",
        zh: "指定 countOnly 时，应只返回数量 3，不返回 key",
      }).toEqual({ keys: [], more: false, count: 3 });
      t.expect(asked({ limit: -1 }), {
        en: "Limit -1 means no limit, so range should return all three keys",
        zh: "limit 为 -1 表示不限，应返回全部三个 key",
      }).toEqual({ keys: ["a", "b", "c"], more: false, count: 3 });
      t.expect(asked({ limit: 1 }), {
        en: "With three keys and limit 1, range should return one, set more to true, and count all three",
        zh: "共三个 key，limit 为 1：应返回一个，more 为 true，count 为 3",
      }).toEqual({ keys: ["a"], more: true, count: 3 });
    },
  );

  lab.test(
    "store.delete",
    {
      en: "A deletion gets a revision, and a recreated key starts at version 1",
      zh: "删除也占一个 revision；重建的 key 从 version 1 开始",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 a=2");
      const { deleted, header } = scene.del("a");
      t.expect(
        { deleted, revision: header.revision },
        {
          en: 'Key "a" was put at revisions 2 and 3. deleteRange(a) should delete one key at revision 4',
          zh: "key a 在 revision 2、3 写入。deleteRange(a) 应在 revision 4 删除一个 key",
        },
      ).toEqual({ deleted: 1, revision: 4 });
      scene.expectKvs(all, [], {
        en: 'Key "a" should be gone after the deletion. Remaining keys',
        zh: "删除之后不应再有 a。剩下的 key",
      });
      scene.put("a", "3");
      scene.expectKvs({ key: "a" }, ["a=3 · created 5 · modified 5 · version 1"], {
        en: 'Key "a" was deleted at revision 4 and put again at 5. It should be a new key at version 1',
        zh: "key a 在 revision 4 删除，在 5 再次写入。它应是一个新 key，version 为 1",
      });
    },
  );

  lab.test(
    "store.delete-nothing",
    {
      en: "Deleting nothing changes nothing, not even the revision",
      zh: "删除没有匹配任何 key 时不产生改动，revision 也不变",
    },
    (t) => {
      const scene = storeScene(t);
      scene.put("a", "1");
      const { deleted, header } = scene.del("x", "y");
      t.expect(
        { deleted, revision: header.revision },
        {
          en: "A deleteRange that matches no keys should leave the revision at 2",
          zh: "deleteRange 没有匹配任何 key，revision 应保持为 2",
        },
      ).toEqual({ deleted: 0, revision: 2 });
      scene.del("a");
      scene.del("a");
      scene.expectRevision(3, {
        en: 'after key "a" was deleted twice (the second deletion should change nothing)',
        zh: "两次删除 a 之后（第二次不应有任何改动）",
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
          en: 'The store was at revision 4. Deleting the two keys under "a/" should use one revision',
          zh: "store 的 revision 原为 4。删除 a/ 下的两个 key 只应占用一个 revision",
        },
      ).toEqual({ deleted: 2, revision: 5 });
      scene.expectRevision(5, {
        en: "after one request deleted two keys",
        zh: "一个请求删除两个 key 之后",
      });
      scene.expectValues(all, ["b=3"], {
        en: 'Only the keys under "a/" should have been deleted. Remaining keys',
        zh: "只应删除 a/ 下的 key。剩下的 key",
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
      t.expect(
        { "put(a=1)": kvText(first.prevKv), "put(a=2)": kvText(second.prevKv) },
        {
          en: "With prevKv requested, a put should return the key's previous state, if there is one",
          zh: "请求了 prevKv 时，put 应返回 key 之前的状态（如果有）",
        },
      ).toEqual({ "put(a=1)": "nothing", "put(a=2)": "a=1 · created 2 · modified 2 · version 1" });
      t.expect(kvText(scene.put("a", "2").prevKv), {
        en: "A put that did not request prevKv should not return it",
        zh: "没有请求 prevKv 的 put 不应返回它",
      }).toBe("nothing");
      t.expect(scene.del("a").prevKvs.map(kvText), {
        en: "A deleteRange that did not request prevKv should return an empty prevKvs",
        zh: "没有请求 prevKv 的 deleteRange，prevKvs 应为空",
      }).toEqual([]);
      scene.puts("a=3 b=1");
      const { prevKvs } = scene.act("deleteRange(everything, prevKv)", (store) =>
        store.deleteRange({ ...all, prevKv: true }),
      );
      t.expect(prevKvs.map(kvText), {
        en: "With prevKv requested, deleteRange should return every key that it deleted",
        zh: "请求了 prevKv 时，deleteRange 应返回被删除的每个 key",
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
      const scene = recordCommits(t, calls);
      scene.puts("a=1 a=2 b=3");
      scene.del("x");
      scene.del("a", "c");
      t.expect(calls, {
        en: 'The test ran put(a=1), put(a=2) and put(b=3), deleted the missing key "x", then deleted "a" and "b" together. Each transaction that changed something should update currentRevision and then call committed() once. The events should include prevKv (shown as "was"). Calls to committed()',
        zh: "测试依次 put(a=1)、put(a=2)、put(b=3)，删除不存在的 x，再删除 a 和 b。每个有改动的事务都应在更新 currentRevision 之后调用一次 committed，事件要带上 prevKv（显示为 was）。实际的调用",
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
      en: "Deleted keys do not count toward a limit and are not deleted again",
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
          en: 'Keys "a", "b" and "c" were put, then "a" and "c" were deleted. A range over all keys with limit 1 should find only "b"',
          zh: "写入 a、b、c 之后删除了 a 和 c。以 limit 1 查询全部 key，应只找到 b",
        },
      ).toEqual({ keys: ["b"], more: false, count: 1 });
      t.expect(scene.del("a", "d").deleted, {
        en: 'Only key "b" is left, so deleteRange from "a" to "d" should delete one key',
        zh: "只剩下 b，从 a 到 d 的 deleteRange 应删除一个 key",
      }).toBe(1);
      t.expect(kvText(scene.store.put({ key: "b", value: "4", prevKv: true }).prevKv), {
        en: 'Key "b" was deleted, so put(b=4) should return no prevKv',
        zh: "b 已删除，put(b=4) 不应返回 prevKv",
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
          en: 'The test put key "a" with lease 7, put key "b" with an empty value, then deleted both. Each change should be one record. Backend records',
          zh: "测试带租约 7 写入 a，向 b 写入空值，再删除两者。每次改动应对应一条记录。backend 里的记录",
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
          en: `The test ran put(a=1), put(b=2), put(a=3), delete(b) and put(c=4) at revisions 2 to 6. A read at revision ${revision} should return the keys as they were then`,
          zh: `测试在 revision 2～6 依次执行 put(a=1)、put(b=2)、put(a=3)、delete(b)、put(c=4)。读取 revision ${revision} 应返回当时的内容`,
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
          en: "A read at revision 4 should count the keys as of revision 4, but have the current revision in its header",
          zh: "读取 revision 4 时，count 应是当时的数量，header 里应是当前的 revision",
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
      t.expect(scene.store.range({ key: "a", revision: 2 }).count, {
        en: 'The key "a" was put at revision 2, which is the current one. A read at revision 2 should find it',
        zh: "a 在 revision 2 写入，这也是当前的 revision。读取 revision 2 应能读到它",
      }).toBe(1);
      scene.expectRefused("ErrFutureRev", (store) => store.range({ key: "a", revision: 3 }), {
        en: "A read at revision 3, while the store is at 2,",
        zh: "store 的 revision 是 2 时读取 revision 3",
      });
      scene.expectRefused("ErrEmptyKey", (store) => store.range({ key: "", rangeEnd: "\0" }), {
        en: "A range with an empty key",
        zh: "对空 key 的 range",
      });
      scene.expectRefused("ErrEmptyKey", (store) => store.put({ key: "", value: "1" }), {
        en: "A put with an empty key",
        zh: "对空 key 的 put",
      });
      scene.expectRefused(
        "ErrEmptyKey",
        (store) => store.deleteRange({ key: "", rangeEnd: "\0" }),
        { en: "A deleteRange with an empty key", zh: "对空 key 的 deleteRange" },
      );
      scene.expectRevision(2, {
        en: "after requests that were rejected",
        zh: "几次请求都被拒绝之后",
      });
    },
  );
}
