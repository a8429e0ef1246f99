import { all, storeScene } from "./scene";
import type { Builder } from "./student";

export function compactionTests(lab: Builder): void {
  lab.test(
    "store.compact",
    {
      en: "After a compaction you can read at its revision, but not before",
      zh: "压缩之后，该 revision 仍可读，更早的不行",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 a=2 b=3 a=4");
      scene.compact(4);
      const done = {
        en: "put(a=1) at 2, put(a=2) at 3, put(b=3) at 4, put(a=4) at 5; compact(4)",
        zh: "2：put(a=1)，3：put(a=2)，4：put(b=3)，5：put(a=4)；compact(4)",
      };
      scene.expectRefused("ErrCompacted", (store) => store.range({ ...all, revision: 3 }), {
        en: "a range at 3 after compact(4)",
        zh: "compact(4) 之后在 3 上查询",
      });
      scene.expectKvs(
        { ...all, revision: 4 },
        ["a=2 · created 2 · modified 3 · version 2", "b=3 · created 4 · modified 4 · version 1"],
        { en: `${done.en}. Everything at 4`, zh: `${done.zh}。revision 4 时的全部内容` },
      );
      scene.expectKvs(
        all,
        ["a=4 · created 2 · modified 5 · version 3", "b=3 · created 4 · modified 4 · version 1"],
        { en: `${done.en}. Everything now`, zh: `${done.zh}。现在的全部内容` },
      );
      scene.expectRevision(5, { en: "a compaction is not a change", zh: "压缩不算改动" });
      scene.expectValues({ ...all, revision: -1 }, ["a=4", "b=3"], {
        en: `${done.en}. Everything at revision -1, which means now`,
        zh: `${done.zh}。revision 为 -1（即当前）时的全部内容`,
      });
      scene.expectRefused("ErrCompacted", (store) => store.range({ ...all, revision: 1 }), {
        en: "A range at 1 after compact(4)",
        zh: "compact(4) 之后在 1 上查询",
      });
    },
  );

  lab.test(
    "store.compact-refuses",
    {
      en: "You cannot compact the same revision twice, an older one, or a future one",
      zh: "已压缩的位置不能再压缩，未来的 revision 也不能",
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
        en: "compact(5), while the store is at 4",
        zh: "store 在 4 时 compact(5)",
      });
      scene.expectRefused("ErrCompacted", (store) => store.range({ key: "a", revision: 2 }), {
        en: "A range at 2 after compact(3) and the refused compactions",
        zh: "compact(3) 和几次被拒绝的压缩之后，在 2 上查询",
      });
      scene.compact(4);
      scene.expectValues(all, ["a=3"], {
        en: "The store is at 4. Everything in it after compact(3) and compact(4)",
        zh: "store 在 4，先后 compact(3)、compact(4)，之后的全部内容",
      });
    },
  );

  lab.test(
    "store.compact-deleted",
    {
      en: "A key that was deleted before a compaction can come back",
      zh: "压缩之前删掉的 key 可以重新写入",
    },
    (t) => {
      const scene = storeScene(t);
      scene.puts("a=1 b=2");
      scene.del("a");
      scene.compact(3);
      scene.expectValues({ ...all, revision: 3 }, ["a=1", "b=2"], {
        en: "a was deleted at 4; compact(3). Everything at 3, when a still existed",
        zh: "a 在 4 处删除；compact(3)。revision 3 时（它还在）的全部内容",
      });
      scene.compact(4);
      scene.expectValues({ ...all, revision: 4 }, ["b=2"], {
        en: "a was deleted at 4; compact(4). Everything at 4",
        zh: "a 在 4 处删除；compact(4)。revision 4 时的全部内容",
      });
      scene.put("b", "3");
      scene.compact(5);
      scene.put("a", "4");
      scene.expectKvs({ key: "a" }, ["a=4 · created 6 · modified 6 · version 1"], {
        en: "a was deleted at 4, compact(5), put(a=4) at 6. The key a",
        zh: "a 在 4 处删除，compact(5)，6：put(a=4)。key a",
      });
      scene.expectValues({ ...all, revision: 5 }, ["b=3"], {
        en: "The same. Everything at 5",
        zh: "同上。revision 5 时的全部内容",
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
        en: "put(a=1) at 2, put(a=2) at 3, put(b=3) at 4, delete(b) at 5, put(c=4) at 6; compact(6)",
        zh: "2：put(a=1)，3：put(a=2)，4：put(b=3)，5：delete(b)，6：put(c=4)；compact(6)",
      };
      const { backend, index } = scene.store;
      t.expect(
        backend.since(0).map(({ revision, kv }) => `${revision.main}: ${kv.key}`),
        {
          en: `${done.en}. The records that the backend still has`,
          zh: `${done.zh}。backend 里剩下的记录`,
        },
      ).toEqual(["3: a", "6: c"]);
      t.expect(
        [...index.ascend()].map(([key]) => key),
        {
          en: `${done.en}. The keys that are still in the index: b must be gone`,
          zh: `${done.zh}。索引里剩下的 key，其中不应再有 b`,
        },
      ).toEqual(["a", "c"]);
    },
  );

  lab.test(
    "store.compact-many",
    {
      en: "A compaction handles every key, also when several share a revision",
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
          en: "a, b, c and d were put at 2, a and b deleted at 3, d put at 4. What is left after compact(4)",
          zh: "2：写入 a、b、c、d，3：删除 a 和 b，4：写入 d。compact(4) 之后剩下的内容",
        },
      ).toEqual({ backend: ["2: c", "4: d"], index: ["c", "d"] });
    },
  );
}
