import { Simulation, type Schedule, type SimulationOptions } from "@/lib/sim";
import type { Failure, TestReport } from "../../contract/report";
import { toText } from "../../contract/text";
import type { SchedulePlan, TestContext, TestResult } from "./api";
import type { AssertionObserver } from "./assertion-observer";
import { CaughtExceptions, type Recent } from "./caught";
import { exceptionOf } from "./exceptions";
import { type Difference, expectation } from "./expect";
import { AssertionFailed, outOfMemory, returnedFalse, stuck } from "./failures";
import { CallRecorder, explain, failuresOf, type InjectedFailure } from "./failing-calls";
import { Lines } from "./lines";
import { listNamedEvents } from "./named-events";
import { print } from "./print";
import { printCompared } from "./print-compared";
import { RunFaults } from "./run-faults";
import { searchSchedules } from "./schedules";
import { reportTrace } from "./shown-trace";
import { Simulations, Untraced } from "./simulations";
import { stackOf, studentFrames, type Sources } from "./stack";
import { whenAwaited } from "./unawaited";

/** One of several runs within a test, such as one for each seed. */
type Round = () => void | Promise<void>;

/** The state and the results of one run of one test. */
export class TestRun {
  readonly lines = new Lines();
  /** The first failed assertion. It is kept even if student code catches the exception. */
  failure: Failure | undefined;
  /** The data that the test passed to `setResult`. */
  result: unknown;
  /** The list item that caused the failure. */
  protected difference: Difference | undefined;
  /** The first rejected promise that nobody handled. */
  rejection: Pick<Failure, "thrown" | "at"> | undefined;
  readonly caught: CaughtExceptions;
  /** The seed of the innermost round, or the run's. */
  seed: number;
  /** The schedule of the last round, if it had one. */
  schedule: Schedule | undefined;
  /** The faults of the last round that had a schedule. */
  faults: RunFaults | undefined;
  /** The call that is made to fail in the current round, if any. */
  private injected: InjectedFailure | undefined;
  /** Ends the current round when it is stuck, so that the test continues. Absent outside rounds. */
  giveUpRound: (() => void) | undefined;
  protected sims = new Simulations();
  /** The class of the simulations that record a trace. */
  protected readonly Traced: new (options: SimulationOptions) => Simulation = Simulation;
  /** The options that `simulate` adds to those of each simulation. */
  private partOptions: Partial<SimulationOptions> | undefined;
  /** Whether new simulations should record a trace. */
  private tracing: boolean;
  /** Whether to skip those traces for now. The test runs again if one is needed. */
  private deferTrace: boolean;
  /** Whether the test read a trace that was not recorded, which makes this run invalid. */
  missedTrace = false;
  /** Whether `deferTrace` made a difference to this run. */
  skippedTrace = false;
  /** The searches that are still running, or that the test has neither awaited nor returned. */
  private readonly searches = new Set<Promise<void>>();
  private readonly verbose: boolean;
  protected readonly sources: Sources;
  private readonly drain: () => Promise<void>;
  private readonly whenDrained: (proceed: () => void) => void;
  private readonly drainRejections: () => Promise<void>;

  /**
   * @param options `traced`: whether this test's trace could be shown. `deferTrace`: record none
   *   for now, because the test runs again if one is needed. `verbose`: keep stack traces.
   */
  constructor(options: {
    seed: number;
    sources: Sources;
    drain: () => Promise<void>;
    whenDrained: (proceed: () => void) => void;
    drainRejections: () => Promise<void>;
    traced: boolean;
    deferTrace?: boolean;
    verbose?: boolean;
  }) {
    this.verbose = options.verbose ?? false;
    this.tracing = options.traced;
    this.deferTrace = options.deferTrace ?? false;
    this.seed = options.seed;
    this.sources = options.sources;
    this.caught = new CaughtExceptions(options.sources);
    this.drain = options.drain;
    this.whenDrained = options.whenDrained;
    this.drainRejections = options.drainRejections;
  }

  /** Virtual time of the test's last simulation. */
  get now(): number {
    return this.sims.last?.now ?? 0;
  }

  get lastSimulation(): Simulation | undefined {
    return this.sims.last;
  }

  /** Whether the test has created a simulation. */
  get simulated(): boolean {
    return this.sims.last !== undefined;
  }

  /** Virtual time of all simulations together. */
  get virtualMs(): number {
    return this.sims.virtualMs;
  }

  /**
   * Whether the simulation that a failure would show has no trace, but would have one in a second
   * run.
   */
  get lacksTrace(): boolean {
    return this.sims.ofCase(this.difference) instanceof Untraced;
  }

