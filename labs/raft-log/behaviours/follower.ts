import type { AppendEntriesResponse } from "@reconcile/api";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { Lone, entries } from "./lone";
import type { Builder } from "./student";

/** The fields that a leader reads in this kind of response. It ignores any others. */
function fieldsOf(response: AppendEntriesResponse): AppendEntriesResponse {
  const { type, term, success, matchIndex, prevLogIndex, conflictIndex, conflictTerm } = response;
  return success
    ? { type, term, success, matchIndex }
    : { type, term, success, prevLogIndex, conflictIndex, conflictTerm };
}

export function acknowledgeTests(lab: Builder): void {
  lab.test(
    "follower.accepts",
    {
      en: "A follower appends the leader's entries and reports its matchIndex",
      zh: "Follower 追加 Leader 的条目，并报告 matchIndex",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1] });
      const answer = lone.append({ prevLogIndex: 2, prevLogTerm: 1, entries: entries([2, 2], 3) });
      t.expect(fieldsOf(answer), {
        en: "n1's log had terms 1, 1. The leader of term 2 sent two entries to follow entry 2, which n1 should accept. The follower's response",
        zh: "n1 的日志任期为 1、1。任期 2 的 Leader 发来紧接条目 2 的两个条目，n1 应当接受。Follower 的响应",
      }).toEqual({ type: "AppendEntriesResponse", term: 2, success: true, matchIndex: 4 });
      t.expect(lone.terms, {
        en: "n1 should have appended both entries. Terms in its log",
        zh: "n1 应已追加这两个条目。日志中的任期",
      }).toEqual([1, 1, 2, 2]);
      t.expect(fieldsOf(new Lone(t).append({})), {
        en: "A server with an empty log received a heartbeat with prevLogIndex 0. Index 0 always matches, so it should accept with matchIndex 0. The follower's response",
        zh: "日志为空的服务器收到 prevLogIndex 为 0 的心跳。索引 0 总是匹配的，所以应当接受，matchIndex 为 0。Follower 的响应",
      }).toEqual({ type: "AppendEntriesResponse", term: 2, success: true, matchIndex: 0 });

      const longer = new Lone(t, { log: [1, 1, 1, 1] });
      t.expect(
        longer.append({ prevLogIndex: 1, prevLogTerm: 1, entries: entries([1], 2) }).matchIndex,
        {
          en: "n1 has four entries, and a delayed request repeats only entry 2. The request proves nothing about later entries. The response's matchIndex",
          zh: "n1 有四个条目，一条迟到的请求只重复了条目 2。这条请求不能证明后面的条目也一致。回复中的 matchIndex",
        },
      ).toBe(2);
      t.expect(longer.append({ prevLogIndex: 3, prevLogTerm: 1 }).matchIndex, {
        en: "n1 has four entries, and got a heartbeat with prevLogIndex 3. The heartbeat proves nothing about later entries. The response's matchIndex",
        zh: "n1 有四个条目，收到了 prevLogIndex 为 3 的心跳。心跳不能证明后面的条目也一致。回复中的 matchIndex",
      }).toBe(3);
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
        en: "n1 acknowledged two entries from term 2 and then crashed. They should survive, so call sync() before responding. Terms in its log after the restart",
        zh: "n1 确认了两个任期 2 的条目，随即崩溃。这些条目不应丢失，所以响应之前要调用 sync()。重启后日志中的任期",
      }).toEqual([1, 1, 2, 2]);
    },
  );

  lab.test(
    "follower.durable-replaced",
    {
      en: "Entries that replace others are synced, even if the log does not grow",
      zh: "替换旧条目的新条目同样要落盘，即使日志没有变长",
    },
    (t) => {
      for (const terms of [[2], [2, 2]]) {
        const lone = new Lone(t, { log: [1, 1, 1] });
        lone.crashAfter = (message) => message.type === "AppendEntriesResponse";
        lone.append({ prevLogIndex: 1, prevLogTerm: 1, entries: entries(terms, 2) });
        lone.restart();
        t.expect(lone.terms, {
          en: `n1's log had terms 1, 1, 1. It replaced entries 2 and 3 with ${terms.length} from term 2, acknowledged that, and crashed. The change should survive. Terms in its log after the restart`,
          zh: `n1 的日志任期原为 1、1、1。它用 ${terms.length} 个任期 2 的条目替换了条目 2、3，确认后随即崩溃。这次改动不应丢失。重启后日志中的任期`,
        }).toEqual([1, ...terms]);
      }
    },
  );

  lab.test(
    "follower.refuses",
    {
      en: "A follower rejects entries that do not fit its log",
      zh: "条目接不上自己的日志时，Follower 拒绝这条消息",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1] });
      const { term, success, prevLogIndex } = lone.append({
        prevLogIndex: 3,
        prevLogTerm: 2,
        entries: entries([2], 4),
      });
      t.expect(
        { term, success, prevLogIndex },
        {
          en: "n1's log ends at entry 2, and the leader of term 2 sent an entry to follow entry 3. n1 should reject the message, and repeat its prevLogIndex. The follower's response",
          zh: "n1 的日志到条目 2 为止，任期 2 的 Leader 却发来紧接条目 3 的条目。n1 应拒绝这条消息，并带回它的 prevLogIndex。Follower 的响应",
        },
      ).toEqual({ term: 2, success: false, prevLogIndex: 3 });

      const heartbeat = lone.append({ prevLogIndex: 2, prevLogTerm: 2 });
      t.expect(
        { success: heartbeat.success, prevLogIndex: heartbeat.prevLogIndex },
        {
          en: "n1's entry 2 is from term 1, but a heartbeat says that the leader's entry 2 is from term 2. n1 should reject it like any other request that does not fit. The follower's response",
          zh: "n1 的条目 2 属于任期 1，心跳却表明 Leader 的条目 2 属于任期 2。它和其他对不上的请求一样，应被拒绝。Follower 的回复",
        },
      ).toEqual({ success: false, prevLogIndex: 2 });
    },
  );
}

