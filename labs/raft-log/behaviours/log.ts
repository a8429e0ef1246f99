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

export function logTests(lab: Builder): void {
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
        en: "A log with the terms 1, 1. Entries from terms 1 and 2 arrive for the position after entry 2. The terms in the log",
        zh: "日志里各条的任期为 1、1；在第 2 条之后到来任期为 1、2 的条目。此时日志里的任期",
      }).toEqual([1, 1, 1, 2]);
      t.expect(last, {
        en: "maybeAppend() returns the index of the last entry in the message",
        zh: "maybeAppend() 返回消息中最后一条的索引",
      }).toBe(4);
      t.expect(log.maybeAppend({ index: 4, term: 2 }, []), {
        en: "Without entries it returns the index of prev",
        zh: "消息不带条目时，返回被询问的那个位置",
      }).toBe(4);
      const { log: empty } = logOf(t, []);
      t.expect(empty.maybeAppend({ index: 0, term: 0 }, entries([1])), {
        en: "An empty log has the position before the first entry: index 0, term 0",
        zh: "空日志也有第一条之前的那个位置：索引 0，任期 0",
      }).toBe(1);
    },
  );

  lab.test(
    "log.gap",
    {
      en: "Entries are refused if the entry before them is missing",
      zh: "缺少前一个条目时，拒绝后面的所有条目",
    },
    (t) => {
      const { log, terms, show } = logOf(t, [1, 1]);
      const returned = [
        log.maybeAppend({ index: 3, term: 1 }, entries([1], 4)),
        log.maybeAppend({ index: 2, term: 2 }, entries([2], 3)),
      ];
      show();
      t.expect(returned, {
        en: "A log with the terms 1, 1. maybeAppend() after entry 3, which does not exist, and after entry 2 from term 2, although entry 2 is from term 1",
        zh: "日志里各条的任期为 1、1。先在第 3 条之后（没有这一条）、再在任期 2 的第 2 条之后（它的任期是 1）调用 maybeAppend() 的返回值",
      }).toEqual([undefined, undefined]);
      t.expect(terms(), { en: "The log has not changed", zh: "日志没有变化" }).toEqual([1, 1]);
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
        en: "A log with the terms 1, 1, 2, 2, 2. Entries from term 3 arrive for the position after entry 2. The terms in the log",
        zh: "日志里各条的任期为 1、1、2、2、2；在第 2 条之后到来任期 3 的条目。此时日志里的任期",
      }).toEqual([1, 1, 3, 3]);
      t.expect(last, { en: "What maybeAppend() returned", zh: "maybeAppend() 的返回值" }).toBe(4);
    },
  );

  lab.test(
    "log.old-message",
    { en: "A short message that arrives late removes nothing", zh: "迟到的短消息什么都不会删掉" },
    (t) => {
      const { log, terms, show } = logOf(t, [1, 1, 2, 2, 2]);
      const last = log.maybeAppend({ index: 1, term: 1 }, entries([1, 2], 2));
      show();
      t.expect(terms(), {
        en: "A log with the terms 1, 1, 2, 2, 2. An earlier message arrives late, with entries 2 and 3, which are already there. Entries 4 and 5 may have been acknowledged, so they must stay. The terms in the log",
        zh: "日志里各条的任期为 1、1、2、2、2。一条早先发出的消息迟到了，带着第 2、3 条，这两条早已存在。第 4、5 条可能已经确认过，必须保留。此时日志里的任期",
      }).toEqual([1, 1, 2, 2, 2]);
      t.expect(last, {
        en: "maybeAppend() must return the last entry in the message, since the message says nothing about later ones",
        zh: "maybeAppend() 只能确认消息包含的条目，所以返回其中最后一条的索引",
      }).toBe(3);
      log.maybeAppend({ index: 2, term: 1 }, []);
      log.maybeAppend({ index: 3, term: 1 }, entries([1], 4));
      t.expect(terms(), {
        en: "The terms after a message without entries, and one that is refused",
        zh: "再收到一条不带条目的消息和一条被拒绝的消息之后，日志里的任期",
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
      const last = log.maybeAppend({ index: 1, term: 1 }, entries([1, 2, 2, 3], 2));
      show();
      t.expect(terms(), {
        en: "A log with the terms 1, 1, 2. A message contains, for the position after entry 1, the terms 1, 2, 2, 3. Entries 2 and 3 are already there, 4 and 5 are not. The terms in the log",
        zh: "日志里各条的任期为 1、1、2。一条消息在第 1 条之后带着 1、2、2、3：第 2、3 条已经有了，第 4、5 条还没有。此时日志里的任期",
      }).toEqual([1, 1, 2, 2, 3]);
      t.expect(last, { en: "What maybeAppend() returned", zh: "maybeAppend() 的返回值" }).toBe(5);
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
        en: "A log with the terms 1, 1, 3, 3, 3. A message contains, for the position after entry 1, the terms 1, 2. The terms in the log",
        zh: "日志的任期是 1、1、3、3、3。一条消息要在条目 1 之后写入任期 1、2 的条目。之后日志里的任期",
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
        en: "Entries 1 and 2 have been deleted. maybeAppend() after index 0, term 0",
        zh: "条目 1、2 已删除。在索引 0、任期 0 之后 maybeAppend()",
      }).toBe(undefined);
      const last = log.maybeAppend({ index: 2, term: 1 }, entries([2, 3], 3));
      show();
      t.expect(
        { last, terms: terms() },
        {
          en: "Entries 3 to 5 are from term 2. Entries from terms 2 and 3 arrive for the position after entry 2. What maybeAppend() returns, and the terms in the log",
          zh: "条目 3～5 的任期是 2。在条目 2 之后写入任期 2、3 的条目。maybeAppend() 的返回值，以及日志里的任期",
        },
      ).toEqual({ last: 4, terms: [2, 3] });
    },
  );

  lab.test(
    "log.hint",
    {
      en: "findConflictByTerm() skips everything that cannot match",
      zh: "findConflictByTerm() 跳过不可能一致的部分",
    },
    (t) => {
      const { log } = logOf(t, [1, 3, 3, 4, 4, 5, 5, 5, 6]);
      const find = (index: number, term: number) => log.findConflictByTerm({ index, term });
      t.expect([find(8, 3), find(9, 9), find(5, 4), find(9, 2), find(9, 0)], {
        en: "A log with the terms 1, 3, 3, 4, 4, 5, 5, 5, 6. findConflictByTerm() for index 8 and term 3; 9 and 9; 5 and 4; 9 and 2; 9 and 0",
        zh: "日志里各条的任期为 1、3、3、4、4、5、5、5、6。另一份日志依次有：第 8 条任期 3、第 9 条任期 9、第 5 条任期 4、第 9 条任期 2、第 9 条任期 0。findConflictByTerm() 找到的、两者可能一致的最后位置",
      }).toEqual([
        { index: 3, term: 3 },
        { index: 9, term: 6 },
        { index: 5, term: 4 },
        { index: 1, term: 1 },
        { index: 0, term: 0 },
      ]);
      log.compact(4);
      t.expect([find(8, 4), find(8, 3)], {
        en: "Entries 1 to 4 have been compacted; the term of entry 4 is still known. findConflictByTerm() for index 8 and term 4, and for 8 and 3. If the term is no longer known, the result has term 0",
        zh: "第 1 到 4 条被压缩之后（第 4 条的任期仍然知道）：再问第 8 条任期 4 和第 8 条任期 3。任期已经无从得知时，返回任期 0。findConflictByTerm() 的返回值",
      }).toEqual([
        { index: 5, term: 4 },
        { index: 3, term: 0 },
      ]);
      t.expect(find(10, 9), {
        en: "findConflictByTerm() for index 10, which is not there yet",
        zh: "对还不存在的索引 10 调用 findConflictByTerm()",
      }).toEqual({ index: 10, term: 0 });
    },
  );
}