  /** A summary of this test's simulations, for comparing engines. */
  digests(): string {
    return this.sims.digests();
  }

  /** The failure as it is reported: with the exception behind it, and the call that was made to fail. */
  explained(failure: Failure | undefined): Failure | undefined {
    if (!failure) return undefined;
    const shown =
      failure.code === "assertion" ? failure : this.caught.explainOther(failure, this.sims.failure);
    return this.injected ? explain(shown, this.injected) : shown;
  }

  /** @param evaluate evaluates the student's modules again on each call */
  context(evaluate: () => Record<string, object>): TestContext<Record<string, object>> {
    const seed = this.seed;
    let student = evaluate();
    const forgetLines = this.lines.mark();

    return {
      get student() {
        return student;
      },
      afresh: evaluate,
      seed,
      sim: (options) => this.sim(options),
      expect: (actual, what) => {
        this.findAssertionObserver()?.noteAssertion?.(actual);
        const recent = this.caught.takeRecent();
        return expectation(actual, what, (failure, difference) =>
          this.fail(failure, difference, recent),
        );
      },
      setResult: (data) => void (this.result = data),
      fail: (message, values = {}) =>
        this.fail({
          code: "assertion",
          ...("cause" in values ? this.describeCause(values.cause) : {}),
          message: toText(message),
          ...printGiven(values),
        }),
      attempt: (body) => this.attempt(body),
      forgetOutput: async () => {
        // Pending work of the student's code belongs to the runs that are dropped.
        await this.drainRejections();
        forgetLines();
        this.rejection = undefined;
        this.caught.takeRecent();
        this.sims.forgetFailed();
      },
      seeds: this.tracked(async (count, body) => {
        requireRounds(count, "The first argument of t.seeds");
        const forgetRounds = this.lines.mark();
        for (let i = 0; i < count; i++) {
          this.seed = deriveSeed(seed, i);
          this.sims.begin();
          const round = async () => this.judge(await body(this.seed));
          const skipTrace = this.tracing && i < count - 1;
          if (skipTrace || i > 0) await this.repeatOnFailure(round, forgetRounds, skipTrace);
          else await round();
          if (this.failure) throw new AssertionFailed(this.failure);
        }
        this.seed = seed;
      }),
      schedules: this.tracked(async (plan, run) => {
        requireRounds(plan.count, "The `count` in the plan of t.schedules");
        await this.schedules(
          plan,
          Array.from({ length: plan.count }, (_, i) => deriveSeed(seed, (plan.skip ?? 0) + i)),
          (schedule) => {
            student = evaluate();
            const sim = this.sim(plan.network ? { network: plan.network } : {});
            this.faults = new RunFaults(schedule, sim, plan.network);
            return run(schedule, sim, this.faults.mayAdd);
          },
        );
        this.seed = seed;
      }),
      failEachCall: this.tracked(async (scenario, plan = {}) => {
        const forgetRounds = this.lines.mark();
        const run = async (injected?: InjectedFailure): Promise<readonly string[]> => {
          let names: readonly string[] = [];
          const round = async () => {
            const calls = new CallRecorder(injected);
            student = evaluate();
            this.judge(await scenario(calls));
            names = calls.names;
          };
          this.injected = injected;
          this.sims.begin();
          if (this.tracing || injected) await this.repeatOnFailure(round, forgetRounds, true);
          else await round();
          if (this.failure) throw new AssertionFailed(this.failure);
          return names;
        };
        for (const injected of failuresOf(await run(), plan)) await run(injected);
        this.injected = undefined;
      }),
    };
  }

  /** Takes the result of a test's function. A boolean is a verdict, and any other value means nothing. */
  judge(result: unknown): void {
    if (result === false) throw new AssertionFailed(returnedFalse);
    if (result === true) this.findAssertionObserver()?.noteAssertion?.(result);
  }

  /** Wraps a search, such as `t.seeds`, so that `finish` waits for it if the test does not. */
  private tracked<Args extends unknown[]>(
    start: (...args: Args) => Promise<void>,
  ): (...args: Args) => Promise<void> {
    return (...args) => {
      const search = start(...args);
      this.searches.add(search);
      const release = () => this.searches.delete(search);
      const ended = search.then(release, () => {});
      whenAwaited(search, () => void ended.then(release));
      return search;
    };
  }

  /**
   * Waits for the work that the test's body has left behind, and throws its failure.
   * @param idle resolves when no simulation or promise can make progress
   */
  async finish(idle: () => Promise<void>): Promise<void> {
    const earlierFailure = this.sims.failure;
    do {
      await Promise.all(this.searches);
      await idle();
    } while (this.searches.size > 0);
    const { failure } = this.sims;
    if (failure && failure !== earlierFailure) throw failure.error;
  }

