/** This story follows the log entry at which a server violated a safety rule. */
import type { Text } from "@/lib/contract/text";
import type { StoryEvent, TraceEvent } from "@/lib/sim";
import { tellSnapshot } from "./machine-story";

/** A server's state, as observe.ts records it. */
export interface ServerState {
  readonly role: string;
  readonly term: number;
  readonly log: { readonly first: number; readonly entries: readonly [number, string][] };
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** The last index of its snapshot, or 0. */
  readonly snapshot: number;
}

/** Where a rule was broken. */
export interface Breach {
  readonly server: string;
  readonly index: number;
  /** Set if the log is right, and the state machine got its entries in a wrong order. */
  readonly isOfMachine?: boolean;
  /** The server that had applied another entry at this index. */
  readonly firstAppliedBy?: string;
  /** The server's mistake, which is the story's last line. */
  readonly mistake: Text;
}

/** The detail of a sending or of a delivery. */
interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly message: {
    readonly type?: string;
    readonly success?: boolean;
    readonly matchIndex?: number;
    readonly prevLogIndex: number;
    readonly leaderCommit?: number;
    readonly entries?: readonly unknown[];
  };
}

/** A server's acknowledgment of the entry, and the term that the entry had in its leader's log. */
interface Claim {
  readonly send: TraceEvent;
  readonly term: number | undefined;
}

type Line = TraceEvent & { readonly text: Text };

/** How many lines may come before the breach. */
const room = 6;

/** Tells who stored, acknowledged, committed and lost the entry. Empty if the trace lacks the cause. */
export function tellEntry(
  events: readonly TraceEvent[],
  breach: Breach,
  now: number,
): StoryEvent[] {
  const { firstAppliedBy, index } = breach;
  if (firstAppliedBy !== undefined && !showsApplying(events, firstAppliedBy, index)) return [];

  const history = new EntryHistory(events, breach, now);
  for (const event of events) history.add(event);
  const delivery = events.findLast(({ kind }) => kind === "deliver");
  if (delivery?.process === breach.server && delivery.time === now) history.addMessage(delivery);
  return [...history.listLast(room), { time: now, process: breach.server, text: breach.mistake }];
}

/** A server that calls its state machine without advancing `lastApplied` leaves no sign in the trace. */
function showsApplying(events: readonly TraceEvent[], server: string, index: number): boolean {
  const states = events.filter(({ kind, process }) => kind === "state" && process === server);
  return states.some(({ detail }) => (detail as unknown as ServerState).lastApplied >= index);
}

class EntryHistory {
  readonly #events: readonly TraceEvent[];
  readonly #breach: Breach;
  readonly #end: number;
  readonly #lines: Line[] = [];
  /** Every story needs these two, however long ago they were. */
  #firstCommit: Line | undefined;
  #lastChangeOfCulprit: Line | undefined;
  /** The term of the entry in each log that has it. */
  readonly #terms = new Map<string, number>();
  readonly #states = new Map<string, ServerState>();
  /** The claims that no state has followed yet. A server can crash before its state is recorded. */
  readonly #claims = new Map<string, Claim>();
  /** The servers whose false claim has been told. */
  readonly #claimants = new Set<string>();
  readonly #restarts = new Map<string, TraceEvent>();

  constructor(events: readonly TraceEvent[], breach: Breach, end: number) {
    this.#events = events;
    this.#breach = breach;
    this.#end = end;
  }

  add(event: TraceEvent): void {
    const { kind, process } = event;
    if (kind === "restart") this.#restarts.set(process, event);
    else if (kind === "send") this.#noteClaim(event);
    else if (kind === "state") this.#addState(event);
  }

