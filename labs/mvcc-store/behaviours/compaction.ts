import { all, storeScene } from "./scene";
import type { Builder } from "./student";

export function compactionTests(lab: Builder): void {
  lab.test(
    "store.compact",
    {
      en: "After a compaction, its revision can be read but earlier ones cannot",
      zh: "压缩之后，该 revision 仍可读，更早的不行",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 a=2 b=3 a=4");
      scene.compact(4);
      const done = {
        en: "The test ran put(a=1), put(a=2), put(b=3) and put(a=4) at revisions 2 to 5, then compact(4)",
        zh: "测试在 revision 2～5 依次执行 put(a=1)、put(a=2)、put(b=3)、put(a=4)，然后 compact(4)",
      };
      scene.expectRefused("ErrCompacted", (store) => store.range({ ...all, revision: 3 }), {
        en: "A read at revision 3 after compact(4)",
        zh: "compact(4) 之后读取 revision 3",
      });
      scene.expectKvs(
        { ...all, revision: 4 },
        ["a=2 · created 2 · modified 3 · version 2", "b=3 · created 4 · modified 4 · version 1"],
        {
          en: `${done.en}. Revision 4 should still be readable. Keys at revision 4`,
          zh: `${done.zh}。revision 4 应当仍然可读。当时的内容`,
        },
      );
      scene.expectKvs(
        all,
        ["a=4 · created 2 · modified 5 · version 3", "b=3 · created 4 · modified 4 · version 1"],
        {
          en: `${done.en}. The current state should be unaffected. Current keys`,
          zh: `${done.zh}。当前状态不应受影响。当前的内容`,
        },
      );
      scene.expectRevision(5, {
        en: "after a compaction (which should not change the revision)",
        zh: "压缩之后（压缩不应改变 revision）",
      });
      scene.expectValues({ ...all, revision: -1 }, ["a=4", "b=3"], {
        en: `${done.en}. A read at revision -1 should return the current keys`,
        zh: `${done.zh}。读取 revision -1 应返回当前的内容`,
      });
      scene.expectRefused("ErrCompacted", (store) => store.range({ ...all, revision: 1 }), {
        en: "A read at revision 1 after compact(4)",
        zh: "compact(4) 之后读取 revision 1",
      });
    },
  );

  lab.test(
    "store.compact-refuses",
    {
      en: "You cannot compact the same revision twice, an older one, or a future one",
      zh: "不能重复压缩，也不能压缩到更早或未来的 revision",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 a=2 a=3");
      scene.compact(3);
      scene.expectRefused("ErrCompacted", (store) => store.compact(3), {
        en: "compact(3) after compact(3)",
        zh: "compact(3) 之后再 compact(3)",
      });
      scene.expectRefused("ErrCompacted", (store) => store.compact(2), {
        en: "compact(2) after compact(3)",
        zh: "compact(3) 之后再 compact(2)",
      });
      scene.expectRefused("ErrFutureRev", (store) => store.compact(5), {
        en: "compact(5), while the store is at revision 4,",
        zh: "store 的 revision 是 4 时调用 compact(5)",
      });
      scene.expectRefused("ErrCompacted", (store) => store.range({ key: "a", revision: 2 }), {
        en: "A read at revision 2, after compact(3) and the rejected compactions,",
        zh: "在 compact(3) 和几次被拒绝的压缩之后读取 revision 2",
      });
      scene.compact(4);
      scene.expectValues(all, ["a=3"], {
        en: "The store is at revision 4. compact(3) and compact(4) should leave the current keys intact",
        zh: "store 的 revision 是 4。先后 compact(3)、compact(4)，当前的内容不应改变",
      });
    },
  );

  lab.test(
    "store.compact-deleted",
    {
      en: "A key that was deleted before a compaction can be created again",
      zh: "压缩之前删掉的 key 可以重新写入",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 b=2");
      scene.del("a");
      scene.compact(3);
      scene.expectValues({ ...all, revision: 3 }, ["a=1", "b=2"], {
        en: 'Key "a" was deleted at revision 4. After compact(3), a read at revision 3 should still find it',
        zh: "key a 在 revision 4 被删除。compact(3) 之后，读取 revision 3 仍应读到它",
      });
      scene.compact(4);
      scene.expectValues({ ...all, revision: 4 }, ["b=2"], {
        en: 'Key "a" was deleted at revision 4. After compact(4), a read at revision 4 should not find it',
        zh: "key a 在 revision 4 被删除。compact(4) 之后，读取 revision 4 不应读到它",
      });
      scene.put("b", "3");
      scene.compact(5);
      try {
        scene.store.range({ key: "b" });
      } catch {
        t.fail({
          en: 'compact(5) should remove the deleted key "a" and keep "b", but "b" can no longer be read. Did the compaction skip "b"? That happens if you delete from the index while you iterate over it.',
          zh: "compact(5) 应移除已删除的键 a 并保留 b，但 b 已经读不出来了。压缩是不是跳过了 b？一边遍历索引一边从中删除，就会出现这种情况。",
        });
      }
      scene.put("a", "4");
      scene.expectKvs({ key: "a" }, ["a=4 · created 6 · modified 6 · version 1"], {
        en: 'Key "a" was deleted at revision 4, and put again at 6 after compact(5). It should be a new key at version 1',
        zh: "key a 在 revision 4 被删除，compact(5) 之后又在 6 写入。它应是一个新 key，version 为 1",
      });
      scene.expectValues({ ...all, revision: 5 }, ["b=3"], {
        en: 'Key "a" was deleted at revision 4 and put again at 6. A read at revision 5 should not find it',
        zh: "key a 在 revision 4 被删除，在 6 再次写入。读取 revision 5 不应读到它",
      });
    },
  );

  lab.test(
    "store.compact-frees",
    {
      en: "After a compaction, the index and the backend keep only what can still be read",
      zh: "再也读不到的内容，会从索引和 backend 里删除",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 a=2 b=3");
      scene.del("b");
      scene.put("c", "4");
      scene.compact(6);
      const done = {
        en: "The test ran put(a=1), put(a=2), put(b=3), delete(b) and put(c=4) at revisions 2 to 6, then compact(6)",
        zh: "测试在 revision 2～6 依次执行 put(a=1)、put(a=2)、put(b=3)、delete(b)、put(c=4)，然后 compact(6)",
      };
      const { backend, index } = scene.store;
      t.expect(
        backend.since(0).map(({ revision, kv }) => `${revision.main}: ${kv.key}`),
        {
          en: `${done.en}. The backend should keep only the latest records of keys "a" and "c"`,
          zh: `${done.zh}。backend 只应保留 a 和 c 的最新记录`,
        },
      ).toEqual(["3: a", "6: c"]);
      t.expect(
        [...index.ascend()].map(([key]) => key),
        {
          en: `${done.en}. Key "b" should be gone from the index. Keys in the index`,
          zh: `${done.zh}。索引里剩下的 key，其中不应再有 b`,
        },
      ).toEqual(["a", "c"]);
    },
  );

  lab.test(
    "store.compact-many",
    {
      en: "Compaction handles every key, even when several share a revision",
      zh: "压缩要处理每个 key，同一个 revision 里的多个 key 也不例外",
    },
    (t) => {
      const scene = storeScene(t);
      scene.act("one transaction: put a, b, c and d", (store) =>
        store.write((txn) => ["a", "b", "c", "d"].map((key) => txn.put({ key, value: "1" }))),
      );
      scene.del("a", "c");
      scene.put("d", "2");
      scene.compact(4);
      const { backend, index } = scene.store;
      t.expect(
        {
          backend: backend.since(0).map(({ revision, kv }) => `${revision.main}: ${kv.key}`),
          index: [...index.ascend()].map(([key]) => key),
        },
        {
          en: 'Keys "a", "b", "c" and "d" were put at revision 2. Then "a" and "b" were deleted at revision 3, and "d" was put again at 4. compact(4) should leave only "c" and the latest record of "d"',
          zh: "a、b、c、d 在 revision 2 写入，a、b 在 3 被删除，d 在 4 再次写入。compact(4) 之后只应剩下 c 和最新的 d",
        },
      ).toEqual({ backend: ["2: c", "4: d"], index: ["c", "d"] });
    },
  );
}