  /**
   * Runs the part of a Vitest test that simulates, with the work that it leaves behind. It records
   * traces at once, because a second run would have to repeat the earlier tests of its file.
   */
  async runPart(
    body: () => unknown,
    idle: () => Promise<void>,
    options?: Partial<SimulationOptions>,
  ): Promise<void> {
    this.partOptions = options;
    this.deferTrace = false;
    const thrown = await this.attempt(async () => {
      this.judge(await body());
      await this.finish(idle);
    });
    if (thrown) throw thrown.value;
  }

  /** Only an observed run has a use for this. */
  noteNoAssertion(): void {}

  findAssertionObserver(): AssertionObserver | undefined {
    return undefined;
  }

  /** Returns a function that drops the log and the simulations of whatever has run since. */
  mark(): () => void {
    const { seed } = this;
    const forgetLines = this.lines.mark();
    return () => {
      forgetLines();
      this.sims = new Simulations();
      this.searches.clear();
      this.seed = seed;
      this.schedule = this.injected = this.difference = this.result = undefined;
    };
  }

  /**
   * Returns the last simulation's trace. If the test compared a list with one item for each
   * simulation, this is the trace of the first item that differed.
   * @param room the limit on its size in the report, in characters
   */
  trace(room: number): Pick<TestReport, "trace" | "traceFocus"> {
    const sim = this.sims.ofCase(this.difference);
    return sim && !this.lacksTrace ? reportTrace(sim, room) : {};
  }

  /** Returns {@link trace}, with the events that the failed check has named. */
  traceOfFailure(room: number): Pick<TestReport, "trace" | "traceFocus" | "story"> {
    const shown = this.trace(room);
    const sim = this.sims.ofCase(this.difference);
    const story = shown.trace && sim ? listNamedEvents(sim) : [];
    return story.length > 0 ? { ...shown, story } : shown;
  }

  /**
   * Runs a round, and runs it again if it fails, so that the report has the log and the trace of
   * that round alone. The second run fails in the same way, unless the cause was state left in the
   * student's modules.
   * @param skipTrace whether the first run records no trace, which halves its cost
   */
  private async repeatOnFailure(
    round: Round,
    forgetRounds: () => void,
    skipTrace: boolean,
  ): Promise<void> {
    const thrown = await (skipTrace ? this.untraced(round) : this.attempt(round));
    if (!thrown) return;
    await this.drainRejections();
    forgetRounds();
    this.sims.forget();
    this.deferTrace = false;
    await round();
    throw thrown.value;
  }

  /**
   * Searches for a failing schedule without traces, replays the simplest one with a trace, and
   * throws its failure.
   */
  protected async schedules(
    plan: SchedulePlan,
    seeds: readonly number[],
    play: (schedule: Schedule) => TestResult,
  ): Promise<void> {
    const { rejection } = this;
    const forgetLines = this.lines.mark();
    let firstFailure: { readonly schedule: Schedule; readonly value: unknown } | undefined;
    let isOutOfMemory = false;

    const round = async (schedule: Schedule): Promise<void> => {
      [this.seed, this.schedule] = [schedule.seed, schedule];
      this.judge(await play(schedule));
      // Pending work of the student's code belongs to this run.
      await this.drain();
    };

    const run = async (schedule: Schedule): Promise<void> => {
      if (isOutOfMemory) throw firstFailure?.value;
      // Shrinking runs do not count in the report. The last one is repeated.
      if (firstFailure) this.sims.forget();
      else this.sims.begin();
      const thrown = await this.untraced(() => round(schedule));
      if (!thrown) return;
      firstFailure ??= { schedule, value: thrown.value };
      isOutOfMemory = outOfMemory(thrown.value, this.sources) !== undefined;
      throw thrown.value;
    };

    const maxRuns = this.tracing ? plan.maxRuns : 0;
    const events = () => this.sims.events;

    const found = await searchSchedules({
      plan: { ...plan, ...(maxRuns === undefined ? {} : { maxRuns }) },
      seeds,
      run,
      events,
      countAdded: () => this.faults?.askedCount ?? 0,
    })
      // The same schedule failed and then passed. The first result counts.
      .catch((error: unknown) => {
        if (!firstFailure) throw error;
      });
    this.schedule = undefined;

    if (!firstFailure) return;
    const { schedule, value } = firstFailure;
    if (this.tracing && !isOutOfMemory) {
      await this.drainRejections();
      this.sims.forget();
      forgetLines();
      this.rejection = rejection;
      this.deferTrace = false;
      await this.played(() => round(found?.schedule ?? schedule));
      if (this.failure) throw new AssertionFailed(this.failure);
      [this.seed, this.schedule] = [schedule.seed, undefined];
    }
    throw value;
  }

