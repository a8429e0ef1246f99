import type { Capabilities, Clock, Component, Json, JsonData, Random } from "./capabilities";
import { Client } from "./client";
import { boot } from "./core/boot";
import { SimulationError } from "./core/errors";
import { grantClock } from "./core/grant";
import { copyJson } from "./core/json";
import type { InvariantCheck } from "./core/invariant";
import { Kernel, Unsettled, type Failure } from "./core/kernel";
import type { Process } from "./core/process";
import { runAsync, runSync, type Outcome, type RunOptions, type WhenDrained } from "./core/run";
import { begin, inject } from "./faults/apply";
import type { Fault, PartitionFault } from "./faults/fault";
import type { LifeTracker } from "./life";
import { checkLink, noOptions, type LinkOptions } from "./network/options";
import { ProcessHandle } from "./process-handle";
import { Code } from "./record/codes";
import { TraceDigest } from "./record/digest";
import type { RelayedEvent } from "./record/relay";
import { randomFrom, stream } from "./random/streams";
import { StateObserver } from "./state-observer";
import type { Narrator } from "./story";
import type { Trace, TraceEvent } from "./trace";

export interface SimulationOptions {
  /** A safe integer. The same program with the same seed makes the same trace, in every engine. */
  readonly seed: number;
  /**
   * Resolves once the host's microtask queue is empty: after every promise that can settle has. Needed by programs that use promises;
   * only a task of the host knows (setImmediate in Node, a MessageChannel in a browser).
   */
  readonly drain?: () => Promise<void>;
  /** Instead of `drain`, and cheaper: calls `proceed` at that moment. */
  readonly whenDrained?: (proceed: () => void) => void;
  /** Is called when a promise that `settle` or `drive` waits for is rejected. */
  readonly onRejected?: (error: unknown) => void;
  /**
   * `limit`: events kept in the trace; later ones happen but are not kept. 200,000 unless told otherwise. With 0 nobody is asked for
   * state either, so that no `state` events take up ids. `listener` is called with every event, kept or not.
   */
  readonly trace?: { readonly limit?: number; readonly listener?: (event: RelayedEvent) => void };
  /** What every link does unless told otherwise; by default a message takes 1 ms and arrives once, in order. */
  readonly network?: LinkOptions;
  /** For hosts that run ordinary async code: the kernel says whose code runs, and lets promises settle after every event. */
  readonly lives?: LifeTracker;
}

export interface SpawnOptions<C> {
  /** What an error nobody catches does: `throw` (default) ends the run with it, `crash` ends this life of the process. */
  readonly onError?: "throw" | "crash";
  /** Asked after each event of the process, and by {@link ProcessHandle.observe}; what it returns is shown as its state in the trace whenever that has changed. */
  readonly observe?: (component: C) => JsonData;
}

/** How a promise fared in virtual time. */
export type Settled<T> =
  | { readonly kind: "resolved"; readonly value: T }
  | { readonly kind: "rejected"; readonly error: unknown }
  /** It will never settle: nothing is left to happen. */
  | { readonly kind: "stuck"; readonly waiting: readonly string[] }
  | { readonly kind: "limit"; readonly events: number };

/**
 * A world in which time is virtual and chance comes from a seed. Spawn processes, run it, look at the trace.
 *
 * An error that a component does not catch, and an invariant that stops holding, are thrown by the run in which they happen
 * (see also {@link failure}); everything that may be expected is an {@link Outcome}.
 */
export class Simulation {
  readonly seed: number;
  #clock: Clock | undefined;
  #random: Random | undefined;
  readonly #kernel: Kernel;
  /** The test's last remark, and what that was caused by. */
  #noted = { id: -2, cause: -1 };
  readonly #whenDrained: WhenDrained | undefined;
  readonly #onRejected: SimulationOptions["onRejected"];
  #digest: TraceDigest | undefined;
  #narrator: Narrator | undefined;
  readonly #handles = new Map<string, ProcessHandle<unknown>>();
  readonly #observers = new Map<string, Pick<StateObserver<unknown>, "findChange">>();

