import type { Json, RaftMessage, RaftRole, RaftServer } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Client, ProcessHandle, Simulation } from "@/lib/sim";
import { fixedRandom } from "@/labs/world/testing/fakes";
import { formatCode } from "@/labs/world/testing/sequence-message";
import { sequences, type Sequence, type SequencePlan } from "@/labs/world/testing/sequences";
import { spawnServer, type MakeServer } from "../../server";
import { neverAtRest, type Sent } from "../scene";
import type { Context } from "../student";
import { studentServer } from "../student-server";
import { rules } from "./rules";

export type Stage = "vote" | "campaign" | "lead";

const peerNames = ["n10", "n3", "n", "n11", "n2"];
const response = { en: "n1's response", zh: "n1 的响应" };

/** The server n1 on a network without delay, and the state that the rules prescribe for it. */
class Play {
  role: RaftRole = "follower";
  #term = 0;
  #votedFor: string | null = null;
  #leaderId: string | null = null;
  /** The term and the vote when n1 last sent a message. Only these must survive a crash. */
  #promised = "0 null";
  /** The next election starts at or after `from`, and before `to`. */
  #election = { from: 0, to: 0 };
  #nextHeartbeat = 0;
  /** How each peer has answered in the current term. */
  readonly #answers = new Map<string, boolean>();
  readonly #sent: Sent[] = [];
  #crashesOnSend = false;
  readonly #run: Sequence;
  readonly #stage: Stage;
  readonly #sim: Simulation;
  readonly #server: ProcessHandle<RaftServer>;
  readonly #peers: readonly string[];
  readonly #clients = new Map<string, Client>();
  readonly #log: readonly number[];
  readonly #timeout: number;
  readonly #interval: number;

