import type { RaftMessage } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { formatCode } from "@/labs/world/testing/sequence-message";
import { sequences, type Sequence, type SequencePlan } from "@/labs/world/testing/sequences";
import { Flow } from "../../starter/flow";
import { appends, Lone, termsOf } from "../lone";
import { snapshotOf } from "../snapshot-fixtures";
import type { Context } from "../student";
import { lastPlaceAtMost } from "./places";
import { majorityIndex } from "./progress";

const rules = {
  proposes: {
    en: "propose appends an entry in the current term, and sends it to every follower that is not paused.",
    zh: "propose 追加一个当前任期的条目，并发给每个未暂停的 Follower。",
  },
  paused: {
    en: "Nothing is sent while progress.isPaused is true.",
    zh: "progress.isPaused 为 true 时不发送任何消息。",
  },
  message: {
    en: "An AppendEntries carries the current term, the commit index, and the entries from nextIndex on: at most maxEntries, and none while progress.isFull is true.",
    zh: "AppendEntries 带上当前任期、提交索引和从 nextIndex 开始的条目：最多 maxEntries 个，progress.isFull 为 true 时不带条目。",
  },
  snapshot: {
    en: "A follower gets the saved snapshot if, and only if, the entry before its nextIndex has been compacted.",
    zh: "当且仅当 nextIndex 的前一个条目已被压缩时，才给 Follower 发送已保存的快照。",
  },
  staleRejection: { en: "A stale rejection is ignored.", zh: "过时的拒绝应被忽略。" },
  rejection: {
    en: "After a fresh rejection, the leader resends from the new nextIndex, using the hint from its own log. A follower in the replicate state falls back to probe.",
    zh: "收到新的拒绝后，Leader 按自己日志里找到的 hint，从新的 nextIndex 重发。处于 replicate 状态的 Follower 退回 probe。",
  },
  progress: {
    en: "An acknowledgment with progress moves a follower to replicate if the log has its next entry, frees the acknowledged messages, and sends as many entries as flow control allows.",
    zh: "有进展的确认：日志里还有下一个条目时让 Follower 进入 replicate，释放已确认的消息，并在流控允许的范围内尽量发送条目。",
  },
  commits: {
    en: "The leader commits up to the majority's index if that entry is from its own term.",
    zh: "多数派的索引处是本任期的条目时，Leader 就提交到那里。",
  },
  tells: {
    en: "A follower that needs the commit index (canBumpCommit) gets it without waiting for a heartbeat, unless it is paused.",
    zh: "需要提交索引的 Follower（canBumpCommit）只要没有暂停，就应立即收到它，不必等心跳。",
  },
  alive: {
    en: "An acknowledgment without progress ends the pause, and a pending snapshot counts as lost. Only a follower that is behind gets a message.",
    zh: "没有进展的确认会解除暂停，在途的快照视为丢失。只有落后的 Follower 才会收到消息。",
  },
};

/**
 * The leader n1, and the `Flow` that it must have for each follower. A solution may send extra
 * messages, so the flows record the messages that it really sends.
 */
class Play {
  readonly #run: Sequence;
  readonly #lone: Lone;
  readonly #flows: ReadonlyMap<string, Flow>;
  /** The terms of all entries, including the compacted ones. */
  readonly #log: number[];
  readonly #compacted: number;
  readonly #snapshot: number;
  readonly #term: number;
  readonly #maxEntries: number;
  #commitIndex: number;