  constructor({
    seed,
    drain,
    whenDrained,
    onRejected,
    trace,
    network = noOptions,
    lives,
  }: SimulationOptions) {
    if (!Number.isSafeInteger(seed))
      throw new SimulationError("bad-argument", `A seed is a safe integer, not ${String(seed)}.`);
    this.seed = seed;
    this.#whenDrained = drain ? (proceed, fail) => void drain().then(proceed, fail) : whenDrained;
    this.#onRejected = onRejected;
    this.#kernel = new Kernel({
      seed,
      traceLimit: trace?.limit ?? 200_000,
      listener: trace?.listener,
      network: checkLink(network),
      lives,
      boot,
    });
  }

  /** The test's own clock; no fault touches it. */
  get clock(): Clock {
    const test = this.#kernel.processes[0] as Process;
    return (this.#clock ??= grantClock(this.#kernel, test, test.life));
  }

  /** The test's own stream of random numbers. */
  get random(): Random {
    return (this.#random ??= randomFrom(() => stream(this.seed, "test")));
  }

  /** Virtual time in ms. */
  get now(): number {
    return this.#kernel.now;
  }

  /** The process that is starting, or whose event is being handled. Undefined for the test. */
  get activeProcess(): string | undefined {
    return this.#kernel.names[this.#kernel.touched] || undefined;
  }

  /** The clock of the {@link activeProcess}, or else the test's. Its timers end with that life. */
  get activeClock(): Clock {
    const process = this.#kernel.processes[this.#kernel.touched] as Process;
    return grantClock(this.#kernel, process, process.life);
  }

  /** Why the simulation cannot go on, once a run has thrown. */
  get failure(): Failure | undefined {
    return this.#kernel.failure;
  }

  /**
   * Starts a process now. `factory` makes its component anew for each life: an object with handlers (step style), one with `start`
   * (async style), or the factory is itself an async function, the whole program.
   */
  spawn<C extends Component | Promise<void>>(
    name: string,
    factory: (capabilities: Capabilities) => C,
    options: SpawnOptions<Awaited<C>> = {},
  ): ProcessHandle<Awaited<C>> {
    const process = this.#kernel.process(name);
    if (name === "" || process.factory !== undefined) {
      throw new SimulationError(
        "bad-argument",
        name === "" ? "A process needs a name." : `There is a process named "${name}" already.`,
      );
    }
    process.factory = factory;
    process.onError = options.onError ?? "throw";
    const handle = new ProcessHandle<Awaited<C>>(this.#kernel, process);
    this.#handles.set(name, handle);
    this.#kernel.start(process, Code.start);
    if (options.observe !== undefined && this.keepsTrace) {
      const observer = new StateObserver(handle, options.observe);
      this.#observers.set(name, observer);
      process.observe = observer.record;
      this.#kernel.watched = true;
      process.observe();
    }
    return handle;
  }

  /** Starts a process for the test to speak through. */
  client(name: string): Client {
    return this.spawn(name, (capabilities) => new Client(capabilities)).component as Client;
  }

  /** The process of that name. Throws if none has been spawned. */
  process(name: string): ProcessHandle<unknown> {
    const handle = this.#handles.get(name);
    if (handle === undefined)
      throw new SimulationError("bad-argument", `No process named "${name}" has been spawned.`);
    return handle;
  }

  /** Changes what one direction between two processes does. */
  link(from: string, to: string, options: LinkOptions): void {
    this.#kernel.network
      .link(this.#kernel.process(from), this.#kernel.process(to))
      .configure(checkLink(options));
  }

  /** Cuts the groups off from each other now, or only `from` → `to` if one-way; the returned function heals it. */
  partition(
    from: readonly string[],
    to: readonly string[],
    options: { oneWay?: boolean } = {},
  ): () => void {
    const fault: PartitionFault = { kind: "partition", at: this.now, for: 0, from, to, ...options };
    return begin(this.#kernel, fault);
  }

  /** Schedules faults. Those whose time has passed begin at once. */
  inject(faults: readonly Fault[]): void {
    for (const fault of faults) inject(this.#kernel, fault);
  }

  /** Calls `script` at a virtual time, before anything else of that moment. */
  at(time: number, script: () => void): void {
    if (!(time >= this.now && time < Infinity))
      throw new SimulationError("bad-argument", `sim.at(${time}): it is ${this.now} already.`);
    const kernel = this.#kernel;
    kernel.script(time, () => {
      kernel.unsettled ||= Unsettled.maybe;
      kernel.track(kernel.processes[0] as Process, script());
    });
  }

  /**
   * A rule that must hold after every event: `check` returns `true` or nothing if it holds, and otherwise `false` or what is wrong.
   * The run in which it breaks throws an InvariantViolation.
   * It is told which process the event happened to, undefined if it may have touched any: with many processes and events, look at that one.
   */
  invariant(name: string, check: InvariantCheck): void {
    this.#kernel.invariant(name, check);
  }

  /**
   * Names the events that a failure of this run is about, so that it opens on those. `narrator` is
   * called only after the test has failed. A later call replaces it, and the trace does not change.
   */
  narrate(narrator: Narrator): void {
    this.#narrator = narrator;
  }

  /** The function that was last passed to {@link narrate}. */
  get narrator(): Narrator | undefined {
    return this.#narrator;
  }

  /** Runs until the goal is reached, nothing is left to happen, or the limit of events. */
  run(options: RunOptions = {}): Promise<Outcome> {
    return runAsync(this.#kernel, this.#whenDrained, options, asItIs);
  }

  /** Like {@link run}, for programs without promises: needs no drain, and is faster. */
  runSync(options: RunOptions = {}): Outcome {
    return runSync(this.#kernel, options);
  }

  /** Lets `ms` of virtual time pass, with all that is due. Throws if that takes more events than a run may. */
  advance(ms: number): Promise<void> {
    const kernel = this.#kernel;
    return runAsync(kernel, this.#whenDrained, { until: kernel.now + ms }, withinLimit);
  }

  /** Like {@link advance}, for programs without promises. */
  advanceSync(ms: number): void {
    withinLimit(this.runSync({ until: this.now + ms }));
  }

  /** Runs until the promise has settled, or until it is clear that it never will. */
  async settle<T>(
    promise: PromiseLike<T>,
    options: Pick<RunOptions, "maxEvents"> = {},
  ): Promise<Settled<T>> {
    let settled: Settled<T> | undefined;
    promise.then(
      (value) => {
        settled = { kind: "resolved", value };
      },
      (error: unknown) => {
        settled = { kind: "rejected", error };
        this.#onRejected?.(error);
      },
    );
    const outcome = await this.run({ ...options, until: () => settled !== undefined });
    if (settled !== undefined) return settled;
    return outcome.kind === "limit"
      ? { kind: "limit", events: outcome.events }
      : { kind: "stuck", waiting: outcome.kind === "idle" ? outcome.waiting : [] };
  }

  /**
   * Runs a script of the test in virtual time: inside it, `await sim.clock.sleep(…)` lets time pass. Returns what it returns and throws
   * what it throws; throws a SimulationError `stuck` or `limit` if it never ends.
   */
  async drive<T>(
    script: () => Promise<T>,
    options: Pick<RunOptions, "maxEvents"> = {},
  ): Promise<T> {
    const settled = await this.settle(script(), options);
    if (settled.kind === "resolved") return settled.value;
    if (settled.kind === "rejected") throw settled.error;
    if (settled.kind === "limit") throw tooManyEvents(settled.events);
    const waiting =
      settled.waiting.length > 0 ? ` Still waiting: ${settled.waiting.join(", ")}.` : "";
    throw new SimulationError(
      "stuck",
      `Nothing is left to happen at ${this.now} ms, and the script still waits.${waiting}`,
    );
  }

  /** Shows the state of a process in the trace, from this moment on. */
  state(process: string, state: JsonData): void {
    this.#kernel.record(this.#kernel.process(process), Code.state, copyJson(state));
  }

  /** Writes a remark of the test into the trace, which is the cause of what the test does then; returns the event's id. */
  note(text: string, data?: JsonData): number {
    const detail = data === undefined ? { text } : { text, data: copyJson(data) };
    const kernel = this.#kernel;
    // One remark after another is no consequence of it.
    const cause = kernel.current === this.#noted.id ? this.#noted.cause : kernel.current;
    const id = kernel.record(kernel.processes[0] as Process, Code.note, detail, cause);
    this.#noted = { id, cause };
    kernel.current = id;
    return id;
  }

  /** For hosts that learn of a rejected promise nobody handles: ends the run with it, like an error in a component. */
  reportUnhandled(error: unknown): void {
    this.#kernel.thrown(this.#kernel.processes[0] as Process, error);
  }

  /** Number of events that have happened so far, kept or not; the id of the next. */
  get events(): number {
    return this.#kernel.recorder.count;
  }

  /** Whether events are kept. If not, a test need not compute what it would show in the trace. */
  get keepsTrace(): boolean {
    return this.#kernel.recorder.limit > 0;
  }

  /** One event of the trace, if it was kept. */
  event(id: number): TraceEvent | undefined {
    const { recorder, names } = this.#kernel;
    return id >= 0 && id < recorder.kept ? recorder.event(id, names) : undefined;
  }

  /** The run so far. */
  trace(): Trace {
    const { recorder, names } = this.#kernel;
    const events = Array.from({ length: recorder.kept }, (_, id) => recorder.event(id, names));
    return {
      seed: this.seed,
      processes: names.slice(1),
      events,
      truncated: recorder.count > recorder.kept,
    };
  }

  /**
   * The states that the trace lacks, by process. A state is recorded after an event of its process,
   * so the trace misses what a test or another process has changed since. This records nothing.
   */
  unrecordedStates(): Map<string, Json> {
    const { count, kept } = this.#kernel.recorder;
    const states = new Map<string, Json>();
    for (const [name, observer] of this.#observers) {
      const state = observer.findChange(count > kept);
      if (state !== undefined) states.set(name, state);
    }
    return states;
  }

  /** A digest of the run so far, as 16 hexadecimal digits: the same in every engine. */
  traceHash(): string {
    return (this.#digest ??= new TraceDigest()).hex(this.#kernel.recorder, this.#kernel.names);
  }
}

const asItIs = (outcome: Outcome): Outcome => outcome;

function withinLimit(outcome: Outcome): void {
  if (outcome.kind === "limit") throw tooManyEvents(outcome.events);
}

function tooManyEvents(events: number): SimulationError {
  return new SimulationError(
    "limit",
    `The run took ${events} events and was not over: is something setting timers without end?`,
  );
}
