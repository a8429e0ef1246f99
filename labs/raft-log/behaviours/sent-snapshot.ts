import { Lone, appends, appendsWithEntries, entries } from "./lone";
import { snapshotOf, valueOfX } from "./snapshot-fixtures";
import type { Builder, Context } from "./student";

/** n1 leads in term 2, with a snapshot after entry 5 and entries 4 to 7 in its log. It has sent n2 the snapshot. */
function sendingSnapshot(t: Context): Lone {
  const lone = new Lone(t, { log: [1, 1, 1], compacted: 3, snapshot: snapshotOf(t, 5) });
  lone.lead();
  lone.reject("n2", 6, 1, 1);
  return lone;
}

export function sentSnapshotTests(lab: Builder): void {
  lab.test(
    "snapshot.sends",
    {
      en: "A follower that needs deleted entries gets the snapshot, and then the entries after it",
      zh: "Follower 需要的条目已经删去时，发给它快照，再发后面的条目",
    },
    (t) => {
      const snapshot = snapshotOf(t, 5);
      const lone = new Lone(t, { log: [1, 1, 1], compacted: 3, snapshot });
      lone.lead();
      lone.heard("n2");
      const sent = lone.tell("n2", {
        type: "AppendEntriesResponse",
        term: 2,
        success: false,
        prevLogIndex: 6,
        conflictIndex: 1,
        conflictTerm: 1,
      });
      t.expect(sent, {
        en: "Leader n1 has a snapshot through entry 5, and entries 4 to 7 in its log. n2's log ends at entry 1, so n1 should send the snapshot. Messages to n2",
        zh: "Leader n1 有截至条目 5 的快照，日志里是条目 4～7。n2 的日志只到条目 1，所以 n1 应发送快照。发给 n2 的消息",
      }).toEqual([{ type: "InstallSnapshot", term: 2, leaderId: "n1", ...snapshot }]);
      lone.ask(1);
      const meanwhile = lone.heard("n2");
      const then = appendsWithEntries(
        lone.tell("n2", { type: "InstallSnapshotResponse", term: 2, matchIndex: 5 }),
      );
      t.expect(meanwhile, {
        en: "A client sent an operation while the snapshot was in flight. n2 is in the snapshot state, so it should get nothing. Messages to n2",
        zh: "快照还在途中时，客户端发来一个操作。n2 处于 snapshot 状态，不应收到任何消息。发给 n2 的消息",
      }).toEqual([]);
      t.expect(then, {
        en: "n2 acknowledged the snapshot through entry 5, so n1 should send it the remaining entries. Messages to n2",
        zh: "n2 确认了到条目 5 为止的快照，n1 应把其余条目发给它。发给 n2 的消息",
      }).toEqual(["after 5 of term 1: 1, 2, 2"]);
    },
  );

  lab.test(
    "snapshot.not-needed",
    {
      en: "No snapshot is sent if the log still has the entries that the follower needs",
      zh: "Follower 需要的条目都还在时，不发送快照",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 1], compacted: 3, snapshot: snapshotOf(t, 5) });
      lone.lead();
      t.expect(appends(lone.reject("n2", 6, 3, 1)), {
        en: "n1 has a snapshot through entry 5, and entries 4 to 7 in its log. n2's log ends at entry 3, so n1 should send entries. Messages to n2",
        zh: "n1 有截至条目 5 的快照，日志里是条目 4～7。n2 的日志到条目 3，所以 n1 应直接发送条目。发给 n2 的消息",
      }).toContain("after 3 of term 1: 1, 1, 1, 2");
    },
  );

  lab.test(
    "snapshot.probed",
    {
      en: "An acknowledgment at matchIndex ends probing, even if the follower needs a snapshot",
      zh: "确认的索引等于 matchIndex 时探测结束，即使 Follower 需要快照",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], compacted: 3, snapshot: snapshotOf(t, 3) });
      lone.lead();
      t.expect(
        lone.acknowledge("n2", 0).map(({ type }) => type),
        {
          en: "n1's log starts at entry 4. Its first message to n2 was lost, and n2 responded to a heartbeat with matchIndex 0. n1 should send the snapshot. Messages to n2",
          zh: "n1 的日志从条目 4 开始。它发给 n2 的第一条消息丢失了，n2 的心跳响应中 matchIndex 是 0。n1 应发送快照。发给 n2 的消息",
        },
      ).toContain("InstallSnapshot");
    },
  );

  lab.test(
    "snapshot.returns",
    {
      en: "sendSnapshot returns whether it sent a snapshot, and records its index",
      zh: "sendSnapshot 返回是否发送了快照，并记下快照的索引",
    },
    (t) => {
      const { server } = sendingSnapshot(t);
      const send = () => ({
        returned: t.student.snapshot.sendSnapshot(server, "n3"),
        pendingSnapshot: server.progress.get("n3")?.pendingSnapshot,
      });
      const { snapshot } = server;
      server.snapshot = null;
      t.expect(send(), {
        en: "The server has no snapshot, so sendSnapshot should return false and change nothing",
        zh: "服务器没有快照，sendSnapshot 应返回 false，不做任何改动",
      }).toEqual({ returned: false, pendingSnapshot: 0 });
      server.snapshot = snapshot;
      t.expect(send(), {
        en: "The server has a snapshot through entry 5, so sendSnapshot should return true and record it as pending",
        zh: "服务器有截至条目 5 的快照，sendSnapshot 应返回 true，并记入 pendingSnapshot",
      }).toEqual({ returned: true, pendingSnapshot: 5 });
    },
  );

  lab.test(
    "snapshot.lost",
    { en: "A snapshot that was lost is sent again", zh: "丢失的快照会重新发送" },
    (t) => {
      const lone = new Lone(t, { log: [1, 1], compacted: 1, snapshot: snapshotOf(t, 2) });
      lone.lead();
      lone.reject("n2", 3, 0, 0);
      t.expect(
        lone.acknowledge("n2", 0).map(({ type }) => type),
        {
          en: "n2 was sent a snapshot, but its heartbeat response showed no progress. n1 should send the snapshot again. Messages to n2",
          zh: "已向 n2 发送快照，但它的心跳响应没有任何进展。n1 应重发快照。发给 n2 的消息",
        },
      ).toContain("InstallSnapshot");
    },
  );

  lab.test(
    "snapshot.caught-up",
    {
      en: "The snapshot state ends once the follower can catch up from the leader's log",
      zh: "Follower 能接上 Leader 的日志时，snapshot 状态才结束",
    },
    (t) => {
      for (const [matchIndex, expected] of [
        [2, "snapshot"],
        [3, "replicate"],
      ] as const) {
        const lone = sendingSnapshot(t);
        const sent = lone.acknowledge("n2", matchIndex);
        t.expect(
          {
            state: lone.server.progress.get("n2")?.state,
            sentAgain: sent.some(({ type }) => type === "InstallSnapshot"),
          },
          {
            en: `n1's log starts at entry 4, and it sent n2 a snapshot through entry 5. n2 acknowledged entry ${matchIndex}. The state should become replicate only if n1 still has n2's next entry, and the snapshot should not be resent`,
            zh: `n1 的日志从条目 4 开始，已向 n2 发送截至条目 5 的快照。n2 确认到条目 ${matchIndex}。只有 n2 需要的下一个条目还在日志里，才应转为 replicate；快照不应重发`,
          },
        ).toEqual({ state: expected, sentAgain: false });
      }
    },
  );

  lab.test(
    "snapshot.installs",
    {
      en: "A follower syncs a snapshot to disk before acknowledging it",
      zh: "Follower 先安装快照并落盘，再回复",
    },
    (t) => {
      const snapshot = snapshotOf(t, 5);
      const up = new Lone(t, { log: [1] });
      up.install(snapshot);
      t.expect(
        { lastApplied: up.server.lastApplied, commitIndex: up.server.commitIndex },
        {
          en: "n1 had one entry and received a snapshot through entry 5. Both lastApplied and commitIndex should move to 5",
          zh: "n1 只有一个条目，收到了截至条目 5 的快照。lastApplied 和 commitIndex 都应推进到 5",
        },
      ).toEqual({ lastApplied: 5, commitIndex: 5 });
      const lone = new Lone(t, { log: [1] });
      lone.crashAfter = (message) => message.type === "InstallSnapshotResponse";
      const answer = lone.install(snapshot);
      t.expect(answer, {
        en: "n1 had one entry and received a snapshot through entry 5. It should acknowledge entry 5. The follower's response",
        zh: "n1 只有一个条目，收到了截至条目 5 的快照，应确认到条目 5。Follower 的响应",
      }).toEqual({ type: "InstallSnapshotResponse", term: 2, matchIndex: 5 });
      lone.restart();
      t.expect(lone.server.snapshot?.lastIncludedIndex, {
        en: "n1 crashed right after acknowledging the snapshot, so it should have saved and synced it first. lastIncludedIndex of its snapshot after the restart",
        zh: "n1 确认快照后随即崩溃，所以它应先保存快照并落盘。重启后快照的 lastIncludedIndex",
      }).toBe(5);
      t.expect(lone.server.snapshot?.lastIncludedTerm, {
        en: "The saved snapshot should have the term of its last entry (1), not the leader's term (2). lastIncludedTerm",
        zh: "保存的快照应记录其最后一个条目的任期（1），而不是 Leader 的任期（2）。lastIncludedTerm",
      }).toBe(1);
      t.expect(
        {
          lastApplied: lone.server.lastApplied,
          firstIndex: lone.server.log.firstIndex,
          "log.term(5)": lone.server.log.lastTerm,
        },
        {
          en: "n1 crashed right after acknowledging the snapshot. It should restart from that snapshot",
          zh: "n1 确认快照后随即崩溃，重启后应从这份快照恢复",
        },
      ).toEqual({ lastApplied: 5, firstIndex: 6, "log.term(5)": 1 });
      lone.append({ prevLogIndex: 5, prevLogTerm: 1, entries: entries([2], 6), leaderCommit: 6 });
      lone.expectRules();
      t.expect(valueOfX(lone), {
        en: "Entry 6, which puts 6 into x, was committed after the snapshot and should be applied. Value of x",
        zh: "快照之后提交的条目 6 会把 6 写入 x，状态机应当应用它。x 的值",
      }).toBe("6");
    },
  );

  lab.test(
    "snapshot.stale",
    {
      en: "A snapshot is ignored if everything in it is already committed",
      zh: "快照里的条目都已提交时，忽略这份快照",
    },
    (t) => {
      const lone = new Lone(t);
      lone.append({ entries: entries([2, 2, 2, 2]), leaderCommit: 4 });
      const answer = lone.install(snapshotOf(t, 2, 2));
      lone.expectRules();
      t.expect(
        { response: answer, lastApplied: lone.server.lastApplied, terms: lone.terms },
        {
          en: "n1 had applied four entries when a stale snapshot through entry 2 arrived. It should report its commitIndex and change nothing",
          zh: "n1 已应用四个条目，这时收到截至条目 2 的旧快照。它应报告自己的 commitIndex，不做任何改动",
        },
      ).toEqual({
        response: { type: "InstallSnapshotResponse", term: 2, matchIndex: 4 },
        lastApplied: 4,
        terms: [2, 2, 2, 2],
      });
      const compacted = new Lone(t, { log: [1], compacted: 5, snapshot: snapshotOf(t, 5) });
      compacted.install(snapshotOf(t, 2));
      t.expect(
        { lastApplied: compacted.server.lastApplied, lastIndex: compacted.server.log.lastIndex },
        {
          en: "n1 has a snapshot through entry 5, and only entry 6 in its log. A stale snapshot through entry 2 should change nothing",
          zh: "n1 有截至条目 5 的快照，日志里只有条目 6。截至条目 2 的旧快照不应改变它的状态",
        },
      ).toEqual({ lastApplied: 5, lastIndex: 6 });
    },
  );

  lab.test(
    "snapshot.keeps",
    {
      en: "If the log contains the snapshot's last entry, the entries after it stay",
      zh: "日志里有快照的最后一条时，它后面的条目保留",
    },
    (t) => {
      const lone = new Lone(t);
      lone.append({ entries: entries([2, 2, 2, 2]), leaderCommit: 1 });
      const answer = lone.install(snapshotOf(t, 3, 2));
      t.expect(
        {
          response: answer,
          commitIndex: lone.server.commitIndex,
          lastIndex: lone.server.log.lastIndex,
        },
        {
          en: "n1 has four entries from term 2, one of them committed. It received a snapshot through entry 3, which is already in its log. It should commit up to entry 3 and keep entry 4",
          zh: "n1 有四个任期 2 的条目，已提交一个。它收到截至条目 3 的快照，而该条目已在日志里。n1 应提交到条目 3，并保留条目 4",
        },
      ).toEqual({
        response: { type: "InstallSnapshotResponse", term: 2, matchIndex: 3 },
        commitIndex: 3,
        lastIndex: 4,
      });
      lone.expectRules();
      t.expect(valueOfX(lone), {
        en: "Entries 1 to 3 should still be applied from the log. Value of x",
        zh: "条目 3 及之前的条目仍然要从日志应用。x 的值",
      }).toBe("3");
    },
  );

  lab.test(
    "snapshot.conflict",
    {
      en: "If the log has a different term at the snapshot's last entry, the whole log is replaced",
      zh: "日志在快照末尾的位置上任期不同时，整个日志都被替换",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 1, 1] });
      lone.install(snapshotOf(t, 3, 2));
      lone.expectRules();
      const { log, snapshot } = lone.server;
      t.expect(
        {
          firstIndex: log.firstIndex,
          lastIndex: log.lastIndex,
          lastTerm: log.lastTerm,
          snapshot: snapshot?.lastIncludedIndex,
          x: valueOfX(lone),
        },
        {
          en: "n1 had four uncommitted entries from term 1. It received a snapshot through entry 3 from term 2, in which x is 3. It should discard its log and install the snapshot",
          zh: "n1 有四个未提交的任期 1 的条目。它收到截至条目 3（任期 2）的快照，其中 x 是 3。n1 应丢弃日志，安装快照",
        },
      ).toEqual({ firstIndex: 4, lastIndex: 3, lastTerm: 2, snapshot: 3, x: "3" });

      const later = new Lone(t, { log: [1, 3, 3, 3], term: 3 });
      later.install({ ...snapshotOf(t, 3, 2), term: 4 });
      t.expect(
        { firstIndex: later.server.log.firstIndex, lastTerm: later.server.log.lastTerm },
        {
          en: "n1's uncommitted entry 3 is from term 3, and the snapshot's last entry, 3, is from term 2. A later term is a conflict too, so n1 should discard its log",
          zh: "n1 未提交的条目 3 属于任期 3，而快照的最后一个条目 3 属于任期 2。任期更大同样是冲突，n1 应丢弃自己的日志",
        },
      ).toEqual({ firstIndex: 4, lastTerm: 2 });
    },
  );

  lab.test(
    "snapshot.compacted",
    {
      en: "A follower accepts a message about entries that it has already committed and deleted",
      zh: "消息涉及的条目已经提交并压缩时，Follower 仍然接受该消息",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], compacted: 5, snapshot: snapshotOf(t, 5) });
      const answer = lone.append({
        prevLogIndex: 3,
        prevLogTerm: 1,
        entries: entries([1, 1, 1], 4),
      });
      t.expect(
        { success: answer.success, matchIndex: answer.matchIndex },
        {
          en: "n1 has a snapshot through entry 5, and entry 6 in its log. The leader sent entries 4 to 6 with prevLogIndex 3. n1 should accept and acknowledge its commitIndex",
          zh: "n1 有截至条目 5 的快照，日志里是条目 6。Leader 发来条目 4～6，prevLogIndex 为 3。n1 应当接受，并确认到自己的 commitIndex",
        },
      ).toEqual({ success: true, matchIndex: 5 });
    },
  );
}
