import { booleanType, checkReturnType } from "@/labs/world/testing/return-type";
import { frozen } from "@/labs/world/testing/given";
import type { Revision } from "../solution/backend";
import type { Builder, Context } from "./student";

/** `4`, or `4.1`. */
const text = ({ main, sub }: Revision) => `${main}.${sub}`;
const at = (main: number, sub = 0): Revision => frozen({ main, sub });

/** A key's index after some puts and tombstones: `2 4 -6 8` was put at 2, 4 and 8 and deleted at 6. */
function indexOf(t: Context, history: string) {
  const index = new t.student.key_index.KeyIndex();
  for (const step of history.split(" ")) {
    const [main, sub = 0] = step.replace("-", "").split(".").map(Number) as [number, number?];
    if (step.startsWith("-")) index.tombstone(at(main, sub));
    else index.put(at(main, sub));
  }
  return index;
}

type Index = ReturnType<typeof indexOf>;

function stateText(index: Index, atRev: number): string {
  const state = index.get(atRev);
  return state === undefined
    ? "does not exist"
    : `modified ${text(state.modified)} · created ${text(state.created)} · version ${state.version}`;
}

function expectStates(
  t: Context,
  index: Index,
  history: { en: string; zh: string },
  expected: Readonly<Record<number, string>>,
): void {
  for (const [atRev, state] of Object.entries(expected)) {
    t.expect(stateText(index, Number(atRev)), {
      en: `${history.en}. get(${atRev}) returned the wrong state`,
      zh: `${history.zh}。get(${atRev}) 返回的状态有误`,
    }).toBe(state);
  }
}

export function pastTests(lab: Builder): void {
  lab.test(
    "index.put",
    {
      en: "The index finds the revision and version of a key at any point in time",
      zh: "key 的索引记录它的各个 revision，并能给出当时的 version",
    },
    (t) => {
      expectStates(
        t,
        indexOf(t, "2 4 7"),
        { en: "The key was put at revisions 2, 4 and 7", zh: "key 在 revision 2、4、7 写入" },
        {
          7: "modified 7.0 · created 2.0 · version 3",
          9: "modified 7.0 · created 2.0 · version 3",
          5: "modified 4.0 · created 2.0 · version 2",
          2: "modified 2.0 · created 2.0 · version 1",
          1: "does not exist",
        },
      );
    },
  );

  lab.test(
    "index.sub",
    {
      en: "The index keeps each put's sub revision",
      zh: "索引保留每次写入的 sub 编号",
    },
    (t) => {
      expectStates(
        t,
        indexOf(t, "3.2 5.1"),
        {
          en: "The key was put at revisions 3.2 and 5.1 (main.sub)",
          zh: "key 在 revision 3.2 和 5.1（main.sub）写入",
        },
        {
          5: "modified 5.1 · created 3.2 · version 2",
          4: "modified 3.2 · created 3.2 · version 1",
        },
      );
    },
  );
}

export function generationTests(lab: Builder): void {
  lab.test(
    "index.tombstone",
    {
      en: "A tombstone ends a generation; the next put begins a new one",
      zh: "墓碑结束一个 generation；下一次写入开启新的 generation",
    },
    (t) => {
      const index = indexOf(t, "2 4");
      t.expect(index.tombstone(at(6)), {
        en: "The key was put at revisions 2 and 4. It exists, so tombstone(6.0) should return true",
        zh: "key 在 revision 2、4 写入。它仍然存在，所以 tombstone(6.0) 应返回 true",
      }).toBe(true);
      const deleted = {
        en: "The key was put at revisions 2 and 4, and deleted at 6",
        zh: "key 在 revision 2、4 写入，在 6 删除",
      };
      expectStates(t, index, deleted, {
        5: "modified 4.0 · created 2.0 · version 2",
        6: "does not exist",
        9: "does not exist",
      });
      t.expect(index.tombstone(at(7)), {
        en: `${deleted.en}. It no longer exists, so tombstone(7.0) should return false`,
        zh: `${deleted.zh}。它已不存在，所以 tombstone(7.0) 应返回 false`,
      }).toBe(false);
      index.put(at(8));
      expectStates(
        t,
        index,
        { en: `${deleted.en}. It was put again at 8`, zh: `${deleted.zh}，随后在 8 再次写入` },
        {
          8: "modified 8.0 · created 8.0 · version 1",
          7: "does not exist",
          5: "modified 4.0 · created 2.0 · version 2",
        },
      );
    },
  );

  lab.test(
    "index.tombstone-refused",
    {
      en: "A tombstone for a key that does not exist changes nothing",
      zh: "key 不存在时，tombstone 不做任何改动",
    },
    (t) => {
      const fresh = new t.student.key_index.KeyIndex();
      t.expect(
        { returned: fresh.tombstone(at(2)), isEmpty: fresh.isEmpty },
        {
          en: "The key was never put, so tombstone(2.0) should return false and leave the index empty",
          zh: "key 从未写入，tombstone(2.0) 应返回 false，索引应保持为空",
        },
      ).toEqual({ returned: false, isEmpty: true });
      t.expect(indexOf(t, "2 -3 -4").since(0).map(text), {
        en: "The key was put at revision 2 and deleted at 3. Another tombstone at 4 should add nothing. Revisions",
        zh: "key 在 revision 2 写入、在 3 删除。在 4 再次调用 tombstone 不应增加记录。现有的 revision",
      }).toEqual(["2.0", "3.0"]);
    },
  );
}

