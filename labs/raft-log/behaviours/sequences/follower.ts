import type { Entry, Json } from "@reconcile/api";
import { sequences, type Sequence, type SequencePlan } from "@/labs/world/testing/sequences";
import type { WatchedMachine } from "../applied";
import { entry, Lone } from "../lone";
import { snapshotOf } from "../snapshot-fixtures";
import type { Context } from "../student";
import { lastPlaceAtMost } from "./places";

const rules = {
  accepts: {
    en: "A request whose previous entry is in the log is accepted, with the index of the message's last entry as matchIndex.",
    zh: "请求的前一个条目在日志里时应接受它，matchIndex 是消息中最后一个条目的索引。",
  },
  rejects: {
    en: "A rejection carries prevLogIndex, and the result of findConflictByTerm for prevLogTerm, searching from prevLogIndex or the end of the log.",
    zh: "拒绝时要带上 prevLogIndex，以及 findConflictByTerm 的结果：按 prevLogTerm，从 prevLogIndex 或日志末尾开始查找。",
  },
  committed: {
    en: "If prevLogIndex is below commitIndex, nothing is appended, and the response is a success with commitIndex as matchIndex.",
    zh: "prevLogIndex 小于 commitIndex 时不追加任何条目，回复成功，matchIndex 为 commitIndex。",
  },
  log: {
    en: "A conflicting entry is removed with everything after it, and the message's new entries are appended. Nothing else is ever removed.",
    zh: "冲突的条目连同其后的条目一起删除，再追加消息里的新条目。除此之外不删除任何条目。",
  },
  commits: {
    en: "An accepted request advances commitIndex to leaderCommit, but not past matchIndex. commitIndex never decreases.",
    zh: "接受请求后，commitIndex 推进到 leaderCommit，但不超过 matchIndex，也绝不回退。",
  },
  hint: {
    en: "findConflictByTerm returns the last entry at or before the index whose term is at most the given one, or term 0 where the term is unknown.",
    zh: "findConflictByTerm 返回该索引及之前、任期不大于给定值的最后一个条目；遇到任期未知的位置时，任期为 0。",
  },
  durable: {
    en: "Acknowledged entries, snapshots and compactions survive a crash, and the server resumes from its snapshot.",
    zh: "已确认的条目、快照和日志压缩都不能因崩溃而丢失；重启后服务器从快照继续。",
  },
  applies: {
    en: "Every committed entry is applied once and in order, and its result goes to server.answer.",
    zh: "每个已提交的条目都按顺序应用一次，结果交给 server.answer。",
  },
  takes: {
    en: "Once snapshotCount entries have been applied since the last snapshot, the state at lastApplied is saved, and the log is compacted up to lastApplied - catchUpEntries.",
    zh: "上次快照之后又应用了 snapshotCount 个条目时，保存 lastApplied 处的状态，并把日志压缩到 lastApplied - catchUpEntries。",
  },
  oldSnapshot: {
    en: "A snapshot that ends at or before commitIndex changes nothing. The response's matchIndex is commitIndex.",
    zh: "快照的末尾不超过 commitIndex 时，不改变任何状态。响应的 matchIndex 是 commitIndex。",
  },
  knownSnapshot: {
    en: "If the log has the snapshot's last entry, the follower only commits up to that entry.",
    zh: "日志里有快照的最后一个条目时，Follower 只需提交到这个条目。",
  },
  installs: {
    en: "Any other snapshot replaces the saved snapshot, the log and the state machine, and moves lastApplied and commitIndex to its last entry.",
    zh: "其他快照会替换已保存的快照、日志和状态机，lastApplied 和 commitIndex 都移到它的最后一个条目。",
  },
  sends: {
    en: "sendSnapshot sends the saved snapshot, in the sender's current term and under its own name.",
    zh: "sendSnapshot 发送已保存的快照，带上发送者自己的名字和当前任期。",
  },
};

const stages = ["follower", "apply", "snapshot", "sending"] as const;
type Stage = (typeof stages)[number];

