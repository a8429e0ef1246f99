import type { KeyValueCommand, RaftMessage } from "@reconcile/api";
import type { Json, RelayedEvent, Trace, TraceEvent } from "@/lib/sim";
import { leaseLost } from "@/cluster/basics/client/election";
import type { ReadIndexMessage } from "@/cluster/kubernetes/etcd/read-index";
import { statusPath } from "@/cluster/kubernetes/etcd/member-protocol";
import type { Frame } from "@/labs/world/http/frames";

const keptEvents = 3_000;
const keptLines = 200;
const longestText = 1_500;

export interface JournalLine {
  readonly time: number;
  readonly text: string;
}

/** One life of a process, from its start to its crash. */
export interface ProcessRun {
  /** How many runs came before it. */
  readonly attempt: number;
  readonly firstStartedAt: number;
  readonly startedAt: number;
  finishedAt?: number;
  exitCode?: number;
  readonly lines: JournalLine[];
  /** How many earlier lines are no longer kept. */
  dropped: number;
}

/** As for a Go program: a panic exits with 2, a lost lease with 1, and SIGKILL with 137. */
function exitCodeOf({ lines }: ProcessRun, now: number): number {
  const { time, text = "" } = lines.at(-1) ?? {};
  if (time !== now) return 137;
  return text.startsWith("panic ") ? 2 : text === `warn ${leaseLost}` ? 1 : 137;
}

/** Keeps the latest events of a run that has no end. Timers, keepalives and heartbeats are left out: they would bury everything else within seconds. */
export class FlightRecorder {
  /** What each process has logged. */
  readonly journals = new Map<string, JournalLine[]>();
  /** Each process's last two runs, oldest first. */
  readonly runs = new Map<string, ProcessRun[]>();
  /** The latest error that a process didn't catch. */
  lastError: (JournalLine & { readonly process: string }) | undefined;
  readonly #events = new Map<number, TraceEvent>();
  /** Heartbeat requests whose responses are still to come. */
  readonly #muted = new Set<number>();
  /** The process whose event is being handled. */
  #active = { process: "", time: 0 };
  readonly #onlyProcess: string | undefined;
  readonly #keepsMessages: boolean;

  /**
   * @param keepsMessages whether the trace includes messages between processes
   * @param only the one process whose messages are kept; all, if absent
   */
  constructor(keepsMessages: boolean, only?: string) {
    this.#keepsMessages = keepsMessages;
    this.#onlyProcess = only;
  }

  get activeProcess(): string {
    return this.#active.process;
  }