export function followCommitTests(lab: Builder): void {
  lab.test(
    "follower.commits",
    {
      en: "A follower advances commitIndex to leaderCommit, but not past the message's last entry",
      zh: "Follower 跟随 leaderCommit 提交，但不超过消息中的最后一个条目",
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
      expectEach(
        t,
        commits,
        {
          en: "n1 received entry 3 with leaderCommit 1, entry 4 with leaderCommit 9, a stale heartbeat with leaderCommit 2, and entry 5 with leaderCommit 5. commitIndex should follow leaderCommit, but never decrease or pass the message's last entry",
          zh: "n1 依次收到条目 3（leaderCommit 1）、条目 4（leaderCommit 9）、过时的心跳（leaderCommit 2）和条目 5（leaderCommit 5）。commitIndex 应跟随 leaderCommit，但不应减小，也不应超过消息中的最后一个条目",
        },
        numberCases(4, { en: "commitIndex after message #", zh: "第 # 条消息之后的 commitIndex" }),
      ).toEqual([1, 4, 4, 5]);
    },
  );

  lab.test(
    "follower.unvouched",
    {
      en: "A message does not commit anything after its last entry",
      zh: "一条消息不能提交位于它末尾之后的条目",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 1, 1] });
      const answer = lone.append({ prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 3 });
      t.expect(
        {
          success: answer.success,
          matchIndex: answer.matchIndex,
          commitIndex: lone.server.commitIndex,
        },
        {
          en: "n1 has four entries from term 1. The leader of term 2 sent a heartbeat with prevLogIndex 2 and leaderCommit 3. The leader's entry 3 may differ from n1's, so n1 should commit only up to entry 2",
          zh: "n1 有四个任期 1 的条目。任期 2 的 Leader 发来心跳，prevLogIndex 为 2，leaderCommit 为 3。双方的条目 3 未必相同，所以 n1 只应提交到条目 2",
        },
      ).toEqual({ success: true, matchIndex: 2, commitIndex: 2 });
      lone.append({ prevLogIndex: 4, prevLogTerm: 2, leaderCommit: 4 });
      t.expect(lone.server.commitIndex, {
        en: "n1 rejected a message with leaderCommit 4, because its entry 4 is from another term. A rejected message should commit nothing. commitIndex",
        zh: "n1 的条目 4 任期不同，因此拒绝了一条 leaderCommit 为 4 的消息。被拒绝的消息不应推进提交。commitIndex",
      }).toBe(2);

      lone.append({ prevLogIndex: 2, prevLogTerm: 1, entries: entries([1], 3), leaderCommit: 4 });
      t.expect(lone.server.commitIndex, {
        en: "n1 has four entries, and a message with leaderCommit 4 repeated only entry 3. The leader's entry 4 may differ from n1's, so n1 should commit only up to entry 3. commitIndex",
        zh: "n1 有四个条目，一条 leaderCommit 为 4 的消息只重复了条目 3。Leader 的条目 4 可能与 n1 的不同，所以 n1 只应提交到条目 3。commitIndex",
      }).toBe(3);
    },
  );
}