  /** Attempts a round without traces. */
  private async untraced(round: Round): Promise<{ readonly value: unknown } | undefined> {
    const { tracing } = this;
    this.tracing = false;
    const thrown = await this.attempt(round);
    this.tracing = tracing;
    return thrown;
  }

  /** Runs a round. Returns its failure instead of recording it. */
  private async attempt(round: Round): Promise<{ readonly value: unknown } | undefined> {
    let thrown: { readonly value: unknown } | undefined;
    try {
      await this.played(round);
    } catch (value) {
      thrown = { value };
    }
    const { failure } = this;
    this.failure = undefined;
    return failure ? { value: new AssertionFailed(failure) } : thrown;
  }

  /** Runs a round to its end. Throws if it is stuck. */
  private async played(round: Round): Promise<void> {
    const outer = this.giveUpRound;
    const givenUp = new Promise<never>((_, reject) => {
      this.giveUpRound = () => {
        reject(new AssertionFailed({ ...stuck, ...this.rejection }));
      };
    });
    try {
      await Promise.race([round(), givenUp]);
    } finally {
      this.giveUpRound = outer;
    }
  }

  protected sim(options: Partial<SimulationOptions> = {}): Simulation {
    const all = {
      seed: this.seed,
      whenDrained: this.whenDrained,
      onRejected: this.caught.rejected,
      ...this.partOptions,
      ...options,
    };
    let sim: Simulation;
    if (options.trace !== undefined || (this.tracing && !this.deferTrace))
      sim = new this.Traced(all);
    else if (this.tracing) sim = new Untraced(all, () => (this.missedTrace = true));
    else sim = new Simulation({ ...all, trace: { limit: 0 } });
    this.skippedTrace ||= sim instanceof Untraced;
    this.sims.add(sim);
    return sim;
  }

  private describeCause(cause: unknown): Partial<Failure> {
    return cause instanceof AssertionFailed ? cause.failure : exceptionOf(cause, this.sources);
  }

  private fail(reported: Failure, difference?: Difference, recent?: Recent): never {
    if (this.failure) throw new AssertionFailed(this.failure);
    this.difference = difference;
    // Messages can include values from student code, which may be of any length.
    const failure = reported.message
      ? {
          ...reported,
          message: { en: clipMessage(reported.message.en), zh: clipMessage(reported.message.zh) },
        }
      : reported;
    const error = new AssertionFailed(failure);
    const frames = studentFrames(error, this.sources);
    this.failure = {
      ...failure,
      ...(frames[0] && { at: frames[0], frames }),
      ...(this.verbose && { stack: stackOf(error) }),
    };
    // Reading an exception can run student code, so the failure is recorded before that.
    this.failure = this.caught.explainAssertion(this.failure, this.sims.failure, recent);
    throw new AssertionFailed(this.failure);
  }
}

/** A search without rounds would pass any code. */
function requireRounds(count: number, what: string): void {
  if (!(count >= 1)) throw new Error(`${what} must be 1 or more, but is ${count}.`);
}

/** Prints the values that a test has passed to `fail`, which may be both, one or none. */
function printGiven(values: { expected?: unknown; actual?: unknown }): Partial<Failure> {
  if ("expected" in values && "actual" in values)
    return printCompared(values.expected, values.actual);
  if ("expected" in values) return { expected: print(values.expected) };
  return "actual" in values ? { actual: print(values.actual) } : {};
}

const clipMessage = (text: string): string =>
  text.length > 2_000 ? `${text.slice(0, 2_000)}…` : text;

/**
 * Derives the i-th seed from a run's seed. The 32-bit mix keeps adjacent seeds from sharing any.
 */
function deriveSeed(seed: number, i: number): number {
  let h =
    (Math.imul(seed | 0, 0x9e3779b1) ^
      Math.imul(Math.floor(seed / 2 ** 32) + 1, 0x85ebca6b) ^
      Math.imul(i + 1, 0xc2b2ae35)) >>>
    0;
  h = Math.imul(h ^ (h >>> 16), 0x7feb352d) >>> 0;
  h = Math.imul(h ^ (h >>> 15), 0x846ca68b) >>> 0;
  return (h ^ (h >>> 16)) >>> 0;
}
