import { Lone, appends, entries } from "./lone";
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
        en: "n1 leads in term 2, with a snapshot after entry 5 and entries 4 to 7 in its log. n2 rejects entry 6, because its log ends at entry 1. What n2 is sent",
        zh: "n1 在任期 2 领导，有截至第 5 条的快照和第 4 到 7 条。n2 拒绝第 6 条：它的日志只到第 1 条。发给 n2 的内容",
      }).toEqual([{ type: "InstallSnapshot", term: 2, leaderId: "n1", ...snapshot }]);
      lone.ask(1);
      const meanwhile = lone.heard("n2");
      const then = appends(
        lone.tell("n2", { type: "InstallSnapshotResponse", term: 2, matchIndex: 5 }),
      );
      t.expect([meanwhile, then], {
        en: "A client sends an operation. n2 must get nothing before it has the snapshot. Then n2 confirms everything up to entry 5. What it is sent",
        zh: "客户端请求一个操作：n2 有快照之前，什么也不发给它。随后 n2 回复已有前 5 条。发给它的内容",
      }).toEqual([[], ["after 5 of term 1: 1, 2, 2"]]);
    },
  );

  lab.test(
    "snapshot.not-needed",
    {
      en: "A follower that needs only entries that are still there gets no snapshot",
      zh: "Follower 需要的条目都还在时，不发送快照",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 1, 1], compacted: 3, snapshot: snapshotOf(t, 5) });
      lone.lead();
      t.expect(appends(lone.reject("n2", 6, 3, 1)), {
        en: "n1 has a snapshot after entry 5, and entries 4 to 7 in its log. n2's log ends at entry 3. The AppendEntries that it is sent",
        zh: "n1 有到条目 5 为止的快照，日志里是条目 4～7。n2 的日志止于条目 3。它收到的 AppendEntries",
      }).toContain("after 3 of term 1: 1, 1, 1, 2");
    },
  );

  lab.test(
    "snapshot.probed",
    {
      en: "An answer at matchIndex ends the probing, even if the follower needs a snapshot",
      zh: "恰好在 matchIndex 处的回复会结束探测，即使 Follower 需要的是快照",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], compacted: 3, snapshot: snapshotOf(t, 3) });
      lone.lead();
      t.expect(
        lone.acknowledge("n2", 0).map(({ type }) => type),
        {
          en: "n1's log begins with entry 4. Its first message to n2 is lost, and n2 answers a heartbeat with matchIndex 0. What n2 is sent",
          zh: "n1 的日志从条目 4 开始。它发给 n2 的第一条消息丢失了，n2 对心跳的回复里 matchIndex 是 0。n2 收到的消息",
        },
      ).toContain("InstallSnapshot");
    },
  );

  lab.test(
    "snapshot.returns",
    {
      en: "sendSnapshot returns whether it has sent one, and records which",
      zh: "sendSnapshot 返回是否发送了快照，并记下发送的是哪一个",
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
        en: "sendSnapshot to n3 on a server without a snapshot",
        zh: "服务器没有快照时，向 n3 sendSnapshot",
      }).toEqual({ returned: false, pendingSnapshot: 0 });
      server.snapshot = snapshot;
      t.expect(send(), {
        en: "sendSnapshot to n3 with a snapshot after entry 5",
        zh: "有到条目 5 为止的快照时，向 n3 sendSnapshot",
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
          en: "n2 was sent a snapshot, but answers a heartbeat with nothing new. The leader must not assume that the snapshot has arrived (pendingSnapshot). What n2 is sent",
          zh: "已向 n2 发送快照，但它对心跳的回复没有任何进展。Leader 不能假定快照已经送达（pendingSnapshot）。n2 收到的消息",
        },
      ).toContain("InstallSnapshot");
    },
  );

  lab.test(
    "snapshot.caught-up",
    {
      en: "The state snapshot ends once the follower can continue with the leader's log",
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
            en: `n1's log begins with entry 4, and it has sent n2 a snapshot after entry 5. n2 confirms entries up to ${matchIndex}. The state of its progress, and whether the snapshot is sent again`,
            zh: `n1 的日志从条目 4 开始，它已向 n2 发送到条目 5 为止的快照。n2 确认到条目 ${matchIndex}。它的 progress 的状态，以及快照是否重发`,
          },
        ).toEqual({ state: expected, sentAgain: false });
      }
    },
  );

  lab.test(
    "snapshot.installs",
    {
      en: "A follower has the snapshot on disk before it confirms it",
      zh: "Follower 先安装快照并落盘，再回复",
    },
    (t) => {
      const snapshot = snapshotOf(t, 5);
      const up = new Lone(t, { log: [1] });
      up.install(snapshot);
      t.expect([up.server.lastApplied, up.server.commitIndex], {
        en: "n1 has one entry and receives a snapshot after entry 5. Its state machine is now at entry 5. lastApplied and commitIndex",
        zh: "n1 只有一个条目，收到截至第 5 条的快照。它的 lastApplied 和 commitIndex：状态机现在已经有了全部内容",
      }).toEqual([5, 5]);
      const lone = new Lone(t, { log: [1] });
      lone.crashAfter = (message) => message.type === "InstallSnapshotResponse";
      const answer = lone.install(snapshot);
      t.expect(answer, {
        en: "n1 has one entry and receives a snapshot after entry 5. n1's answer",
        zh: "n1 只有一个条目，收到截至第 5 条的快照。n1 的回复",
      }).toEqual({ type: "InstallSnapshotResponse", term: 2, matchIndex: 5 });
      lone.restart();
      t.expect(lone.server.snapshot?.lastIncludedTerm, {
        en: "The leader is in term 2, and the snapshot's last entry is from term 1. lastIncludedTerm of the snapshot that n1 has saved",
        zh: "Leader 在任期 2，快照的最后一个条目来自任期 1。n1 保存的快照的 lastIncludedTerm",
      }).toBe(1);
      t.expect([lone.server.lastApplied, lone.server.log.firstIndex, lone.server.log.lastTerm], {
        en: "n1 crashes right after the answer. After the restart: lastApplied, the first index in its log, and the term of the entry before it",
        zh: "它刚发出回复就崩溃了。重启之后：lastApplied、日志的第一个索引，以及其前一条的任期",
      }).toEqual([5, 6, 1]);
      lone.append({ prevLogIndex: 5, prevLogTerm: 1, entries: entries([2], 6), leaderCommit: 6 });
      lone.expectRules();
      t.expect(valueOfX(lone), {
        en: "Entry 6 arrives, is committed, and puts 6 into x. The value of x",
        zh: "第 6 条随后到来并提交，把 6 写入 x。x 的值",
      }).toBe("6");
    },
  );

  lab.test(
    "snapshot.stale",
    {
      en: "A snapshot is ignored if everything in it is already committed",
      zh: "快照里的条目都已提交时，不安装",
    },
    (t) => {
      const lone = new Lone(t);
      lone.append({ entries: entries([2, 2, 2, 2]), leaderCommit: 4 });
      const answer = lone.install(snapshotOf(t, 2, 2));
      lone.expectRules();
      t.expect([answer, lone.server.lastApplied, lone.terms], {
        en: "n1 has applied four entries. A snapshot after entry 2 arrives late. The answer must say how far n1 has committed; lastApplied and the log must stay as they are",
        zh: "n1 已应用四条，这时一份截至第 2 条的快照迟到了。回复应当说明 n1 提交到了哪里；lastApplied 和日志不变",
      }).toEqual([{ type: "InstallSnapshotResponse", term: 2, matchIndex: 4 }, 4, [2, 2, 2, 2]]);
      const compacted = new Lone(t, { log: [1], compacted: 5, snapshot: snapshotOf(t, 5) });
      compacted.install(snapshotOf(t, 2));
      t.expect(
        { lastApplied: compacted.server.lastApplied, lastIndex: compacted.server.log.lastIndex },
        {
          en: "n1 has a snapshot after entry 5, and only entry 6 in its log. Its state after an old snapshot after entry 2 has arrived",
          zh: "n1 有到条目 5 为止的快照，日志里只有条目 6。收到到条目 2 为止的旧快照之后，它的状态",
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
      t.expect([answer, lone.server.commitIndex, lone.server.log.lastIndex], {
        en: "n1 has four entries from term 2, of which one is committed, and receives a snapshot after entry 3 from term 2. Its log contains that entry, so it only has to commit up to there, and keeps entry 4, which it has acknowledged. The answer, commitIndex, and the last index in the log",
        zh: "n1 有四条任期 2 的条目，提交了一条，收到截至任期 2 第 3 条的快照：它的日志里就有这一条，只需提交到这里；第 4 条 n1 已经确认过，必须保留。回复、commitIndex 和日志的最后索引",
      }).toEqual([{ type: "InstallSnapshotResponse", term: 2, matchIndex: 3 }, 3, 4]);
      lone.expectRules();
      t.expect(valueOfX(lone), {
        en: "The entries up to 3 must still be applied from the log. The value of x",
        zh: "条目 3 及之前的条目仍然要从日志应用。x 的值",
      }).toBe("3");
    },
  );

  lab.test(
    "snapshot.conflict",
    {
      en: "If the log has another term at the snapshot's last entry, the whole log is replaced",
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
          en: "n1 has four uncommitted entries from term 1. It receives a snapshot after entry 3 from term 2, in which x is 3. Its log, its snapshot, and x",
          zh: "n1 有四个未提交的任期 1 的条目。它收到到条目 3（任期 2）为止的快照，其中 x 是 3。它的日志、快照和 x",
        },
      ).toEqual({ firstIndex: 4, lastIndex: 3, lastTerm: 2, snapshot: 3, x: "3" });
    },
  );

  lab.test(
    "snapshot.compacted",
    {
      en: "A follower accepts a message about entries that it has already committed and deleted",
      zh: "前一条已经提交并压缩掉时，Follower 照样接受",
    },
    (t) => {
      const lone = new Lone(t, { log: [1], compacted: 5, snapshot: snapshotOf(t, 5) });
      const answer = lone.append({
        prevLogIndex: 3,
        prevLogTerm: 1,
        entries: entries([1, 1, 1], 4),
      });
      t.expect([answer.success, answer.matchIndex], {
        en: "n1 has a snapshot after entry 5, and entry 6 in its log. A leader that does not know this yet sends entries 4 to 6, with prevLogIndex 3. n1 must accept, and confirm at least what it has committed. success and matchIndex",
        zh: "n1 有截至第 5 条的快照，日志里是第 6 条。还不了解它的 Leader 发来第 3 条之后的第 4 到 6 条。n1 应当接受，并至少确认到自己已提交的位置。success 和 matchIndex",
      }).toEqual([true, 5]);
    },
  );
}
