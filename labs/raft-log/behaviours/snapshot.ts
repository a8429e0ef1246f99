import type { Json, KeyValueCommand, KeyValueOperation } from "@reconcile/api";
import { Lone, entries } from "./lone";
import { snapshotOf, valueOfX } from "./snapshot-fixtures";
import type { Builder } from "./student";

export function snapshotTests(lab: Builder): void {
  lab.test(
    "snapshot.takes",
    {
      en: "After snapshotCount entries a snapshot is taken, and the log before it is deleted except for catchUpEntries",
      zh: "每应用 snapshotCount 条就做一次快照，并删去它之前的日志，留下 catchUpEntries 条",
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
        seen.push([lone.server.snapshot?.lastIncludedIndex ?? null, lone.server.log.firstIndex]);
      };
      for (let index = 1; index <= 5; index++) commit(index);
      lone.expectRules();
      t.expect(seen, {
        en: "snapshotCount 5, catchUpEntries 2. Five entries are committed one by one. After each: the last entry in the snapshot, and the first in the log",
        zh: "snapshotCount 为 5，catchUpEntries 为 2：五个条目逐个提交。每条之后，快照所含的最后一条，以及日志里的第一条",
      }).toEqual([
        [null, 1],
        [null, 1],
        [null, 1],
        [null, 1],
        [5, 4],
      ]);
      t.expect(lone.server.snapshot?.lastIncludedTerm, {
        en: "The term of the last entry in the snapshot",
        zh: "快照所含最后一条的任期",
      }).toBe(2);
      commit(6);
      t.expect(seen.at(-1), {
        en: "A sixth entry is committed. It is too early for another snapshot. The last entry in the snapshot, and the first in the log",
        zh: "第六条提交，还不到再做一次快照的时候。快照所含的最后一条，以及日志里的第一条",
      }).toEqual([5, 4]);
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
      t.expect([lone.server.lastApplied, lone.server.commitIndex], {
        en: "n1 starts with a snapshot after entry 5 and with entries 4 to 6 in its log. Everything in a snapshot was committed. lastApplied and commitIndex",
        zh: "n1 启动时有截至第 5 条的快照，日志里是第 4 到 6 条。它的 lastApplied 和 commitIndex：快照里的都是已提交的",
      }).toEqual([5, 5]);
      lone.append({ prevLogIndex: 6, prevLogTerm: 1, leaderCommit: 6 });
      lone.expectRules();
      t.expect(valueOfX(lone), {
        en: "Then entry 6 is committed, which puts 6 into x. The value of x",
        zh: "随后第 6 条提交，它把 6 写入 x。x 的值",
      }).toBe("6");
    },
  );

  lab.test(
    "snapshot.at-applied",
    {
      en: "A snapshot ends at lastApplied, counts from the previous one, and is on disk at once",
      zh: "快照止于 lastApplied，从上一个快照起计数，并且立即落盘",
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
        en: `snapshotCount is 3, catchUpEntries is 1, and the log has the terms 1, 1, 1, 1, 2, 2, 2. Entries up to ${index} are committed, and n1 crashes. Its snapshot and its log after the restart`,
        zh: `snapshotCount 是 3，catchUpEntries 是 1，日志的任期是 1、1、1、1、2、2、2。提交到条目 ${index} 之后 n1 崩溃。重启后它的快照和日志`,
      });
      t.expect(commit(4), what(4)).toEqual({ index: 4, term: 1, firstInLog: 4 });
      t.expect(commit(6), what(6)).toEqual({ index: 4, term: 1, firstInLog: 4 });
      t.expect(commit(7), what(7)).toEqual({ index: 7, term: 2, firstInLog: 7 });
      lone.expectRules();
      t.expect(valueOfX(lone), {
        en: "Each entry put its own number into x. The value of x, restored from the last snapshot",
        zh: "每个条目都把自己的编号写入 x。从最后一个快照恢复出来的 x 的值",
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
      const [before, after] = [new t.student.kv.KeyValue(), new t.student.kv.KeyValue()];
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
          en: "Client a appends A to x with number 1. A second store is restored from the snapshot, and there the same operation arrives again. The value of x",
          zh: "客户端 a 以序号 1 向 x 追加 A。另一个存储由快照恢复而来，在那里同一操作第二次到来。此时的 x",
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
          en: "Meanwhile the first store continues and puts B into x. A snapshot is a copy, so the second store must not change. The value of x there",
          zh: "与此同时第一个存储继续运行，把 B 写入 x。第二个存储里的 x：快照是一份副本",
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
            en: `A snapshot is taken when x is A. After more operations on x and y, the store restores ${which.en}. A get from before the snapshot arrives again; then b and c are appended to x and y, with the numbers of the undone operations. The results`,
            zh: `x 的值是 A 时生成快照。又对 x、y 做了一些操作之后，恢复${which.zh}。快照之前的一个 get 再次到达；随后用被撤销的那些操作的编号，向 x、y 分别追加 b、c。结果`,
          },
        ).toEqual({ repeatedGet: "A", x: "Ab", y: "c" });
      }
    },
  );
}