  readonly listener = (event: RelayedEvent): void => {
    this.#active = event;
    if (event.peer !== undefined && !this.#keepsMessages) return;
    const { id, time, process, kind } = event;
    // A fault comes from the user, whatever the simulation was handling then.
    const cause = kind === "fault" ? -1 : event.cause;
    const detail = this.#detailOf(event);
    if (detail === undefined) return;
    this.#events.set(id, { id, time, process, kind, cause, detail });
    if (this.#events.size < 2 * keptEvents) return;
    for (const old of [...this.#events.keys()].slice(0, keptEvents)) this.#events.delete(old);
  };

  /** Adds a line to the journal of the process that is running, such as a student's `console.log`. */
  log(text: string): void {
    const line = this.#addToJournal(text);
    const run = this.runs.get(this.#active.process)?.at(-1);
    if (!run || run.lines.push(line) <= keptLines) return;
    run.lines.shift();
    run.dropped++;
  }

  #addToJournal(text: string): JournalLine {
    const { process, time } = this.#active;
    const line = { time, text: text.slice(0, longestText) };
    const lines = this.journals.get(process) ?? [];
    this.journals.set(process, lines);
    if (lines.push(line) > keptLines) lines.shift();
    return line;
  }

  #noteStartOrCrash(kind: "start" | "crash" | "restart"): void {
    const { process, time } = this.#active;
    this.#addToJournal(kind);
    const last = this.runs.get(process)?.at(-1);
    if (kind === "crash") {
      if (last) Object.assign(last, { finishedAt: time, exitCode: exitCodeOf(last, time) });
      return;
    }
    const { attempt = -1, firstStartedAt = time } = last ?? {};
    const run = { attempt: attempt + 1, firstStartedAt, startedAt: time, lines: [], dropped: 0 };
    this.runs.set(process, last ? [last, run] : [run]);
  }

  /** @param order all processes; those without events get no lane */
  trace(seed: number, order: readonly string[], isShown = (_event: TraceEvent) => true): Trace {
    const kept = [...this.#events.values()].filter(isShown).slice(-keptEvents);
    const ids = new Map(kept.map(({ id }, index) => [id, index]));
    const active = new Set(kept.map(({ process }) => process));
    const events = kept.map((event, id) => ({ ...event, id, cause: ids.get(event.cause) ?? -1 }));
    return {
      seed,
      events,
      processes: [...new Set([...order, ...active])].filter((name) => name && active.has(name)),
      truncated: false,
    };
  }

  #detailOf({ kind, peer = "", payload, cause, process, time }: RelayedEvent): Json | undefined {
    if (kind === "timer" || kind === "sync" || kind === "duplicate") return undefined;
    if (peer && this.#onlyProcess && peer !== this.#onlyProcess && process !== this.#onlyProcess)
      return undefined;
    if (kind === "send") {
      return isRoutineRaft(payload as RaftMessage) || this.#isNoise(payload as unknown as Frame)
        ? undefined
        : { to: peer, message: clipStrings(payload) };
    }
    if (kind === "deliver" || kind === "drop") {
      const sent = this.#events.get(cause)?.detail as { message?: Json } | undefined;
      return (
        sent && {
          from: peer,
          ...(kind === "drop" ? { reason: payload } : { message: sent.message }),
        }
      );
    }
    const {
      name,
      level,
      message = "",
      fields,
    } = (payload ?? {}) as Record<string, string | undefined>;
    if (kind === "log")
      this.log(`${level} ${message}${fields ? ` ${JSON.stringify(fields)}` : ""}`);
    else if (kind === "error") {
      this.lastError = { process, time, text: `${name} ${message}`.trim() };
      this.log(`panic ${this.lastError.text}`);
    } else if (kind === "start" || kind === "crash" || kind === "restart")
      this.#noteStartOrCrash(kind);
    return payload;
  }

  #isNoise(frame: Frame): boolean {
    if (frame.http === "ping" || frame.http === "pong") return true;
    if (frame.http === "response") return this.#muted.delete(frame.id);
    if (frame.http === "chunk")
      return /"kind":"Lease"|\/leases\/|"BOOKMARK"|"events":\[\]/.test(frame.text);
    if (frame.http !== "request") return false;
    const { url, body = "" } = frame.request;
    // Routine requests include those for leases, cached reads of a node, and discovery.
    const isRoutine =
      /\/leases\b|\/nodes\/.*resourceVersion=0|^\/api(\/v1|s(\/[^/]+\/[^/]+)?)?$/.test(url) ||
      url === statusPath ||
      body.includes("/leases/");
    if (this.#muted.size > keptEvents) this.#muted.clear();
    if (isRoutine) this.#muted.add(frame.id);
    return isRoutine;
  }
}

/** Heartbeats, acknowledgements, the confirmation of reads, and entries that only renew leases. */
function isRoutineRaft(message: RaftMessage | ReadIndexMessage): boolean {
  if (message.type === "AppendEntriesResponse") return message.success;
  if (message.type !== "AppendEntries")
    return message.type === "ReadIndex" || message.type === "ReadIndexResponse";
  return message.entries.every(({ command }) => {
    const operation = (command as KeyValueCommand | null)?.operation;
    return operation?.op === "put" && operation.value.includes("/leases/");
  });
}

function clipStrings(value: Json): Json {
  if (typeof value === "string")
    return value.length > longestText ? `${value.slice(0, longestText)}…` : value;
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [key, clipStrings(one ?? null)]),
  );
}
