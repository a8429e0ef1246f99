import { frozen } from "@/labs/world/testing/given";
import { entries, termsOf } from "./lone";
import type { Builder, Context } from "./student";

/** A student's log with entries of these terms, on the disk of a process. */
function logOf(t: Context, terms: readonly number[]) {
  const sim = t.sim();
  const handle = sim.spawn(
    "log",
    ({ disk }) => ({ onStart() {}, log: new t.student.log.RaftLog(disk) }),
    {
      observe: ({ log }) => ({
        log: {
          first: log.firstIndex,
          entries: log.slice(1).map(({ term, index }) => [term, String(index)]),
        },
      }),
    },
  );
  const { log } =
    handle.component ?? t.fail({ en: "The log could not be created.", zh: "无法创建日志。" });
  log.append(entries(terms));
  handle.observe();
  return { log, terms: () => termsOf(log.slice(1)), show: () => handle.observe() };
}

export function appendTests(lab: Builder): void {
  lab.test(
    "log.appends",
    {
      en: "Entries that directly follow the end of the log are appended",
      zh: "紧接日志末尾的条目追加到日志里",
    },
    (t) => {
      const { log, terms, show } = logOf(t, [1, 1]);
      const last = log.maybeAppend({ index: 2, term: 1 }, entries([1, 2], 3));
      show();
      t.expect(terms(), {
        en: "The log had terms 1, 1. Two entries with terms 1, 2 should be appended after entry 2. Terms in the log",
        zh: "日志任期原为 1、1。任期为 1、2 的两个条目应追加到条目 2 之后。日志中的任期",
      }).toEqual([1, 1, 1, 2]);
      t.expect(last, {
        en: "maybeAppend() should return the index of the last entry in the message",
        zh: "maybeAppend() 应返回消息中最后一个条目的索引",
      }).toBe(4);
      t.expect(log.maybeAppend({ index: 4, term: 2 }, []), {
        en: "With no entries, maybeAppend() should return prev.index",
        zh: "消息不带条目时，maybeAppend() 应返回 prev.index",
      }).toBe(4);
      const { log: empty } = logOf(t, []);
      t.expect(empty.maybeAppend({ index: 0, term: 0 }, entries([1])), {
        en: "An empty log should accept an entry after index 0, term 0. Return value",
        zh: "prev 为索引 0、任期 0 时，空日志应接受条目。返回值",
      }).toBe(1);
    },
  );

  lab.test(
    "log.gap",
    {
      en: "Entries are rejected if the entry before them is missing",
      zh: "缺少前一个条目时，拒绝后面的所有条目",
    },
    (t) => {
      const { log, terms, show } = logOf(t, [1, 1]);
      const returned = {
        "index 3, term 1": log.maybeAppend({ index: 3, term: 1 }, entries([1], 4)),
        "index 2, term 2": log.maybeAppend({ index: 2, term: 2 }, entries([2], 3)),
      };
      show();
      t.expect(returned, {
        en: "The log has terms 1, 1. maybeAppend() should return undefined when prev is not in the log. Result for each prev",
        zh: "日志任期为 1、1。日志里没有 prev 时，maybeAppend() 应返回 undefined。各个 prev 的结果",
      }).toEqual({ "index 3, term 1": undefined, "index 2, term 2": undefined });
      t.expect(terms(), {
        en: "Rejected entries should not change the log. Terms in the log",
        zh: "被拒绝的条目不应改变日志。日志中的任期",
      }).toEqual([1, 1]);
    },
  );

  lab.test(
    "log.conflict",
    {
      en: "A conflicting entry is removed, with everything after it",
      zh: "任期不同的条目要删掉，它后面的也一并删掉",
    },
    (t) => {
      const { log, terms, show } = logOf(t, [1, 1, 2, 2, 2]);
      const last = log.maybeAppend({ index: 2, term: 1 }, entries([3, 3], 3));
      show();
      t.expect(terms(), {
        en: "The log had terms 1, 1, 2, 2, 2. New entries 3 and 4 from term 3 should replace everything after entry 2. Terms in the log",
        zh: "日志任期原为 1、1、2、2、2。任期 3 的新条目 3、4 应替换条目 2 之后的全部内容。日志中的任期",
      }).toEqual([1, 1, 3, 3]);
      t.expect(last, {
        en: "After a conflict, maybeAppend() should still return the index of the message's last entry",
        zh: "发生冲突时，maybeAppend() 同样应返回消息中最后一个条目的索引",
      }).toBe(4);
    },
  );

  lab.test(
    "log.old-message",
    {
      en: "A delayed message with fewer entries does not truncate the log",
      zh: "迟到的旧消息即使条目较少，也不会截断日志",
    },
    (t) => {
      const { log, terms, show } = logOf(t, [1, 1, 2, 2, 2]);
      const last = log.maybeAppend({ index: 1, term: 1 }, entries([1, 2], 2));
      show();
      t.expect(terms(), {
        en: "The log had terms 1, 1, 2, 2, 2. A delayed message repeated entries 2 and 3. Entries 4 and 5 may have been acknowledged, so they must stay. Terms in the log",
        zh: "日志任期原为 1、1、2、2、2。一条迟到的消息再次带来条目 2、3。条目 4、5 可能已经确认过，必须保留。日志中的任期",
      }).toEqual([1, 1, 2, 2, 2]);
      t.expect(last, {
        en: "maybeAppend() must return the index of the last entry in the message, since the message says nothing about later ones",
        zh: "maybeAppend() 只能确认消息包含的条目，所以返回其中最后一条的索引",
      }).toBe(3);
      log.maybeAppend({ index: 2, term: 1 }, []);
      log.maybeAppend({ index: 3, term: 1 }, entries([1], 4));
      t.expect(terms(), {
        en: "Neither an empty message nor a rejected one should change the log. Terms in the log",
        zh: "空消息和被拒绝的消息都不应改变日志。日志中的任期",
      }).toEqual([1, 1, 2, 2, 2]);
    },
  );

  lab.test(
    "log.overlap",
    {
      en: "If some entries of a message are already there, only the others are appended",
      zh: "消息里的条目已经有一部分时，只追加其余的",
    },
    (t) => {
      const { log, terms, show } = logOf(t, [1, 1, 2]);
      const last = log.maybeAppend(frozen({ index: 1, term: 1 }), entries([1, 2, 2, 3], 2));
      show();
      t.expect(terms(), {
        en: "The log had terms 1, 1, 2. A message carried entries 2 to 5, with terms 1, 2, 2, 3. Only entries 4 and 5 should be appended. Terms in the log",
        zh: "日志任期原为 1、1、2。消息带来条目 2～5，任期为 1、2、2、3，只应追加条目 4、5。日志中的任期",
      }).toEqual([1, 1, 2, 2, 3]);
      t.expect(last, {
        en: "maybeAppend() should return the index of the message's last entry, even if some of its entries were already there",
        zh: "即使部分条目已经存在，maybeAppend() 也应返回消息中最后一个条目的索引",
      }).toBe(5);
    },
  );

  lab.test(
    "log.conflict-later",
    {
      en: "A conflict can be anywhere in a message, and the new entry can be from an earlier term",
      zh: "冲突可能出现在消息的任何位置，新条目的任期也可能更小",
    },
    (t) => {
      const { log, terms, show } = logOf(t, [1, 1, 3, 3, 3]);
      log.maybeAppend({ index: 1, term: 1 }, entries([1, 2], 2));
      show();
      t.expect(terms(), {
        en: "The log had terms 1, 1, 3, 3, 3. A message carried entries 2 and 3, with terms 1, 2. Entry 3 conflicts, so the log should be replaced from there. Terms in the log",
        zh: "日志任期原为 1、1、3、3、3。消息带来条目 2、3，任期为 1、2。条目 3 冲突，应从这里开始替换。日志中的任期",
      }).toEqual([1, 1, 2]);
    },
  );

  lab.test(
    "log.compacted",
    {
      en: "After a compaction, only positions whose term is still known match",
      zh: "压缩之后，只有任期仍然已知的位置才能匹配",
    },
    (t) => {
      const { log, terms, show } = logOf(t, [1, 1, 2, 2, 2]);
      log.compact(2);
      t.expect(log.maybeAppend({ index: 0, term: 0 }, []), {
        en: "Entries 1 and 2 have been compacted, so maybeAppend() should reject index 0, term 0 as prev",
        zh: "条目 1、2 已被压缩，prev 为索引 0、任期 0 时，maybeAppend() 应当拒绝",
      }).toBe(undefined);
      const last = log.maybeAppend({ index: 2, term: 1 }, entries([2, 3], 3));
      show();
      t.expect(
        { last, terms: terms() },
        {
          en: "Entries 1 and 2 have been compacted, and entries 3 to 5 are from term 2. maybeAppend() should accept entries with terms 2, 3 after entry 2, whose term is still known",
          zh: "条目 1、2 已被压缩，条目 3～5 的任期是 2。条目 2 的任期仍然已知，所以 maybeAppend() 应接受紧随其后、任期为 2、3 的条目",
        },
      ).toEqual({ last: 4, terms: [2, 3] });
    },
  );
}

