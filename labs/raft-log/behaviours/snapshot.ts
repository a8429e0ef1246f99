import type { Json, KeyValueCommand, KeyValueOperation } from "@reconcile/api";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { Lone, entries } from "./lone";
import { inheritedNames } from "./names";
import { snapshotOf, valueOfX } from "./snapshot-fixtures";
import type { Builder } from "./student";

export function snapshotTests(lab: Builder): void {
  lab.test(
    "snapshot.takes",
    {
      en: "Every snapshotCount entries, a snapshot is taken and the log is compacted, keeping the last catchUpEntries entries",
      zh: "每应用 snapshotCount 个条目就生成快照并压缩日志，保留最后 catchUpEntries 个条目",
    },
    (t) => {
      const lone = new Lone(t, { snapshotCount: 5, catchUpEntries: 2 });
      const seen: unknown[] = [];
      const commit = (index: number) => {
        lone.append({
          prevLogIndex: index - 1,
          prevLogTerm: index === 1 ? 0 : 2,
          entries: entries([2], index),
          leaderCommit: index,
        });
        seen.push({
          lastIncludedIndex: lone.server.snapshot?.lastIncludedIndex ?? null,
          firstIndex: lone.server.log.firstIndex,
        });
      };
      for (let index = 1; index <= 5; index++) commit(index);
      lone.expectRules();
      expectEach(
        t,
        seen,
        {
          en: "snapshotCount is 5 and catchUpEntries is 2. Five entries were committed one by one, and only the fifth should trigger a snapshot",
          zh: "snapshotCount 是 5，catchUpEntries 是 2。五个条目逐个提交，只有第五个应触发快照",
        },
        numberCases(5, { en: "After entry #", zh: "提交条目 # 之后" }),
      ).toEqual([
        { lastIncludedIndex: null, firstIndex: 1 },
        { lastIncludedIndex: null, firstIndex: 1 },
        { lastIncludedIndex: null, firstIndex: 1 },
        { lastIncludedIndex: null, firstIndex: 1 },
        { lastIncludedIndex: 5, firstIndex: 4 },
      ]);
      t.expect(lone.server.snapshot?.lastIncludedTerm, {
        en: "The snapshot should record the term of its last entry. lastIncludedTerm",
        zh: "快照应记录其最后一个条目的任期。lastIncludedTerm",
      }).toBe(2);
      commit(6);
      t.expect(seen.at(-1), {
        en: "A sixth entry was committed, which is too early for another snapshot",
        zh: "第六个条目提交后，还不应生成新的快照",
      }).toEqual({ lastIncludedIndex: 5, firstIndex: 4 });
    },
  );

  lab.test(
    "snapshot.recovers",
    {
      en: "After a restart the state machine continues where the snapshot ends",
      zh: "重启之后，状态机从快照结束的地方继续",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 1], compacted: 3, snapshot: snapshotOf(t, 5) });
      lone.settle();
      t.expect(
        { lastApplied: lone.server.lastApplied, commitIndex: lone.server.commitIndex },
        {
          en: "n1 started with a snapshot through entry 5, and entries 4 to 6 in its log. Everything in a snapshot is committed and applied, so both lastApplied and commitIndex should be 5",
          zh: "n1 启动时有截至条目 5 的快照，日志里是条目 4～6。快照里的条目都已提交并应用，所以 lastApplied 和 commitIndex 都应是 5",
        },
      ).toEqual({ lastApplied: 5, commitIndex: 5 });
      lone.append({ prevLogIndex: 6, prevLogTerm: 1, leaderCommit: 6 });
      lone.expectRules();
      t.expect(valueOfX(lone), {
        en: "Entry 6, which puts 6 into x, was committed after the restart and should be applied. Value of x",
        zh: "重启之后提交的条目 6 会把 6 写入 x，状态机应当应用它。x 的值",
      }).toBe("6");
    },
  );

  lab.test(
    "snapshot.at-applied",
    {
      en: "A snapshot is due snapshotCount entries after the previous one, ends at lastApplied, and is synced",
      zh: "距上次快照满 snapshotCount 条时生成快照，内容截至 lastApplied，并立即落盘",
    },
    (t) => {
      const lone = new Lone(t, {
        log: [1, 1, 1, 1, 2, 2, 2],
        term: 2,
        snapshotCount: 3,
        catchUpEntries: 1,
      });
      const commit = (leaderCommit: number) => {
        lone.append({ prevLogIndex: 7, prevLogTerm: 2, leaderCommit });
        lone.handle.crash();
        lone.restart();
        const { snapshot, log } = lone.server;
        return {
          index: snapshot?.lastIncludedIndex,
          term: snapshot?.lastIncludedTerm,
          firstInLog: log.firstIndex,
        };
      };
      const what = (index: number) => ({
        en: `snapshotCount is 3, catchUpEntries is 1, and the log has terms 1, 1, 1, 1, 2, 2, 2. n1 committed up to entry ${index} and crashed. Its latest snapshot and compacted log should survive the restart`,
        zh: `snapshotCount 是 3，catchUpEntries 是 1，日志任期为 1、1、1、1、2、2、2。n1 提交到条目 ${index} 后崩溃。重启后，最新的快照和压缩后的日志都应还在`,
      });
      t.expect(commit(4), what(4)).toEqual({ index: 4, term: 1, firstInLog: 4 });
      t.expect(commit(6), what(6)).toEqual({ index: 4, term: 1, firstInLog: 4 });
      t.expect(commit(7), what(7)).toEqual({ index: 7, term: 2, firstInLog: 7 });
      lone.expectRules();
      t.expect(valueOfX(lone), {
        en: "Each entry put its own index into x. The last snapshot should restore the latest value. Value of x",
        zh: "每个条目都把自己的索引写入 x，从最后一份快照应能恢复出最新的值。x 的值",
      }).toBe("7");
    },
  );

  lab.test(
    "snapshot.sessions",
    {
      en: "A snapshot includes which operations have been executed",
      zh: "快照里也包含哪些操作已经执行过",
    },
    (t) => {
      const before = new t.student.kv.KeyValue();
      const after = new t.student.kv.KeyValue();
      const append: KeyValueCommand = {
        client: "a",
        sequence: 1,
        operation: { op: "append", key: "x", value: "A" },
      };
      before.apply({ index: 1, term: 1, command: append });
      after.restore(before.snapshot());
      after.apply({ index: 2, term: 1, command: append });
      t.expect(
        after.apply({
          index: 3,
          term: 1,
          command: { client: "b", sequence: 1, operation: { op: "get", key: "x" } },
        }),
        {
          en: 'Client "a" appended "A" to key x, then retried on a second store restored from a snapshot. The retry should not be executed. Value of x',
          zh: "客户端 a 向 x 追加 A，又在从快照恢复的第二个存储上重试。重试不应再次执行。x 的值",
        },
      ).toBe("A");
      before.apply({
        index: 2,
        term: 1,
        command: { client: "c", sequence: 1, operation: { op: "put", key: "x", value: "B" } },
      });
      t.expect(
        after.apply({
          index: 4,
          term: 1,
          command: { client: "b", sequence: 2, operation: { op: "get", key: "x" } },
        }),
        {
          en: "The first store then put B into x. A snapshot is a copy, so the second store should not change. Value of x in the second store",
          zh: "随后第一个存储把 B 写入 x。快照是副本，所以第二个存储不应受影响。第二个存储中 x 的值",
        },
      ).toBe("A");
    },
  );

  lab.test(
    "snapshot.copy",
    {
      en: "A snapshot is a copy, and restoring it replaces the whole state",
      zh: "快照是一份副本；恢复快照会替换全部状态",
    },
    (t) => {
      const store = new t.student.kv.KeyValue();
      let index = 0;
      const apply = (client: string, sequence: number, operation: KeyValueOperation) =>
        store.apply({ index: ++index, term: 1, command: { client, sequence, operation } });
      apply("a", 1, { op: "put", key: "x", value: "A" });
      apply("reader", 1, { op: "get", key: "x" });
      const snapshot = store.snapshot();
      const stored = JSON.parse(JSON.stringify(snapshot)) as Json;
      for (const [data, which] of [
        [snapshot, { en: "the snapshot", zh: "快照" }],
        [snapshot, { en: "the same snapshot again", zh: "同一个快照（第二次）" }],
        [stored, { en: "the snapshot as read back from JSON", zh: "从 JSON 读回的快照" }],
      ] as const) {
        apply("a", 2, { op: "append", key: "x", value: "B" });
        apply("b", 1, { op: "put", key: "y", value: "C" });
        store.restore(data);
        const repeatedGet = apply("reader", 1, { op: "get", key: "x" });
        apply("a", 2, { op: "append", key: "x", value: "b" });
        apply("b", 1, { op: "append", key: "y", value: "c" });
        t.expect(
          {
            repeatedGet,
            x: apply("c", 1, { op: "get", key: "x" }),
            y: apply("c", 2, { op: "get", key: "y" }),
          },
          {
            en: `The test took a snapshot while x was A, ran more operations, and restored ${which.en}. A retried get from before the snapshot should return A. Sequence numbers used after the snapshot should work again: the test reuses them to append "b" to x and "c" to y`,
            zh: `测试在 x 为 A 时生成快照，又执行了一些操作，然后恢复${which.zh}。重试快照之前的 get 应返回 A；快照之后用过的序号应能再次使用，这里用来向 x、y 分别追加 b、c`,
          },
        ).toEqual({ repeatedGet: "A", x: "Ab", y: "c" });
      }
    },
  );

  lab.test(
    "snapshot.any-name",
    {
      en: "A snapshot keeps keys and clients of any name",
      zh: "无论 key 和客户端叫什么名字，快照都会保留它们",
    },
    (t) => {
      for (const name of inheritedNames) {
        const before = new t.student.kv.KeyValue();
        const after = new t.student.kv.KeyValue();
        const entryOf = (index: number, client: string, operation: KeyValueOperation) => ({
          index,
          term: 1,
          command: { client, sequence: 1, operation },
        });
        before.apply(entryOf(1, name, { op: "put", key: name, value: "A" }));
        before.apply(entryOf(2, "a", { op: "append", key: name, value: "B" }));
        after.restore(frozen(JSON.parse(JSON.stringify(before.snapshot())) as Json));
        after.apply(entryOf(3, name, { op: "put", key: name, value: "A" }));
        t.expect(after.apply(entryOf(4, "b", { op: "get", key: name })), {
          en: `A client named "${name}" put A into the key "${name}", and another client appended B. The put was retried on a store that was restored from a snapshot, and should be skipped. Assigning to a plain object can lose this name. Value of the key`,
          zh: `名为“${name}”的客户端把 A 写入 key“${name}”，另一个客户端追加了 B。随后这次 put 在从快照恢复的存储上重试，应被跳过。给普通对象的属性赋值可能丢掉这个名字。key 的值`,
        }).toBe("AB");
      }
    },
  );
}