  constructor(t: Context, run: Sequence, stage: Stage) {
    [this.#run, this.#stage] = [run, stage];
    this.#sim = t.sim({ network: { delay: 0 } });
    this.#peers = peerNames.slice(0, run.cycle(2, 3, 1, 4, 2, 5, 2));
    const servers = this.#peers.toSpliced(run.random.int(0, this.#peers.length), 0, "n1");
    const lastTerm = run.pick(2, 9, 10);
    this.#log = Array.from({ length: run.pick(0, 1, 9, 10) }, (_, i) => (i === 0 ? 1 : lastTerm));
    [this.#timeout, this.#interval] = run.pick([150, 140], [333, 230], [2_501, 1_900]);
    const config = { servers, electionTimeout: this.#timeout, heartbeatInterval: this.#interval };
    run.noteValue("config", config);
    const end = formatCode({ lastIndex: this.#log.length, lastTerm: this.#log.at(-1) ?? 0 });
    run.note({ en: `n1 starts with the log \`${end}\``, zh: `n1 启动，日志为 \`${end}\`` });
    // With the shortest or the longest timeouts, a missing or an extra reset shows at once.
    const random = fixedRandom(stage === "vote" ? 0.999 : run.cycle(0.001, 0.999));
    const make: MakeServer = (capabilities) =>
      studentServer(t)({ ...capabilities, random }, config);
    this.#server = spawnServer(this.#sim, "n1", make, {
      config,
      log: this.#log,
      sent: (to, message) => this.#onSent(to, message),
    });
    for (const name of this.#peers) {
      this.#clients.set(name, this.#sim.client(name));
      this.#sim.state(name, { played: true });
    }
    this.#resetTimer();
  }

  async requestVote(): Promise<void> {
    const run = this.#run;
    const candidateId = run.random.pick(this.#peers);
    const ownIndex = this.#log.length;
    const ownTerm = this.#log.at(-1) ?? 0;
    const lastLogIndex = Math.max(
      0,
      run.pick(0, ownIndex - 1, ownIndex, ownIndex, ownIndex + 1, 100, 70_000),
    );
    const lastLogTerm = lastLogIndex === 0 ? 0 : Math.max(1, ownTerm + run.pick(-1, 0, 0, 1));
    const term = this.#someTerm();
    // A candidate's log does not change during its election.
    const isRepeated = term === this.#term && this.#votedFor === candidateId;
    const end = isRepeated
      ? { lastLogIndex: ownIndex, lastLogTerm: ownTerm }
      : { lastLogIndex, lastLogTerm };
    const sent = await this.#receive(candidateId, {
      type: "RequestVote",
      term,
      candidateId,
      ...end,
    });
    const isFree = this.#votedFor === null;
    const isUpToDate = (end.lastLogTerm - ownTerm || end.lastLogIndex - ownIndex) >= 0;
    const isCurrent = term === this.#term;
    const rule = isCurrent ? (isFree ? rules.upToDate : rules.oneVote) : rules.stale;
    const answer = sent.find(({ to }) => to === candidateId)?.message;
    if (answer?.type !== "RequestVoteResponse") return run.fail(rules.responds);
    // A server that already follows this term's leader may keep its vote, as in etcd.
    const isWithheld = this.#leaderId !== null && !answer.voteGranted;
    const voteGranted = isCurrent && (isFree ? isUpToDate && !isWithheld : isRepeated);
    if (voteGranted) this.#votedFor = candidateId;
    if (voteGranted && this.#stage === "lead") this.#resetTimer();
    run.check(
      rule,
      response,
      { term: answer.term, voteGranted: answer.voteGranted },
      { term: this.#term, voteGranted },
    );
    await this.#conclude(rule);
  }

  async voteResponse(): Promise<void> {
    const run = this.#run;
    const from = run.random.pick(this.#peers);
    const term = this.#someTerm(0.75);
    const voteGranted =
      (term === this.#term ? this.#answers.get(from) : undefined) ?? run.chance(0.7);
    const isLater = term > this.#term;
    const wasLeader = this.role === "leader";
    await this.#receive(from, { type: "RequestVoteResponse", term, voteGranted });
    if (term === this.#term) this.#answers.set(from, voteGranted);
    const votes = 1 + [...this.#answers.values()].filter(Boolean).length;
    if (this.role === "candidate" && 2 * votes > this.#peers.length + 1) {
      [this.role, this.#leaderId, this.#nextHeartbeat] = ["leader", "n1", this.#sim.now];
    } else if (this.#hasLost && term === this.#term) {
      // etcd's design resets the timer here. The test `timer.lost` checks the other designs.
      this.#resetTimer(false);
    }
    const rule = isLater ? rules.terms : rules.counting;
    // A server that this response has made the leader has counted it, whatever its term.
    await this.#conclude(rule, wasLeader ? rule : rules.counting);
  }

  async heartbeat(): Promise<void> {
    const run = this.#run;
    const term = this.#someTerm();
    if (term === this.#term && this.role === "leader") return;
    const known =
      this.role === "follower" && (term === this.#term || run.chance(0.6)) ? this.#leaderId : null;
    const leaderId = known ?? run.random.pick(this.#peers);
    const sent = await this.#receive(leaderId, heartbeatOf(term, leaderId));
    const success = term === this.#term;
    if (success) {
      [this.role, this.#leaderId] = ["follower", leaderId];
      this.#resetTimer();
    }
    const rule = success ? rules.following : rules.stale;
    const answer = sent.find(({ to }) => to === leaderId)?.message;
    if (answer?.type !== "AppendEntriesResponse") return run.fail(rules.responds);
    run.check(
      rule,
      response,
      { term: answer.term, success: answer.success },
      { term: this.#term, success },
    );
    await this.#conclude(rule);
  }

  async heartbeatResponse(): Promise<void> {
    const run = this.#run;
    const term = this.#someTerm();
    const rule = term < this.#term ? rules.stale : rules.terms;
    await this.#receive(run.random.pick(this.#peers), {
      type: "AppendEntriesResponse",
      term,
      success: run.chance(0.5),
    });
    await this.#conclude(rule);
  }

  async wait(): Promise<void> {
    const ms = Math.floor(this.#timeout * this.#run.pick(0.3, 0.7, 0.99, 1.3, 2));
    this.#run.note({ en: `${ms} ms pass`, zh: `经过 ${ms} ms` });
    const term = this.#term;
    await this.#advance(ms);
    this.#checkSent();
    if (this.role !== "leader" && this.#sim.now >= this.#election.to) {
      this.#run.fail(
        rules.late,
        { en: "the time of the next election, in ms", zh: "下一次选举的时间（ms）" },
        { expected: `< ${this.#election.to}`, actual: `> ${this.#sim.now}` },
      );
    }
    this.#checkStatus(this.#term > term ? rules.campaign : rules.late);
  }

  async restart(): Promise<void> {
    if (this.#promised !== `${this.#term} ${this.#votedFor}`) return;
    this.#run.note({ en: "n1 crashes and restarts", zh: "n1 崩溃后重启" });
    this.#server.crash();
    await this.#startAgain();
  }

  /** A candidate without a chance may be a follower already. */
  get #hasLost(): boolean {
    const refusals = [...this.#answers.values()].filter((granted) => !granted).length;
    return this.role === "candidate" && 2 * refusals >= this.#peers.length + 1;
  }

  /** The current term, an earlier one, or a later one that may have more digits. */
  #someTerm(currentChance = 0.5): number {
    const run = this.#run;
    const term = this.#term;
    if (term > 0 && run.chance(currentChance)) return term;
    return Math.max(
      1,
      run.pick(
        term - 1,
        term - 2,
        Math.min(term - 1, 9),
        term + 1,
        term + 1,
        Math.max(term + 2, term < 9 ? 9 : 99),
      ),
    );
  }

  /** Delivers a message, applies the rule for later terms, and returns what n1 has sent. */
  async #receive(from: string, message: RaftMessage): Promise<readonly Sent[]> {
    const { type, term, ...fields } = message;
    const details = type === "AppendEntries" ? { term } : { term, ...fields };
    const shown = `\`${type}(${formatCode(details)})\``;
    this.#run.note({ en: `${from} sends ${shown}`, zh: `${from} 发来 ${shown}` });
    this.#crashesOnSend =
      (type === "RequestVote" || type === "AppendEntries") && this.#run.chance(0.12);
    this.#clients.get(from)!.send("n1", message);
    await this.#advance(0);
    this.#crashesOnSend = false;
    // Only the stages after "campaign" say which messages reset the timer.
    if (this.#stage !== "lead") this.#resetTimer(false);
    if (term > this.#term) {
      // The paper keeps a follower's timer running, and etcd resets it.
      this.#resetTimer(this.role === "leader");
      this.#enterTerm(term, null);
      this.role = "follower";
    }
    return this.#sent;
  }

  async #conclude(rule: Text, ruleIfLeader: Text = rule): Promise<void> {
    const isUp = this.#server.running;
    if (isUp) this.#checkStatus(rule, ruleIfLeader);
    this.#checkSent();
    if (isUp) return;
    this.#run.note({
      en: "n1 crashes as its response leaves, and restarts",
      zh: "n1 在响应发出的瞬间崩溃，随后重启",
    });
    await this.#startAgain();
  }

  async #startAgain(): Promise<void> {
    this.#server.restart();
    await this.#advance(0);
    [this.role, this.#leaderId] = ["follower", null];
    this.#resetTimer();
    this.#checkStatus(rules.persists);
  }

  #enterTerm(term: number, votedFor: string | null): void {
    [this.#term, this.#votedFor, this.#leaderId] = [term, votedFor, null];
    this.#answers.clear();
  }

  /** If the reset is not required, the timer may also keep running. */
  #resetTimer(isRequired = true, at = this.#sim.now): void {
    this.#election = {
      from: isRequired ? at + this.#timeout : this.#election.from,
      to: at + 2 * this.#timeout,
    };
  }

  /** Checks the elections and heartbeats that n1 has sent since the last check. */
  #checkSent(): void {
    const run = this.#run;
    const sent = this.#sent.splice(0);

    const expectBroadcast = (rule: Text, at: number, expected: RaftMessage) => {
      const found = sent.filter((one) => one.at === at && one.message.type === expected.type);
      const what = {
        en: `the ${expected.type} messages at ${at} ms`,
        zh: `${at} ms 时发出的 ${expected.type}`,
      };
      run.check(rule, what, found.map(({ to }) => to).sort(), this.#peers.toSorted());
      const fields = Object.keys(expected);
      for (const { message } of found) {
        if (JSON.stringify(message, fields) !== JSON.stringify(expected))
          run.fail(rule, what, { expected, actual: message });
      }
    };

    for (const { at, message } of sent) {
      if (
        message.type === "AppendEntries" &&
        (this.role !== "leader" || (at - this.#nextHeartbeat) % this.#interval !== 0)
      ) {
        run.fail(
          rules.heartbeats,
          { en: `an unexpected message at ${at} ms`, zh: `${at} ms 时多出的消息` },
          { actual: message },
        );
      }

      // A candidate may repeat its requests.
      if (
        message.type !== "RequestVote" ||
        (this.role === "candidate" && message.term === this.#term)
      )
        continue;

      const { from, to } = this.#election;
      if (this.role === "leader") run.fail(rules.noTimer, undefined, { actual: message });
      if (at < from || at >= to) {
        run.fail(
          at < from ? rules.early : rules.late,
          { en: "the time of the election, in ms", zh: "发起选举的时间（ms）" },
          { expected: `[${from}, ${to})`, actual: at },
        );
      }

      this.#enterTerm(this.#term + 1, "n1");
      this.role = "candidate";
      this.#resetTimer(true, at);
      expectBroadcast(rules.campaign, at, {
        type: "RequestVote",
        term: this.#term,
        candidateId: "n1",
        lastLogIndex: this.#log.length,
        lastLogTerm: this.#log.at(-1) ?? 0,
      });
    }
    if (this.#stage === "lead" && this.role === "leader") {
      for (; this.#nextHeartbeat <= this.#sim.now; this.#nextHeartbeat += this.#interval)
        expectBroadcast(rules.heartbeats, this.#nextHeartbeat, heartbeatOf(this.#term, "n1"));
    }
    if (sent.length > 0) this.#promised = `${this.#term} ${this.#votedFor}`;
  }

  #checkStatus(rule: Text, ruleIfLeader: Text = rule): void {
    const { role, currentTerm, votedFor, leaderId } = this.#server.component!.status();
    const ruleOfRole = role === "leader" ? ruleIfLeader : rule;
    this.#run.check(
      currentTerm === this.#term || rule === rules.persists ? ruleOfRole : rules.terms,
      "status()",
      { role, currentTerm, votedFor, leaderId },
      {
        role: this.#hasLost && role === "follower" ? role : this.role,
        currentTerm: this.#term,
        votedFor: this.#votedFor,
        leaderId: this.#leaderId,
      },
    );
  }

  async #advance(ms: number): Promise<void> {
    const outcome = await this.#sim.run({ until: this.#sim.now + ms, maxEvents: 500 });
    if (outcome.kind === "limit") this.#run.fail(neverAtRest);
  }

  #onSent(to: string, message: Json): void {
    this.#sent.push({ at: this.#sim.now, to, message: message as RaftMessage });
    if (!this.#crashesOnSend) return;
    this.#crashesOnSend = false;
    this.#server.crash();
  }
}

function heartbeatOf(term: number, leaderId: string): RaftMessage {
  return {
    type: "AppendEntries",
    term,
    leaderId,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [],
    leaderCommit: 0,
  };
}

const voting = [
  "requestVote",
  "requestVote",
  "requestVote",
  "heartbeatResponse",
  "restart",
] as const;
const campaigning = [...voting, "voteResponse", "wait", "wait", "wait", "wait"] as const;
const steps = {
  vote: voting,
  campaign: campaigning,
  lead: [...campaigning, "heartbeat", "heartbeat", "wait"],
} as const;

/** Random messages, pauses and crashes for one server, with the messages that its stage handles. */
export function serverSequences(t: Context, plan: SequencePlan, stage: Stage): Promise<void> {
  return sequences(t, plan, async (run) => {
    const play = new Play(t, run, stage);
    // The stage "campaign" ends with a won election.
    while ((stage === "lead" || play.role !== "leader") && run.next()) {
      const isAnswered = play.role === "candidate" && run.chance(0.6);
      const step = isAnswered ? "voteResponse" : run.random.pick(steps[stage]);
      await play[step]();
    }
  });
}
