import type { Text } from "@/lib/contract/text";
import type { Narrator } from "@/lib/sim";
import type { Json } from "@reconcile/api";
import {
  tellElection,
  tellFallenTerm,
  tellOutdatedLeader,
  tellTwoLeaders,
  tellTwoVotes,
} from "./stories";

/** Where a log ends. */
export interface LogEnd {
  readonly lastTerm: number;
  readonly lastIndex: number;
}

/** A rule of Raft that was broken: which, and by whom. */
export interface Foul {
  readonly rule: Text;
  readonly actual: string;
  /** Names the events that broke it, if they are known. */
  readonly narrator?: Narrator;
}

const twoLeaders: Text = {
  en: "Election safety was violated: two servers acted as leader in the same term. Servers that sent AppendEntries",
  zh: "违反了选举安全性：同一任期出现了两个 Leader。发出 AppendEntries 的服务器",
};
const twoVotes: Text = {
  en: "A server voted twice in one term. It has only one vote per term, even after a crash. Candidates that it voted for",
  zh: "有服务器在同一任期投了两票。即使崩溃过，一个任期也只有一票。得到它选票的 Candidate",
};
const oldLog: Text = {
  en: "A server was elected with an outdated log. A leader's log must be at least as up to date as those of a majority. The leader's log, and the others",
  zh: "日志落后的服务器当选了。Leader 的日志至少要和多数服务器的一样新。Leader 和其他服务器的日志",
};
const tooFewVotes: Text = {
  en: "Election safety was violated: a server acted as leader without a majority of the votes. That server, and its voters",
  zh: "违反了选举安全性：有服务器没得到多数选票就当了 Leader。这台服务器和投票给它的服务器",
};
const termFell: Text = {
  en: "A server's term decreased, which must never happen, even after a crash. Terms of two of its messages, in order",
  zh: "有服务器的任期降低了，即使崩溃过也不允许。它先后发出的两条消息的任期",
};

/**
 * Watches the messages of a whole cluster for the first that breaks a rule of Raft. It looks at nothing but messages, so that it judges
 * every implementation alike, and needs no state of it.
 */
export class Referee {
  foul: Foul | undefined;
  readonly #logs: ReadonlyMap<string, LogEnd>;
  readonly #leaders = new Map<number, string>();
  readonly #votes = new Map<number, Map<string, string>>();
  readonly #terms = new Map<string, number>();

  /** @param logs where the log of each server ends */
  constructor(logs: ReadonlyMap<string, LogEnd>) {
    this.#logs = logs;
  }

  /** A server is about to send a message. */
  sending(from: string, to: string, json: Json): void {
    if (this.foul !== undefined || typeof json !== "object" || json === null || !("term" in json))
      return;
    const { type, term } = json;
    if (typeof term !== "number") return;
    const before = this.#terms.get(from) ?? 0;
    if (term < before) this.#callFallenTerm(from, before, term);
    this.#terms.set(from, Math.max(term, before));
    if (type === "RequestVote") this.#vote(term, from, from);
    else if (type === "RequestVoteResponse" && json["voteGranted"] === true)
      this.#vote(term, from, to);
    else if (type === "AppendEntries") this.#leads(term, from);
  }

  #vote(term: number, voter: string, candidate: string): void {
    let votes = this.#votes.get(term);
    if (votes === undefined) this.#votes.set(term, (votes = new Map()));
    const before = votes.get(voter);
    if (before === undefined) votes.set(voter, candidate);
    else if (before !== candidate) this.#callTwoVotes(voter, term, before, candidate);
  }

  #leads(term: number, leader: string): void {
    const before = this.#leaders.get(term);
    if (before === leader) return;
    if (before !== undefined) {
      return this.#call(twoLeaders, `term ${term}: ${before} and ${leader}`, (events) =>
        tellTwoLeaders(events, before, leader, term),
      );
    }
    this.#leaders.set(term, leader);
    const own = this.#logs.get(leader);
    if (own === undefined) return;
    const better = [...this.#logs].filter(([, log]) => newer(log, own));
    const most = (this.#logs.size - 1) / 2;
    if (better.length > most) {
      const shown = [[leader, own] as const, ...better].map(
        ([name, { lastIndex, lastTerm }]) => `${name}: index ${lastIndex}, term ${lastTerm}`,
      );
      return this.#call(oldLog, `leader ${shown.join("; ")}`, (events) =>
        tellOutdatedLeader(events, leader, term, this.#logs),
      );
    }
    // A vote counts when it is sent: whoever leads has received it, and sent its own with its requests.
    const voters = [...(this.#votes.get(term) ?? [])]
      .filter(([, candidate]) => candidate === leader)
      .map(([voter]) => voter);
    if (voters.length > most) return;
    const actual = `${leader}, term ${term}: ${voters.join(", ") || "nobody"}`;
    this.#call(tooFewVotes, actual, (events) => tellElection(events, leader, term));
  }

  /** Who was seen to lead in a term. */
  leaderOf(term: number): string | undefined {
    return this.#leaders.get(term);
  }

  #callFallenTerm(server: string, before: number, term: number): void {
    const actual = `${server}: ${before}, then ${term}`;
    this.#call(termFell, actual, (events) => tellFallenTerm(events, server));
  }

  #callTwoVotes(voter: string, term: number, first: string, second: string): void {
    const actual = `${voter}, term ${term}: ${first}, then ${second}`;
    this.#call(twoVotes, actual, (events) => tellTwoVotes(events, voter, term));
  }

  #call(rule: Text, actual: string, narrator: Narrator): void {
    this.foul ??= { rule, actual, narrator };
  }
}

const newer = (a: LogEnd, b: LogEnd): boolean =>
  a.lastTerm === b.lastTerm ? a.lastIndex > b.lastIndex : a.lastTerm > b.lastTerm;