  constructor(t: Context, run: Sequence, withSnapshot: boolean) {
    this.#run = run;
    const others = ["n2", "n3", "n10", "n4"].slice(0, run.cycle(2, 1, 3, 2, 4));
    const maxEntries = run.pick(1, 2, 3);
    const maxInflight = run.cycle(3, 1, 2);
    const compacted = (this.#compacted = withSnapshot ? run.pick(3, 6) : 0);
    this.#commitIndex = this.#snapshot = withSnapshot ? compacted + run.pick(0, 2) : 0;
    this.#log = [
      ...Array<number>(withSnapshot ? this.#snapshot : 2).fill(1),
      ...run.pick([], [3, 3, 9], [2, 5, 5, 5, 9, 9]),
    ];
    this.#maxEntries = maxEntries;
    const snapshot = withSnapshot ? snapshotOf(t, this.#snapshot) : undefined;
    this.#lone = new Lone(t, {
      log: this.#log.slice(compacted),
      compacted,
      snapshot,
      term: 9,
      others,
      maxEntries,
      maxInflight,
    });
    const settings = `maxEntries ${maxEntries}, maxInflight ${maxInflight}${withSnapshot ? `, firstIndex ${compacted + 1}, lastIncludedIndex ${this.#snapshot}` : ""}`;
    run.note({
      en: `n1 wins term 10 against ${others.join(", ")}, with the terms [${this.#log.join(", ")}] in its log, and \`${settings}\``,
      zh: `n1 赢得任期 10，其他服务器是 ${others.join("、")}，日志里的任期是 [${this.#log.join(", ")}]，\`${settings}\``,
    });
    this.#flows = new Map(
      others.map((name) => [name, new Flow(this.#log.length + 1, maxInflight)]),
    );
    this.#term = this.#lone.lead();
    this.#proposed();
  }

  propose(): void {
    const index = this.#log.length + 1;
    this.#run.note({
      en: `A client's command becomes entry ${index}`,
      zh: `客户端的命令成为条目 ${index}`,
    });
    this.#lone.ask(index);
    this.#proposed();
  }

  acknowledge(): void {
    const run = this.#run;
    const last = this.#log.length;
    const [from, flow] = run.random.pick([...this.#flows]);
    const index = Math.max(
      0,
      Math.min(
        last,
        run.pick(
          flow.matchIndex - 1,
          flow.matchIndex,
          flow.matchIndex + 1,
          this.#compacted - 1,
          this.#compacted,
          flow.nextIndex - 1,
          flow.nextIndex - 1,
          last,
        ),
      ),
    );

    run.note(
      `handleAppendEntriesResponse(server, "${from}", { success: true, matchIndex: ${index} })`,
    );
    const sent = this.#lone.acknowledge(from, index);

    if (index < flow.matchIndex || (index === flow.matchIndex && flow.state !== "probe")) {
      flow.paused = false;
      if (flow.state === "snapshot") Object.assign(flow, { pendingSnapshot: 0 }).becomeProbe();
      const isDue = flow.matchIndex < last || flow.state === "probe";
      if (isDue !== sent.length > 0)
        run.fail(rules.alive, messagesTo(from), { actual: sent.map(shown) });
      this.#record(rules.alive, from, sent);
      return;
    }
    Object.assign(flow, {
      matchIndex: index,
      nextIndex: Math.max(flow.nextIndex, index + 1),
      paused: false,
    });
    if (flow.state === "replicate") flow.freeTo(index);
    else if (flow.state === "probe" || index >= this.#compacted) flow.becomeReplicate();

    const before = this.#commitIndex;
    const majority = majorityIndex([
      last,
      ...[...this.#flows.values()].map(({ matchIndex }) => matchIndex),
    ]);
    if (this.#log[majority - 1] === this.#term) this.#commitIndex = Math.max(before, majority);

    const all = this.#record(rules.progress, from, sent, before);
    if (!flow.isPaused && !flow.isFull && flow.nextIndex <= last)
      run.fail(rules.progress, messagesTo(from), { actual: sent.map(shown) });
    for (const [name, other] of this.#flows) {
      const told = all
        .get(name)!
        .flatMap((one) => (one.type === "AppendEntries" ? [one.leaderCommit] : []));
      const hasNews = this.#commitIndex > before || name === from;
      const isDue = hasNews && other.canBumpCommit(this.#commitIndex);
      if (isDue && !other.isPaused && !told.includes(this.#commitIndex)) {
        run.fail(
          rules.tells,
          {
            en: `leaderCommit in the messages to ${name}`,
            zh: `发给 ${name} 的消息里的 leaderCommit`,
          },
          { expected: [this.#commitIndex], actual: told },
        );
      }
    }
  }

  reject(): void {
    const run = this.#run;
    const [from, flow] = run.random.pick([...this.#flows]);
    const rejected = Math.max(
      1,
      Math.min(
        this.#log.length,
        run.pick(
          flow.nextIndex - 1,
          flow.nextIndex - 1,
          flow.nextIndex - 1,
          flow.nextIndex - 2,
          flow.matchIndex,
        ),
      ),
    );
    const index = Math.max(0, rejected - run.pick(0, 1, 2, 5, 20));
    const term = index === 0 ? 0 : Math.min(run.pick(0, 1, 2, 4, 9), this.#log[rejected - 1]!);
    const response = {
      success: false,
      prevLogIndex: rejected,
      conflictIndex: index,
      conflictTerm: term,
    };
    run.note(`handleAppendEntriesResponse(server, "${from}", ${formatCode(response)})`);
    const sent = this.#lone.reject(from, rejected, index, term);
    if (
      flow.state === "replicate" ? rejected <= flow.matchIndex : rejected !== flow.nextIndex - 1
    ) {
      run.check(rules.staleRejection, messagesTo(from), sent.map(shown), []);
      this.#record(rules.staleRejection, from, sent);
      return;
    }
    if (flow.state === "replicate") flow.becomeProbe();
    else {
      const hint =
        term === 0 ? index : lastPlaceAtMost(this.#log, this.#compacted, { index, term }).index;
      Object.assign(flow, {
        nextIndex: Math.max(flow.matchIndex + 1, Math.min(rejected, hint + 1)),
        paused: false,
      });
      flow.forgetSentCommit();
    }
    if (!flow.isPaused && sent.length === 0)
      run.fail(rules.rejection, messagesTo(from), { actual: [] });
    this.#record(rules.rejection, from, sent);
  }

  #proposed(): void {
    this.#log.push(this.#term);
    this.#run.check(
      rules.proposes,
      { en: "the terms in n1's log", zh: "n1 日志里的任期" },
      this.#lone.terms,
      this.#log.slice(this.#compacted),
    );
    const due = [...this.#flows].filter(([, flow]) => !flow.isPaused && !flow.isFull);
    const all = this.#record(rules.proposes);
    for (const [name] of due) {
      if (all.get(name)!.length === 0)
        this.#run.fail(rules.proposes, messagesTo(name), { actual: [] });
    }
  }

  /** Checks and records what n1 has sent to each follower, and then compares its progress. */
  #record(
    rule: Text,
    from?: string,
    reply: RaftMessage[] = [],
    oldCommit = this.#commitIndex,
  ): Map<string, RaftMessage[]> {
    const run = this.#run;
    const { server } = this.#lone;
    run.check(rules.commits, "commitIndex", server.commitIndex, this.#commitIndex);
    const all = new Map<string, RaftMessage[]>();
    for (const [name, flow] of this.#flows) {
      const messages = name === from ? reply : this.#lone.heard(name);
      all.set(name, messages);
      for (const [i, message] of messages.entries()) {
        this.#recordOne(
          i === 0 && name === from ? rule : rules.message,
          name,
          flow,
          message,
          oldCommit,
        );
      }
      run.check(
        rule,
        `progress.get("${name}")`,
        stateOf(server.progress.get(name)!),
        stateOf(flow),
      );
    }
    return all;
  }

  /** @param startRule the rule that has decided where this message starts */
  #recordOne(
    startRule: Text,
    to: string,
    flow: Flow,
    message: RaftMessage,
    oldCommit: number,
  ): void {
    const run = this.#run;
    const what = messagesTo(to);
    const prev = flow.nextIndex - 1;
    if (flow.isPaused) run.fail(rules.paused, what, { actual: shown(message) });
    if (prev < this.#compacted) {
      run.check(
        rules.snapshot,
        what,
        shown(message),
        `InstallSnapshot(term ${this.#term}, leaderId n1, ${this.#snapshot} of term 1)`,
      );
      return flow.becomeSnapshot(this.#snapshot);
    }
    const terms = flow.isFull ? [] : this.#log.slice(prev, prev + this.#maxEntries);
    if (message.type !== "AppendEntries")
      return run.fail(rules.snapshot, what, { actual: shown(message) });
    const { term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
    run.check(
      startRule,
      { en: `prevLogIndex in a message to ${to}`, zh: `发给 ${to} 的消息里的 prevLogIndex` },
      prevLogIndex,
      prev,
    );
    run.check(
      rules.message,
      what,
      { term, leaderId, prevLogTerm, entries: termsOf(entries), leaderCommit },
      {
        term: this.#term,
        leaderId: "n1",
        prevLogTerm: this.#log[prev - 1] ?? 0,
        entries: terms,
        leaderCommit: leaderCommit === oldCommit ? oldCommit : this.#commitIndex,
      },
    );
    flow.sent(entries.length, leaderCommit);
  }
}

const messagesTo = (name: string): Text => ({
  en: `the messages to ${name}`,
  zh: `发给 ${name} 的消息`,
});

function stateOf({ state, matchIndex, nextIndex, isPaused, inflightCount }: Flow) {
  return { state, matchIndex, nextIndex, isPaused, inflightCount };
}

function shown(message: RaftMessage): string {
  if (message.type !== "InstallSnapshot") return appends([message])[0] ?? message.type;
  const { term, leaderId, lastIncludedIndex, lastIncludedTerm } = message;
  return `InstallSnapshot(term ${term}, leaderId ${leaderId}, ${lastIncludedIndex} of term ${lastIncludedTerm})`;
}

/** Sends a leader commands, and responses that may be fresh, delayed or repeated. */
export function leaderSequences(
  t: Context,
  plan: SequencePlan,
  withSnapshot: boolean,
): Promise<void> {
  return sequences(t, plan, (run) => {
    const play = new Play(t, run, withSnapshot);
    while (run.next()) {
      play[
        run.pick(
          "propose",
          "propose",
          "acknowledge",
          "acknowledge",
          "acknowledge",
          "acknowledge",
          "reject",
          "reject",
        )
      ]();
    }
  });
}