  listLast(count: number): Line[] {
    const lines = [...this.#lines].sort((a, b) => b.id - a.id);
    const needed = [this.#firstCommit, this.#lastChangeOfCulprit].filter(
      (line) => line !== undefined,
    );
    const chosen = [...new Set([...needed, ...lines])].slice(0, count);

    // A leader that commits alone does so in the event in which it appends.
    const rank = (line: Line): number => (line === this.#firstCommit ? 1 : 0);
    return chosen.sort((a, b) => a.id - b.id || rank(a) - rank(b));
  }

  #noteClaim(send: TraceEvent): void {
    const { to, message } = send.detail as unknown as Transfer;
    const { type, success, matchIndex = 0 } = message;
    if (type === "AppendEntriesResponse" && success && matchIndex >= this.#breach.index)
      this.#claims.set(send.process, { send, term: this.#terms.get(to) });
  }

  #addState(event: TraceEvent): void {
    const { process: server, time } = event;
    const state = event.detail as unknown as ServerState;
    const before = this.#states.get(server);
    const restart = this.#restarts.get(server);
    this.#states.set(server, state);
    this.#restarts.delete(server);

    const { index } = this.#breach;
    // An entry before `first` is in a snapshot, or older than the state shows.
    const isShown = index >= state.log.first;
    const term = isShown ? termAt(state, index) : this.#terms.get(server);
    // A snapshot stands in for the entry, whatever the log had there.
    if (!isShown && before && index >= before.log.first && tellSnapshot(this.#events[event.cause]))
      this.addMessage(this.#events[event.cause]);
    const isClaimFalse = isShown && this.#tellFalseClaim(server, term);
    const isLastElection =
      time === this.#end && state.role === "leader" && before?.role !== "leader";
    if (restart && (isClaimFalse || term !== this.#terms.get(server)))
      this.#tellRestart(restart, term);
    // A leader's first entry comes after its election, which is the last line then.
    else if (!isLastElection) this.#tellLog(event, state, term);

    if (term === undefined) this.#terms.delete(server);
    else this.#terms.set(server, term);
    this.#claims.delete(server);
    if (state.commitIndex >= index && !restart) this.#tellCommit(event, state, term);

    const isAppliedNow = state.lastApplied >= index && (before?.lastApplied ?? 0) < index;
    if (isAppliedNow && state.commitIndex < index && time < this.#end) {
      this.#tell(event, {
        en: `${server} applies entry ${index}, while its commitIndex is ${state.commitIndex}`,
        zh: `${server} 应用第 ${index} 条，此时它的 commitIndex 是 ${state.commitIndex}`,
      });
    }
  }

  /** Tells a server's claim if its log does not have that entry, and returns whether that is so. */
  #tellFalseClaim(server: string, term: number | undefined): boolean {
    const claim = this.#claims.get(server);
    if (claim?.term === undefined || claim.term === term) return false;
    if (this.#claimants.has(server)) return true;

    const { index } = this.#breach;
    const { to } = claim.send.detail as unknown as Transfer;
    this.#claimants.add(server);
    this.#tell(claim.send, {
      en: `${server} acknowledges entry ${index} to ${to}`,
      zh: `${server} 向 ${to} 确认了第 ${index} 条`,
    });
    return true;
  }

  /** Adds a leader's message, which made a server lose the entry or break the rule. */
  addMessage(delivery: TraceEvent | undefined): void {
    if (delivery?.kind !== "deliver" || this.#lines.some(({ id }) => id === delivery.id)) return;
    const snapshot = tellSnapshot(delivery);
    if (snapshot) return this.#tell(delivery, snapshot.text);

    const { from, message } = delivery.detail as unknown as Transfer;
    const { type, entries = [], prevLogIndex, leaderCommit } = message;
    if (type !== "AppendEntries") return;

    const { process: server } = delivery;
    const count = `${entries.length || "no"} ${entries.length === 1 ? "entry" : "entries"}`;
    this.#tell(delivery, {
      en: `${server} gets ${count} after entry ${prevLogIndex} from ${from}, and leaderCommit ${leaderCommit}`,
      zh: `${server} 收到 ${from} 的消息：第 ${prevLogIndex} 条之后有 ${entries.length} 个条目，leaderCommit 为 ${leaderCommit}`,
    });
  }

  #tellRestart(restart: TraceEvent, term: number | undefined): void {
    const { process: server } = restart;
    const { index } = this.#breach;
    const without = {
      en: `${server} restarts without entry ${index}`,
      zh: `${server} 重启，日志里没有第 ${index} 条`,
    };
    const withEntry = {
      en: `${server} restarts, and its entry ${index} is from term ${term}`,
      zh: `${server} 重启，日志里的第 ${index} 条来自任期 ${term}`,
    };
    this.#tell(restart, term === undefined ? without : withEntry);
  }

  #tellLog(event: TraceEvent, state: ServerState, term: number | undefined): void {
    const { process: server } = event;
    const { index } = this.#breach;
    const before = this.#terms.get(server);
    if (term === before) return;

    if (term === undefined) {
      this.addMessage(this.#events[event.cause]);
      this.#tell(event, {
        en: `${server} removes entry ${index}`,
        zh: `${server} 删除第 ${index} 条`,
      });
    } else if (before !== undefined) {
      this.#tell(event, {
        en: `${server} replaces its entry ${index} from term ${before} with one from term ${term}`,
        zh: `${server} 把任期 ${before} 的第 ${index} 条换成了任期 ${term} 的`,
      });
    } else if (state.role === "leader") {
      this.#tell(event, {
        en: `${server}, the leader of term ${state.term}, appends entry ${index}`,
        zh: `任期 ${state.term} 的 Leader ${server} 追加第 ${index} 条`,
      });
    } else {
      this.#tell(event, {
        en: `${server} stores entry ${index} from term ${term}`,
        zh: `${server} 存下任期 ${term} 的第 ${index} 条`,
      });
    }
  }

  /** Only the first commit is news, and the last line tells a wrong one. */
  #tellCommit(event: TraceEvent, { role }: ServerState, term: number | undefined): void {
    if (this.#firstCommit !== undefined || term === undefined) return;

    const { process: server } = event;
    const { index } = this.#breach;
    const holders = [...this.#terms.keys()].filter((name) => this.#terms.get(name) === term).sort();
    // Nothing is known of the log of a server that crashed right after its claim.
    const areKnown = [...this.#claims.keys()].every((name) => holders.includes(name));
    const where = {
      en: `, which ${holders.length === 1 ? `only ${server} has` : `is on ${holders.join(", ")}`}`,
      zh: `，此时有这一条的是 ${holders.join("、")}`,
    };

    const { en, zh } = areKnown ? where : { en: "", zh: "" };
    const text = {
      en: `${server}${role === "leader" ? "" : `, a ${role},`} commits entry ${index} from term ${term}${en}`,
      zh: `${role === "leader" ? "" : "不是 Leader 的 "}${server} 提交任期 ${term} 的第 ${index} 条${zh}`,
    };
    this.#firstCommit = { ...event, text };
  }

  #tell(event: TraceEvent, text: Text): void {
    const line = { ...event, text };
    this.#lines.push(line);
    const changesLog = event.kind === "state" || event.kind === "restart";
    if (changesLog && event.process === this.#breach.server) this.#lastChangeOfCulprit = line;
  }
}

function termAt({ log }: ServerState, index: number): number | undefined {
  return log.entries[index - log.first]?.[0];
}
