import { Lone, entries } from "./lone";
import type { Builder } from "./student";

export function followerTests(lab: Builder): void {
  lab.test(
    "follower.accepts",
    {
      en: "A follower appends the leader's entries and says how far its log matches",
      zh: "Follower 接收 Leader 的条目，并回复日志一致到哪里",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1] });
      const answer = lone.append({ prevLogIndex: 2, prevLogTerm: 1, entries: entries([2, 2], 3) });
      t.expect(answer, {
        en: "n1's log has the terms 1, 1. The leader of term 2 sends two entries from term 2 that come after entry 2. n1's answer",
        zh: "n1 的日志里各条的任期为 1、1。任期 2 的 Leader 在第 2 条之后发来两条任期 2 的条目。n1 的回复",
      }).toEqual({ type: "AppendEntriesResponse", term: 2, success: true, matchIndex: 4 });
      t.expect(lone.terms, {
        en: "The terms in n1's log after that",
        zh: "此后日志里的任期",
      }).toEqual([1, 1, 2, 2]);
      t.expect(new Lone(t).append({}), {
        en: "A server with an empty log gets a heartbeat with prevLogIndex 0. Every log has this position, so the answer is success with matchIndex 0. The answer",
        zh: "日志为空的服务器收到 prevLogIndex 为 0 的心跳：每份日志都有这个位置，所以一致到 0。它的回复",
      }).toEqual({ type: "AppendEntriesResponse", term: 2, success: true, matchIndex: 0 });
    },
  );

  lab.test(
    "follower.durable",
    {
      en: "After a crash, a follower still has everything it acknowledged",
      zh: "Follower 确认过的条目，崩溃之后仍然在",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1] });
      lone.crashAfter = (message) => message.type === "AppendEntriesResponse";
      lone.append({ prevLogIndex: 2, prevLogTerm: 1, entries: entries([2, 2], 3) });
      lone.restart();
      t.expect(lone.terms, {
        en: "n1's log had the terms 1, 1. It received two entries from term 2, acknowledged them, and crashed right after that. What is acknowledged must be on disk, so call sync() first. The terms in n1's log after the restart",
        zh: "n1 的日志里各条的任期为 1、1，收到两条任期 2 的条目。它刚发出确认就崩溃了。重启之后日志里的任期：确认就是承诺，所以要先 sync()",
      }).toEqual([1, 1, 2, 2]);
    },
  );

  lab.test(
    "follower.durable-replaced",
    {
      en: "Entries that replace others are on disk too, even if the log gets shorter",
      zh: "替换旧条目的新条目同样要落盘，即使日志变短了",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 1] });
      lone.crashAfter = (message) => message.type === "AppendEntriesResponse";
      lone.append({ prevLogIndex: 1, prevLogTerm: 1, entries: entries([2], 2) });
      lone.restart();
      t.expect(lone.terms, {
        en: "n1's log had the terms 1, 1, 1. It replaced entries 2 and 3 with one from term 2, acknowledged it, and crashed. The terms in its log after the restart",
        zh: "n1 日志的任期原是 1、1、1。它用一个任期 2 的条目替换了条目 2、3，确认之后随即崩溃。重启后日志里的任期",
      }).toEqual([1, 2]);
    },
  );

  lab.test(
    "follower.rejects",
    {
      en: "A rejection names the rejected entry, and a position where the logs may match",
      zh: "拒绝时说明拒绝的是哪个位置，以及日志可能在哪里一致",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 2] });
      const answer = lone.append({
        term: 4,
        prevLogIndex: 6,
        prevLogTerm: 3,
        entries: entries([4], 7),
      });
      t.expect(answer, {
        en: "n1's log has the terms 1, 1, 2. The leader of term 4 sends an entry that comes after entry 6 from term 3. n1's log ends earlier, at entry 3 from term 2, so the leader should continue from there. n1's answer",
        zh: "n1 的日志里各条的任期为 1、1、2。任期 4 的 Leader 在任期 3 的第 6 条之后发来一条。n1 的日志还不到那里，只到任期 2 的第 3 条：Leader 应当从这里接着找。n1 的回复",
      }).toEqual({
        type: "AppendEntriesResponse",
        term: 4,
        success: false,
        prevLogIndex: 6,
        conflictIndex: 3,
        conflictTerm: 2,
      });
      t.expect(lone.terms, { en: "n1's log has not changed", zh: "日志没有变化" }).toEqual([
        1, 1, 2,
      ]);
      const longer = new Lone(t, { log: [1, 1, 1, 1] }).append({
        term: 4,
        prevLogIndex: 2,
        prevLogTerm: 3,
      });
      t.expect([longer.success, longer.conflictIndex, longer.conflictTerm], {
        en: "n1's log has the terms 1, 1, 1, 1. It is asked about entry 2 from term 3. The search must start at entry 2, because the leader said nothing about later entries. success, conflictIndex and conflictTerm",
        zh: "n1 的日志里各条的任期为 1、1、1、1，Leader 问它有没有任期 3 的第 2 条。success、conflictIndex 和 conflictTerm：从第 2 条开始找，因为消息没有涉及后面的条目",
      }).toEqual([false, 2, 1]);
    },
  );

  lab.test(
    "follower.skips",
    {
      en: "A follower skips entries from terms that the leader cannot have at that point",
      zh: "Follower 往前跳过 Leader 在那里不可能有的任期",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 3, 3, 4, 4, 5, 5, 5, 6], term: 6 });
      const answer = lone.append({
        term: 7,
        prevLogIndex: 8,
        prevLogTerm: 3,
        entries: entries([7], 9),
      });
      t.expect(answer, {
        en: "n1's log has the terms 1, 3, 3, 4, 4, 5, 5, 5, 6. The leader's entry 8 is from term 3, so before it the leader has no term above 3. The last entry that may match is n1's entry 3, from term 3. n1's answer",
        zh: "n1 的日志里各条的任期为 1、3、3、4、4、5、5、5、6。Leader 的第 8 条任期为 3，所以它前面不会有大于 3 的任期。两份日志最后可能一致的位置是 n1 任期 3 的第 3 条。n1 的回复",
      }).toEqual({
        type: "AppendEntriesResponse",
        term: 7,
        success: false,
        prevLogIndex: 8,
        conflictIndex: 3,
        conflictTerm: 3,
      });
    },
  );

  lab.test(
    "follower.commits",
    {
      en: "A follower commits what the leader has committed, but only as far as the message vouches for",
      zh: "Follower 跟随 Leader 提交，但不超过这条消息能证明一致的部分",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1] });
      const commits: number[] = [];
      const send = (...message: Parameters<Lone["append"]>) => {
        lone.append(...message);
        commits.push(lone.server.commitIndex);
      };
      send({ prevLogIndex: 2, prevLogTerm: 1, entries: entries([2], 3), leaderCommit: 1 });
      send({ prevLogIndex: 3, prevLogTerm: 2, entries: entries([2], 4), leaderCommit: 9 });
      send({ prevLogIndex: 4, prevLogTerm: 2, leaderCommit: 2 });
      send({ prevLogIndex: 4, prevLogTerm: 2, entries: entries([2], 5), leaderCommit: 5 });
      t.expect(commits, {
        en: "Four messages: one entry with leaderCommit 1; the fourth entry with leaderCommit 9; an old heartbeat with leaderCommit 2, which must not lower anything; and, directly after the committed entries, the fifth entry with leaderCommit 5. n1's commitIndex after each",
        zh: "依次收到四条消息之后 n1 的 commitIndex：一个条目加 leaderCommit 1；再来一条（第 4 条）加 leaderCommit 9；一条迟到的心跳，leaderCommit 2（它绝不后退）；紧接已提交部分的第 5 条，加 leaderCommit 5",
      }).toEqual([1, 4, 4, 5]);
    },
  );

  lab.test(
    "follower.unvouched",
    {
      en: "A message does not commit anything after its last entry",
      zh: "消息最后一条之后的条目，不能因这条消息而提交",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 1, 1] });
      const answer = lone.append({ prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 3 });
      t.expect([answer.success, answer.matchIndex, lone.server.commitIndex], {
        en: "n1 has four entries from term 1. The leader of term 2 sends a heartbeat with prevLogIndex 2 and leaderCommit 3. But the leader's entry 3 may be a different one. success, matchIndex, and n1's commitIndex",
        zh: "n1 有四条任期 1 的条目。任期 2 的 Leader 发来心跳，prevLogIndex 为 2，leaderCommit 为 3：可 Leader 的第 3 条未必就是 n1 的第 3 条。success、matchIndex 和 n1 的 commitIndex",
      }).toEqual([true, 2, 2]);
      lone.append({ prevLogIndex: 4, prevLogTerm: 2, leaderCommit: 4 });
      t.expect(lone.server.commitIndex, {
        en: "n1 rejects a message with leaderCommit 4, because its entry 4 is from another term. Its commitIndex",
        zh: "n1 的条目 4 任期不同，因此拒绝了一条 leaderCommit 为 4 的消息。它的 commitIndex",
      }).toBe(2);
    },
  );
}