export function rangeTests(lab: Builder): void {
  lab.test(
    "index.contains",
    {
      en: "A range is a single key, everything between two keys, or everything from a key on",
      zh: "范围可以是单个 key、两个 key 之间的区间，或从某个 key 起的所有 key",
    },
    (t) => {
      const keys = ["a", "a/1", "a/2", "b", "c"];
      const contained = (range: { key: string; rangeEnd?: string }) =>
        keys.filter((key) =>
          checkReturnType(t, "contains", booleanType, t.student.key_range.contains(range, key)),
        );
      const among = (range: string) => ({
        en: `contains should match only the keys in ${range}. Matches among ${keys.join(" ")}`,
        zh: `contains 只应匹配 ${range} 内的 key。${keys.join(" ")} 之中匹配到的 key`,
      });
      t.expect(contained({ key: "a" }), among('{ key: "a" }')).toEqual(["a"]);
      t.expect(contained({ key: "a", rangeEnd: "" }), among('{ key: "a", rangeEnd: "" }')).toEqual([
        "a",
      ]);
      t.expect(
        contained({ key: "a", rangeEnd: "b" }),
        among('{ key: "a", rangeEnd: "b" }'),
      ).toEqual(["a", "a/1", "a/2"]);
      t.expect(
        contained({ key: "a/", rangeEnd: "a0" }),
        among('{ key: "a/", rangeEnd: "a0" }'),
      ).toEqual(["a/1", "a/2"]);
      t.expect(
        contained({ key: "b", rangeEnd: "\0" }),
        among('{ key: "b", rangeEnd: "\\0" }'),
      ).toEqual(["b", "c"]);
      t.expect(
        contained({ key: "c", rangeEnd: "a" }),
        among('{ key: "c", rangeEnd: "a" }'),
      ).toEqual([]);
    },
  );
}