const response = { en: "n1's response", zh: "n1 的响应" };

const isEmpty = (index: number) => index % 5 === 0;
const entryAt = (index: number, term: number): Entry =>
  isEmpty(index) ? { index, term, command: null } : entry(index, term);

/** The follower n1 under changing leaders. A log is the list of its terms, from entry 1 on. */
class Play {
  readonly #t: Context;
  readonly #run: Sequence;
  readonly #lone: Lone;
  readonly #stage: number;
  readonly #config: { snapshotCount: number; catchUpEntries: number } | undefined;
  /** The logs of all leaders so far. The last one leads now. */
  readonly #leaders: number[][];
  #term: number;
  #log: number[];
  #compacted = 0;
  #commitIndex = 0;
  /** The highest commit index so far, which a restart does not take back. */
  #everCommitted = 0;
  #snapshot = 0;
  /** The indexes that were passed to `server.answer` since the last check. */
  #answered: number[] = [];

  constructor(t: Context, run: Sequence, stage: Stage) {
    [this.#t, this.#run, this.#stage] = [t, run, stages.indexOf(stage)];
    this.#term = run.pick(2, 8);
    this.#log = Array.from({ length: run.pick(0, 3, 7) }, (_, i) => (i < 2 ? 1 : this.#term));
    this.#leaders = [[...this.#log]];
    if (this.#has("snapshot"))
      this.#config = { snapshotCount: run.cycle(3, 1, 4, 7), catchUpEntries: run.cycle(0, 2, 5) };
    const settings = this.#config
      ? `, snapshotCount ${this.#config.snapshotCount}, catchUpEntries ${this.#config.catchUpEntries}`
      : "";
    run.note({
      en: `n1 starts with the terms [${this.#log.join(", ")}] in its log${settings}`,
      zh: `n1 启动，日志里的任期是 [${this.#log.join(", ")}]${settings}`,
    });
    this.#lone = new Lone(t, { log: this.#log, term: this.#term, ...this.#config });
    this.#watchAnswers();
    this.elect();
  }

  /** The next leader has all committed entries, and any earlier leader's entries after them. */
  elect(): void {
    const run = this.#run;
    const safe = this.#everCommitted;
    const from = run.random.pick(
      this.#leaders.filter((log) => log[safe - 1] === this.#log[safe - 1]),
    );
    const term = ++this.#term;
    this.#leaders.push([
      ...from.slice(0, Math.max(safe, from.length - run.pick(0, 1, 3))),
      ...run.list(1, 5, () => term),
    ]);
  }

