import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { appends, entries, Lone } from "./behaviours/lone";
import type { Ordeal } from "./behaviours/schedules";
import { snapshotOf, valueOfX } from "./behaviours/snapshot-fixtures";
import type { Builder } from "./behaviours/student";

/** The fault schedules of each hidden test, by the test's id. */
export const hiddenOrdeals = {
  "hidden.leader-faults": {
    count: 3,
    servers: 5,
    clients: 2,
    faults: 8,
    closing: false,
    maxEntries: 1,
    maxInflight: 2,
    ambush: { crash: 0.05, coup: 0.4, isolate: 100 },
  },
  "hidden.apply-faults": {
    count: 4,
    faults: 8,
    closing: true,
    ambush: { crash: 0.05, coup: 0.4, isolate: 100 },
  },
  "hidden.snapshot-faults": {
    count: 4,
    faults: 8,
    closing: true,
    snapshotCount: 3,
    catchUpEntries: 0,
    maxEntries: 2,
    ambush: { crash: 0.1, coup: 0.4, isolate: 100 },
  },
} as const satisfies Readonly<Record<string, Ordeal>>;

/** The visible rules of each stage, with other names and numbers. Fault schedules cover the remaining stages. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "append",
    {
      en: "Another log accepts, keeps and replaces entries",
      zh: "换一份日志，同样能接受、保留和替换条目",
    },
    (t, same) => {
      const lone = new Lone(t, { log: [2, 2, 5, 5, 7, 7], term: 8 });
      const append = (index: number, term: number, terms: number[]) => [
        lone.server.log.maybeAppend({ index, term }, entries(terms, index + 1)),
        lone.terms,
      ];
      same(append(4, 6, [8]), [undefined, [2, 2, 5, 5, 7, 7]]);
      same(append(1, 2, [2, 5]), [3, [2, 2, 5, 5, 7, 7]]);
      same(append(3, 5, [5, 6]), [5, [2, 2, 5, 5, 6]]);
    },
  );

  hiddenCase(
    lab,
    "acknowledge",
    {
      en: "A follower with another log responds to the leader, and keeps what it acknowledged",
      zh: "换一份日志，Follower 同样能响应 Leader，并保留确认过的条目",
    },
    (t, same) => {
      const lone = new Lone(t, { log: [3, 3, 6], term: 9 });
      const refusal = lone.append({ term: 9, prevLogIndex: 3, prevLogTerm: 7 });
      same([refusal.term, refusal.success, refusal.prevLogIndex], [9, false, 3]);
      const { success, matchIndex } = lone.append({
        term: 9,
        prevLogIndex: 2,
        prevLogTerm: 3,
        entries: entries([7, 9, 9], 3),
      });
      lone.handle.crash();
      lone.restart();
      same([success, matchIndex, lone.terms], [true, 5, [3, 3, 7, 9, 9]]);
    },
  );

  hiddenCase(
    lab,
    "follow-commit",
    {
      en: "A follower's commit index follows other messages",
      zh: "换用其他消息，Follower 的提交索引同样正确",
    },
    (t, same) => {
      const lone = new Lone(t, { log: Array<number>(12).fill(4), term: 6 });
      const commit = (prevLogIndex: number, leaderCommit: number) => {
        lone.append({ term: 6, prevLogIndex, prevLogTerm: 4, leaderCommit });
        return lone.server.commitIndex;
      };
      same([commit(8, 6), commit(10, 30), commit(12, 7)], [6, 10, 10]);
    },
  );

  hiddenCase(
    lab,
    "follower",
    {
      en: "A follower with another log rejects, replaces and commits entries",
      zh: "换一份日志，Follower 同样能拒绝、替换和提交条目",
    },
    (t, same) => {
      const lone = new Lone(t, { log: [2, 2, 5, 5, 7, 7, 7], term: 8 });
      const term = 11;
      const { success, prevLogIndex, conflictIndex, conflictTerm } = lone.append({
        term,
        prevLogIndex: 12,
        prevLogTerm: 6,
      });
      same([success, prevLogIndex, conflictIndex, conflictTerm], [false, 12, 4, 5]);

      const accept = (
        index: number,
        prevLogTerm: number,
        terms: number[],
        leaderCommit: number,
      ) => [
        lone.append({
          term,
          prevLogIndex: index,
          prevLogTerm,
          entries: entries(terms, index + 1),
          leaderCommit,
        }).matchIndex,
        lone.server.commitIndex,
        lone.terms,
      ];

      same(accept(2, 2, [5], 6), [3, 3, [2, 2, 5, 5, 7, 7, 7]]);
      same(accept(3, 5, [5, 6, 11], 5), [6, 5, [2, 2, 5, 5, 6, 11]]);
    },
  );

  hiddenCase(
    lab,
    "match",
    { en: "Progress records other acknowledgments", zh: "换用其他确认，进度同样正确" },
    (t, same) => {
      const progress = new t.student.progress.Progress(41, 10);
      const update = (index: number) => [
        progress.maybeUpdate(index),
        progress.matchIndex,
        progress.nextIndex,
      ];
      same(update(23), [true, 23, 41]);
      same(update(9), [false, 23, 41]);
      same(update(100), [true, 100, 101]);
    },
  );

  hiddenCase(
    lab,
    "majority",
    { en: "The commit index follows other majorities", zh: "换用其他多数派，提交索引同样正确" },
    (t, same) => {
      const { Progress } = t.student.progress;
      const { committedIndex, maybeCommit } = t.student.commit;
      same(
        [committedIndex([31, 8, 120, 64, 17, 45]), committedIndex([13, 2, 90, 11, 56, 9, 70])],
        [31, 13],
      );
      const { server } = new Lone(t, { log: [3, 3, 3, 3, 3, 3, 9, 9], term: 9 });
      const commit = (...matches: number[]) => {
        server.progress = new Map(
          matches.map((matchIndex, i) => [
            `n${i + 1}`,
            Object.assign(new Progress(9, 10), { matchIndex }),
          ]),
        );
        return [maybeCommit(server), server.commitIndex];
      };
      same(
        [commit(8, 1, 6), commit(8, 7, 3)],
        [
          [false, 0],
          [true, 7],
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "progress",
    {
      en: "Progress follows other acknowledgments and rejections",
      zh: "换用其他确认和拒绝，进度同样正确",
    },
    (t, same) => {
      const { Progress } = t.student.progress;
      const progress = new Progress(41, 10);
      const after = (isFresh: boolean) => [isFresh, progress.matchIndex, progress.nextIndex];
      same(after(progress.maybeDecrTo(38, 20)), [false, 0, 41]);
      same(after(progress.maybeDecrTo(40, 26)), [true, 0, 27]);
      same(after(progress.maybeUpdate(33)), [true, 33, 34]);
      same(after(progress.maybeUpdate(29)), [false, 33, 34]);
      progress.becomeReplicate();
      progress.nextIndex = 52;
      same(after(progress.maybeDecrTo(33, 30)), [false, 33, 52]);
      same(after(progress.maybeDecrTo(47, 45)), [true, 33, 34]);
    },
  );

  hiddenCase(
    lab,
    "propose",
    {
      en: "A single server with another log commits its commands",
      zh: "换一份日志，单台服务器同样能提交命令",
    },
    (t, same) => {
      const lone = new Lone(t, { log: [2, 4, 4], term: 6, others: [] });
      lone.server.campaign();
      lone.settle();
      lone.ask(1);
      lone.ask(2);
      same([lone.terms, lone.server.commitIndex], [[2, 4, 4, 7, 7, 7], 6]);
    },
  );

  hiddenCase(
    lab,
    "send",
    {
      en: "A leader with another log sends its entries in batches",
      zh: "换一份日志，Leader 同样能分批发送条目",
    },
    (t, same) => {
      const lone = new Lone(t, { log: [2, 2, 4, 5, 5], term: 6, maxEntries: 3 });
      lone.lead();
      same(appends(lone.heard("n3")), ["after 5 of term 5: 7"]);
      lone.replicateFrom("n3", 2);
      const sent = [1, 2].flatMap(() => lone.sendAppend("n3", false).sent);
      same(sent, ["after 2 of term 2: 4, 5, 5", "after 5 of term 5: 7"]);
    },
  );

  hiddenCase(
    lab,
    "replicate",
    {
      en: "A leader of four servers commits after other acknowledgments",
      zh: "在四台服务器的集群里，Leader 同样能根据确认提交",
    },
    (t, same) => {
      const lone = new Lone(t, { log: [2, 4, 4], term: 6, others: ["n2", "n3", "n4"] });
      lone.lead();
      lone.ask(1);
      const commit = (name: string, index: number) => {
        lone.acknowledge(name, index);
        return lone.server.commitIndex;
      };
      same([commit("n4", 4), commit("n2", 4), commit("n2", 5), commit("n4", 5)], [0, 4, 4, 5]);
    },
  );

  hiddenCase(
    lab,
    "repair",
    {
      en: "A leader with another log resends after rejections",
      zh: "换一份日志，Leader 同样能在被拒绝后重发",
    },
    (t, same) => {
      const lone = new Lone(t, { log: [2, 2, 4, 4, 6, 6], term: 8 });
      lone.lead();
      same(appends(lone.reject("n3", 6, 6, 5)), ["after 4 of term 4: 6, 6, 9"]);
      same(appends(lone.reject("n3", 6, 6, 5)), []);
      same(appends(lone.reject("n3", 4, 3, 3)), ["after 2 of term 2: 4, 4, 6, 6, 9"]);
    },
  );

  hiddenCase(
    lab,
    "store",
    {
      en: "A follower executes other committed entries",
      zh: "换用其他已提交的条目，Follower 同样能执行",
    },
    (t, same) => {
      const lone = new Lone(t, { log: Array<number>(12).fill(4), term: 6 });
      for (const leaderCommit of [7, 11])
        lone.append({ term: 6, prevLogIndex: 12, prevLogTerm: 4, leaderCommit });
      lone.expectRules();
      same([lone.server.lastApplied, valueOfX(lone)], [11, "11"]);
    },
  );

  hiddenCase(
    lab,
    "snapshot",
    {
      en: "Snapshots are restored and taken at other indexes",
      zh: "在其他索引处，快照同样能恢复和生成",
    },
    (t, same) => {
      const lone = new Lone(t, {
        log: [1, 1, 4, 4, 4, 4, 4, 6, 6],
        compacted: 6,
        snapshot: snapshotOf(t, 8),
        term: 6,
        snapshotCount: 6,
        catchUpEntries: 3,
      });

      const commit = (leaderCommit: number) => {
        lone.append({ term: 6, prevLogIndex: 15, prevLogTerm: 6, leaderCommit });
        lone.handle.crash();
        lone.restart();
        const { snapshot, log, lastApplied } = lone.server;
        return [
          snapshot?.lastIncludedIndex,
          snapshot?.lastIncludedTerm,
          log.firstIndex,
          lastApplied,
        ];
      };

      same(commit(13), [8, 1, 7, 8]);
      same(commit(14), [14, 6, 12, 14]);
      lone.expectRules();
      same(valueOfX(lone), "14");
    },
  );
}