export function rejectionHintTests(lab: Builder): void {
  lab.test(
    "follower.rejects",
    {
      en: "A rejection includes the rejected index and a hint of where the logs may match",
      zh: "拒绝时带上被拒绝的索引，并提示日志可能一致的位置",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 2] });
      const answer = lone.append({
        term: 4,
        prevLogIndex: 6,
        prevLogTerm: 3,
        entries: entries([4], 7),
      });
      t.expect(fieldsOf(answer), {
        en: "n1's log has terms 1, 1, 2. The leader of term 4 sent prevLogIndex 6 and prevLogTerm 3. n1 should reject that and point the leader to its own last entry. The follower's response",
        zh: "n1 的日志任期为 1、1、2。任期 4 的 Leader 发来 prevLogIndex 6、prevLogTerm 3。n1 应当拒绝，并以自己的最后一个条目作为提示。Follower 的响应",
      }).toEqual({
        type: "AppendEntriesResponse",
        term: 4,
        success: false,
        prevLogIndex: 6,
        conflictIndex: 3,
        conflictTerm: 2,
      });
      t.expect(lone.terms, {
        en: "A rejected message should not change the log. Terms in n1's log",
        zh: "被拒绝的消息不应改变日志。n1 日志中的任期",
      }).toEqual([1, 1, 2]);
      const longer = new Lone(t, { log: [1, 1, 1, 1] }).append({
        term: 4,
        prevLogIndex: 2,
        prevLogTerm: 3,
      });
      t.expect(
        {
          success: longer.success,
          conflictIndex: longer.conflictIndex,
          conflictTerm: longer.conflictTerm,
        },
        {
          en: "n1's log has terms 1, 1, 1, 1. The leader sent prevLogIndex 2 and prevLogTerm 3. The search for a hint should start at entry 2, not at the end of the log. The follower's response",
          zh: "n1 的日志任期为 1、1、1、1，Leader 发来 prevLogIndex 2、prevLogTerm 3。应从条目 2 开始往前找提示位置，而不是从日志末尾开始。Follower 的响应",
        },
      ).toEqual({ success: false, conflictIndex: 2, conflictTerm: 1 });
    },
  );

  lab.test(
    "follower.skips",
    {
      en: "A follower's hint skips entries whose term is above prevLogTerm",
      zh: "Follower 给出的提示会跳过任期大于 prevLogTerm 的条目",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 3, 3, 4, 4, 5, 5, 5, 6], term: 6 });
      const answer = lone.append({
        term: 7,
        prevLogIndex: 8,
        prevLogTerm: 3,
        entries: entries([7], 9),
      });
      t.expect(fieldsOf(answer), {
        en: "n1's log has terms 1, 3, 3, 4, 4, 5, 5, 5, 6. The leader's entry 8 is from term 3, so none of its earlier entries has a higher term. n1's hint should be entry 3, the last one that could match. The follower's response",
        zh: "n1 的日志任期为 1、3、3、4、4、5、5、5、6。Leader 的条目 8 任期为 3，它之前不会有更大的任期。所以 n1 应提示条目 3，这是最后一个可能一致的条目。Follower 的响应",
      }).toEqual({
        type: "AppendEntriesResponse",
        term: 7,
        success: false,
        prevLogIndex: 8,
        conflictIndex: 3,
        conflictTerm: 3,
      });

      const { conflictIndex, conflictTerm } = lone.append({
        term: 7,
        prevLogIndex: 12,
        prevLogTerm: 4,
      });
      t.expect(
        { conflictIndex, conflictTerm },
        {
          en: "n1's log has terms 1, 3, 3, 4, 4, 5, 5, 5, 6. The leader's entry 12, which is past the end of that log, is from term 4. n1's hint should still skip its entries from terms 5 and 6",
          zh: "n1 日志的任期是 1、3、3、4、4、5、5、5、6。Leader 的条目 12 超出了这份日志的末尾，属于任期 4。n1 的提示仍应跳过任期 5 和 6 的条目",
        },
      ).toEqual({ conflictIndex: 5, conflictTerm: 4 });
    },
  );
}