  append(): void {
    const run = this.#run;
    const leader = this.#leaders.at(-1)!;
    const term = this.#term;
    if (run.chance(0.4)) leader.push(term, term);

    const matching = leader.findLastIndex((one, i) => one === this.#log[i]) + 1;
    const wanted = Math.min(
      leader.length,
      run.pick(matching, matching, matching - 1, matching - 3, matching + 1, leader.length),
    );
    // The rule for a prevLogIndex below commitIndex matters only with snapshots.
    const prevLogIndex = Math.max(wanted, this.#has("snapshot") ? 0 : this.#commitIndex);
    const prevLogTerm = leader[prevLogIndex - 1] ?? 0;
    // Some messages end where the log ends, so that they replace entries but keep its length.
    const count = run.pick(0, 1, 2, 6, Math.max(1, this.#log.length - prevLogIndex));
    const terms = leader.slice(prevLogIndex, prevLogIndex + count);
    const leaderCommit = Math.min(
      leader.length,
      run.pick(0, this.#commitIndex + 1, prevLogIndex, leader.length),
    );

    run.note([
      "AppendEntries",
      { term, prevLogIndex, prevLogTerm, entryTerms: [...terms], leaderCommit },
    ]);
    const entries = terms.map((one, i) => entryAt(prevLogIndex + 1 + i, one));
    const got = this.#lone.append({ term, prevLogIndex, prevLogTerm, entries, leaderCommit });

    const before = this.#commitIndex;
    const isCommitted = prevLogIndex < before;
    if (isCommitted || prevLogIndex <= matching) {
      const matchIndex = isCommitted ? before : prevLogIndex + terms.length;
      run.check(
        isCommitted ? rules.committed : rules.accepts,
        response,
        { term: got.term, success: got.success, matchIndex: got.matchIndex },
        { term, success: true, matchIndex },
      );
      if (matchIndex > matching) this.#log = leader.slice(0, matchIndex);
      if (!isCommitted) this.#commitIndex = Math.max(before, Math.min(leaderCommit, matchIndex));
    } else {
      const hint = this.#hint(Math.min(prevLogIndex, this.#log.length), prevLogTerm);
      run.check(
        rules.rejects,
        response,
        {
          term: got.term,
          success: got.success,
          prevLogIndex: got.prevLogIndex,
          conflictIndex: got.conflictIndex,
          conflictTerm: got.conflictTerm,
        },
        { term, success: false, prevLogIndex, conflictIndex: hint.index, conflictTerm: hint.term },
      );
    }
    this.#check(before, isCommitted ? rules.committed : undefined);
  }

  install(): void {
    const run = this.#run;
    const leader = this.#leaders.at(-1)!;
    const term = this.#term;
    const index = Math.max(
      1,
      Math.min(
        leader.length,
        run.pick(
          this.#commitIndex - 2,
          this.#commitIndex,
          this.#commitIndex + 1,
          this.#log.length,
          leader.length,
          leader.length,
        ),
      ),
    );
    const snapshot = snapshotOf(this.#t, index, leader[index - 1]);
    run.note([
      "InstallSnapshot",
      { term, lastIncludedIndex: index, lastIncludedTerm: snapshot.lastIncludedTerm },
    ]);
    const got = this.#lone.install({ term, ...snapshot }) as
      { term?: number; matchIndex?: number } | undefined;
    let applied = this.#commitIndex;
    const rule =
      index <= applied
        ? rules.oldSnapshot
        : this.#log[index - 1] === leader[index - 1]
          ? rules.knownSnapshot
          : rules.installs;
    if (rule === rules.installs) {
      this.#log = leader.slice(0, index);
      this.#compacted = this.#snapshot = applied = index;
    }
    this.#commitIndex = Math.max(this.#commitIndex, index);
    run.check(
      rule,
      response,
      { term: got?.term, matchIndex: got?.matchIndex },
      { term, matchIndex: this.#commitIndex },
    );
    this.#check(applied, rule);
  }

  get log(): readonly number[] {
    return this.#log;
  }

  restart(): void {
    this.#run.note({ en: "n1 crashes and restarts", zh: "n1 崩溃后重启" });
    this.#lone.handle.crash();
    this.#lone.restart();
    this.#watchAnswers();
    this.#commitIndex = this.#snapshot;
    this.#check(this.#snapshot, rules.durable);
  }

  /** The snapshot that n1 took or installed as a follower is the one that it sends as the leader. */
  lead(): void {
    if (this.#snapshot === 0) return;
    const lone = this.#lone;
    this.#run.note({
      en: 'n1 becomes the leader, and `sendSnapshot(server, "n3")` is called',
      zh: 'n1 成为 Leader，随后调用 `sendSnapshot(server, "n3")`',
    });
    const term = lone.lead();
    this.#t.student.snapshot.sendSnapshot(lone.server, "n3");
    lone.settle();
    const sent = lone.heard("n3").find((message) => message.type === "InstallSnapshot");
    this.#run.check(
      rules.sends,
      "InstallSnapshot",
      sent && { term: sent.term, leaderId: sent.leaderId, snapshot: summaryOf(sent) },
      { term, leaderId: "n1", snapshot: this.#expectedSnapshot() },
    );
  }

  #has(stage: Stage): boolean {
    return this.#stage >= stages.indexOf(stage);
  }

  #hint(index: number, term: number) {
    return lastPlaceAtMost(this.#log, this.#compacted, { index, term });
  }

  #expectedSnapshot(): ReturnType<typeof summaryOf> | null {
    const index = this.#snapshot;
    return index === 0 ? null : { index, term: this.#log[index - 1]!, stateAt: index };
  }

  #watchAnswers(): void {
    const { server } = this.#lone;
    const answer = server.answer.bind(server);
    server.answer = (applied, value) => {
      // No client waits for an empty entry, so its result is optional.
      if (!isEmpty(applied.index)) this.#answered.push(applied.index);
      answer(applied, value);
    };
  }

  /**
   * @param applied the last entry that was applied or restored before this step's commits
   * @param rule the step's own rule, if it decides the whole state
   */
  #check(applied: number, rule?: (typeof rules)["log"]): void {
    const run = this.#run;
    const commitIndex = this.#commitIndex;
    const { server, problem } = this.#lone;
    this.#everCommitted = Math.max(this.#everCommitted, commitIndex);

    const isDue =
      this.#config &&
      commitIndex > applied &&
      commitIndex - this.#snapshot >= this.#config.snapshotCount;
    if (isDue) {
      this.#snapshot = commitIndex;
      this.#compacted = Math.max(this.#compacted, commitIndex - this.#config!.catchUpEntries);
    }

    run.check(rule ?? rules.commits, "commitIndex", server.commitIndex, commitIndex);
    if (this.#has("apply")) {
      if (problem) run.fail(problem);
      const ruleOfState = commitIndex > applied ? rules.applies : (rule ?? rules.applies);
      run.check(ruleOfState, "lastApplied", server.lastApplied, commitIndex);
      run.check(
        ruleOfState,
        { en: "the last entry in the state machine", zh: "状态机里的最后一个条目" },
        (server.machine as WatchedMachine).applied,
        commitIndex,
      );
      const due = Array.from({ length: commitIndex - applied }, (_, i) => applied + 1 + i);
      run.check(
        rules.applies,
        { en: "the nonempty entries passed to server.answer", zh: "交给 server.answer 的非空条目" },
        this.#answered.splice(0),
        due.filter((index) => !isEmpty(index)),
      );
    }

    const ruleOfSnapshot = isDue ? rules.takes : (rule ?? rules.takes);
    run.check(
      ruleOfSnapshot,
      "server.snapshot",
      server.snapshot && summaryOf(server.snapshot),
      this.#expectedSnapshot(),
    );
    run.check(ruleOfSnapshot, "log.firstIndex", server.log.firstIndex, this.#compacted + 1);
    run.check(
      rule ?? rules.log,
      { en: "the terms in n1's log", zh: "n1 日志里的任期" },
      this.#lone.terms,
      this.#log.slice(this.#compacted),
    );

    const place = {
      index: run.random.int(0, this.#log.length + 1),
      term: run.random.int(0, this.#term),
    };
    const { index, term } = server.log.findConflictByTerm(place);
    run.check(
      rules.hint,
      ["findConflictByTerm", place],
      { index, term },
      this.#hint(place.index, place.term),
    );
  }
}

function summaryOf(snapshot: { lastIncludedIndex: number; lastIncludedTerm: number; data: Json }) {
  const stateAt = (snapshot.data as { applied?: number } | null)?.applied;
  return { index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm, stateAt };
}

/** Sends a follower the messages of changing leaders, and crashes it. */
export function followerSequences(t: Context, plan: SequencePlan, stage: Stage): Promise<void> {
  return sequences(t, plan, (run) => {
    const play = new Play(t, run, stage);
    while (run.next()) {
      if (run.chance(0.25)) play.elect();
      const { log } = play;
      if (stage === "sending" && run.chance(0.35)) play.install();
      else play.append();
      // A later step's sync would hide a replacement that is not on disk.
      const isReplaced = log.some((term, i) => term !== play.log[i]);
      if (run.chance(isReplaced ? 0.7 : 0.1)) play.restart();
    }
    if (stage === "sending") play.lead();
  });
}