export function indexCompactionTests(lab: Builder): void {
  lab.test(
    "index.compact",
    {
      en: "compact(atRev) keeps the newest revision at or before atRev, and drops older ones",
      zh: "压缩时，保留不晚于压缩位置的最后一个 revision，更早的删除",
    },
    (t) => {
      const index = indexOf(t, "2 4 7 9");
      const available = new Set<Revision>();
      index.compact(8, available);
      const what = {
        en: "The key was put at revisions 2, 4, 7 and 9, then compacted at 8",
        zh: "key 在 revision 2、4、7、9 写入，然后 compact(8)",
      };
      t.expect([...available].map(text), {
        en: `${what.en}. available should hold only the newest revision at or before 8`,
        zh: `${what.zh}。available 里只应有不晚于 8 的最后一个 revision`,
      }).toEqual(["7.0"]);
      expectStates(t, index, what, {
        8: "modified 7.0 · created 2.0 · version 3",
        9: "modified 9.0 · created 2.0 · version 4",
        6: "does not exist",
      });
      t.expect(index.since(0).map(text), {
        en: `${what.en}. Older revisions should be gone. Remaining revisions`,
        zh: `${what.zh}。更早的 revision 应已删除。剩下的 revision`,
      }).toEqual(["7.0", "9.0"]);
    },
  );

  lab.test(
    "index.compact-tombstone",
    {
      en: "A tombstone survives a compaction at its own revision, but not a later one",
      zh: "压缩到墓碑处会保留墓碑；越过墓碑，整个 generation 消失",
    },
    (t) => {
      const index = indexOf(t, "2 4 -6");
      const available = new Set<Revision>();
      const what = {
        en: "The key was put at revisions 2 and 4, and deleted at 6",
        zh: "key 在 revision 2、4 写入，在 6 删除",
      };
      index.compact(6, available);
      t.expect([...available].map(text), {
        en: `${what.en}. compact(6) should add the tombstone to available, because a watch from 6 must see the deletion`,
        zh: `${what.zh}。compact(6) 应把墓碑加入 available，因为从 6 开始的 watch 仍要看到这次删除`,
      }).toEqual(["6.0"]);
      t.expect(index.isEmpty, {
        en: `${what.en}. compact(6) keeps the tombstone, so isEmpty should be false`,
        zh: `${what.zh}。compact(6) 会保留墓碑，所以 isEmpty 应为 false`,
      }).toBe(false);
      available.clear();
      index.compact(7, available);
      t.expect([...available].map(text), {
        en: `${what.en}. compact(7) should add nothing to available`,
        zh: `${what.zh}。compact(7) 不应向 available 添加任何内容`,
      }).toEqual([]);
      t.expect(index.isEmpty, {
        en: `${what.en}. compact(7) leaves no revisions, so isEmpty should be true`,
        zh: `${what.zh}。compact(7) 之后不剩任何 revision，isEmpty 应为 true`,
      }).toBe(true);
    },
  );

  lab.test(
    "index.compact-generations",
    {
      en: "Compaction drops whole generations that have ended",
      zh: "压缩会丢掉已经结束的整个 generation",
    },
    (t) => {
      const index = indexOf(t, "2 -3 4 -5 7 8 -10 12");
      const available = new Set<Revision>();
      index.compact(8, available);
      const what = {
        en: "The key was put at revisions 2, 4, 7, 8 and 12, and deleted at 3, 5 and 10. Then it was compacted at 8",
        zh: "key 在 revision 2、4、7、8、12 写入，在 3、5、10 删除，然后 compact(8)",
      };
      t.expect([...available].map(text), {
        en: `${what.en}. available should hold only the newest revision at or before 8`,
        zh: `${what.zh}。available 里只应有不晚于 8 的最后一个 revision`,
      }).toEqual(["8.0"]);
      t.expect(index.since(0).map(text), {
        en: `${what.en}. Older revisions should be gone. Remaining revisions`,
        zh: `${what.zh}。更早的 revision 应已删除。剩下的 revision`,
      }).toEqual(["8.0", "10.0", "12.0"]);
      expectStates(t, index, what, {
        9: "modified 8.0 · created 7.0 · version 2",
        10: "does not exist",
        12: "modified 12.0 · created 12.0 · version 1",
      });
    },
  );

  lab.test(
    "index.compact-before",
    {
      en: "compact(atRev) keeps a generation that began after atRev",
      zh: "压缩位置之后才开始的 generation 原样保留",
    },
    (t) => {
      for (const [history, what] of [
        ["6 7", { en: "The key was put at revisions 6 and 7", zh: "key 在 revision 6、7 写入" }],
        [
          "2 -3 6 7",
          {
            en: "The key was put at revision 2, deleted at 3, and put at 6 and 7",
            zh: "key 在 revision 2 写入、在 3 删除，又在 6、7 写入",
          },
        ],
      ] as const) {
        const index = indexOf(t, history);
        const available = new Set<Revision>();
        index.compact(4, available);
        t.expect(
          {
            available: [...available].map(text),
            left: index.since(0).map(text),
            isEmpty: index.isEmpty,
          },
          {
            en: `${what.en}. compact(4) should keep revisions 6 and 7, and add nothing to available`,
            zh: `${what.zh}。compact(4) 应保留 revision 6、7，且不向 available 添加内容`,
          },
        ).toEqual({ available: [], left: ["6.0", "7.0"], isEmpty: false });
      }
    },
  );

  lab.test(
    "index.compact-then-put",
    {
      en: "After a compaction, a key's version keeps counting up",
      zh: "压缩之后再写入，version 继续递增",
    },
    (t) => {
      const index = indexOf(t, "2 3 4");
      index.compact(4, new Set());
      index.put(at(10));
      expectStates(
        t,
        index,
        {
          en: "The key was put at revisions 2, 3 and 4, compacted at 4, and put again at 10",
          zh: "key 在 revision 2、3、4 写入；compact(4) 之后又在 10 写入",
        },
        {
          9: "modified 4.0 · created 2.0 · version 3",
          10: "modified 10.0 · created 2.0 · version 4",
        },
      );
    },
  );
}