export function findConflictTests(lab: Builder): void {
  lab.test(
    "log.hint",
    {
      en: "findConflictByTerm() skips entries that cannot match",
      zh: "findConflictByTerm() 跳过不可能一致的部分",
    },
    (t) => {
      const { log } = logOf(t, [1, 3, 3, 4, 4, 5, 5, 5, 6]);
      const find = (index: number, term: number) => log.findConflictByTerm(frozen({ index, term }));
      t.expect(
        {
          "index 8, term 3": find(8, 3),
          "index 9, term 9": find(9, 9),
          "index 5, term 4": find(5, 4),
          "index 9, term 2": find(9, 2),
          "index 9, term 0": find(9, 0),
        },
        {
          en: "The log has terms 1, 3, 3, 4, 4, 5, 5, 5, 6. findConflictByTerm() should return the last entry that exceeds neither the given index nor the given term. Result for each input",
          zh: "日志任期为 1、3、3、4、4、5、5、5、6。findConflictByTerm() 应返回索引和任期都不超过参数的最后一个条目。各输入的结果",
        },
      ).toEqual({
        "index 8, term 3": { index: 3, term: 3 },
        "index 9, term 9": { index: 9, term: 6 },
        "index 5, term 4": { index: 5, term: 4 },
        "index 9, term 2": { index: 1, term: 1 },
        "index 9, term 0": { index: 0, term: 0 },
      });
      log.compact(4);
      t.expect(
        { "index 8, term 4": find(8, 4), "index 8, term 3": find(8, 3) },
        {
          en: "Entries 1 to 4 have been compacted, and only entry 4's term is still known. findConflictByTerm() should return term 0 when it reaches an unknown term. Result for each input",
          zh: "条目 1～4 已被压缩，只有条目 4 的任期仍然已知。遇到未知的任期时，findConflictByTerm() 应返回任期 0。各输入的结果",
        },
      ).toEqual({
        "index 8, term 4": { index: 5, term: 4 },
        "index 8, term 3": { index: 3, term: 0 },
      });
      t.expect(find(10, 9), {
        en: "Index 10 is past the end of the log, so findConflictByTerm() should return it with term 0",
        zh: "索引 10 超出了日志末尾，findConflictByTerm() 应返回该索引和任期 0",
      }).toEqual({ index: 10, term: 0 });
    },
  );
}
