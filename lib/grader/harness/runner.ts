import type { Failure, Stop, TestReport } from "../../contract/report";
import type { Score } from "../../contract/score";
import type { ConsoleTarget } from "./console";
import { TestRun } from "./context";
import { RunDigest } from "./digest";
import { runWithEventLines } from "./event-lines";
import { exceptionOf } from "./exceptions";
import { failureOf, loadError, outOfMemory, stuck } from "./failures";
import type { Loader } from "./loader";
import { ObservedRun, observeLoading, type RunObserver } from "./observed-run";
import { describe } from "./print";
import type { EarlyEvent, GuestEvent, StartOptions } from "./protocol";
import { chooseBody, siteOf } from "./scratch";
import { stackOf } from "./stack";
import type { OpenProblemDefinition, TestDefinition, TestHost } from "./suite";
import { UnawaitedPromises } from "./unawaited";

/** Limits on the number of traces in a report, and on their total size in characters. */
const tracesKept = 4;
const maxTraceCharacters = 1_900_000;

/** The result of one run of a test. */
interface TestRunResult {
  readonly running: TestRun;
  readonly failure: Failure | undefined;
  /** Whether it requested a module that does not compile or load. */
  readonly missedModule: boolean;
}

/** Runs a lab's tests one after another, and reports the results as events. */
export class Runner {
  private events: (GuestEvent | EarlyEvent)[] = [];
  /** The runs that were made ahead of a test's turn, by the test's id. */
  private readonly ahead = new Map<string, TestRunResult[]>();
  /** The callbacks that wait for the next pump: a simulation, if it asked first, and promises. */
  private first: (() => void) | undefined;
  private waiting: (() => void)[] = [];
  /** Ends a test whose body has returned, once nothing else waits. */
  private whenIdle: (() => void) | undefined;
  private readonly promises = new UnawaitedPromises();
  private readonly host: TestHost;
  private readonly digest = new RunDigest();
  private readonly tests: readonly TestDefinition[];
  private readonly openProblem: TestDefinition | undefined;
  /** The value that the open problem's test returned. */
  private score: Score | undefined;
  private readonly loader: Loader;
  private running: TestRun | undefined;
  /** Fails the running test, or its current round, as stuck. */
  private giveUp: (() => void) | undefined;
  private virtualMs = 0;
  /** How many traces the report has used, and how many characters are left for further ones. */
  private traces = 0;
  private room = maxTraceCharacters;
  private finished = false;
  private verbose = false;
  private revealHidden = false;
  /** The class of a test's run. `linesOf` selects a subclass. */
  private Run = TestRun;
  private observer: RunObserver | undefined;
  /** Whether a test has run a simulation yet. */
  private simulated = false;
  /** Set once the sandbox has run out of memory. */
  private exhausted: Stop | undefined;
  /** Whether the host must report unhandled rejections before the run continues. */
  private asking = false;
  /** Whether the host was asked for them because the run is stuck, and it is still stuck. */
  private asked = false;

  constructor(tests: readonly TestDefinition[], loader: Loader, problem?: OpenProblemDefinition) {
    this.tests = tests;
    this.loader = loader;
    this.host = {
      sources: loader.sources,
      createLoader: () => loader.createSibling(),
      drain: this.drain,
      evaluate: (timers) => loader.evaluate(this.promises, undefined, timers),
      mark: () => this.running?.mark() ?? (() => {}),
      runPart: async (body, options) => this.running?.runPart(body, this.idle, options),
      noteNoAssertion: () => this.running?.noteNoAssertion(),
      findAssertionObserver: () => this.running?.findAssertionObserver(),
      findSimulation: () => this.running?.lastSimulation,
      takeRejection: async () => {
        await this.drainRejections();
        const rejection = this.running?.rejection;
        if (this.running) this.running.rejection = undefined;
        return rejection;
      },
    };
    this.openProblem = problem && {
      ...problem,
      body: async (t) => {
        this.score = await problem.score(t);
      },
    };
  }

  start(options: StartOptions, observer?: RunObserver): void {
    this.observer = observer;
    if (options.linesOf) this.Run = runWithEventLines(options.linesOf, options.givenLines);
    this.revealHidden = options.revealHidden ?? false;
    // The harness itself fails only if student code has used up the memory or the stack.
    this.all(options).catch((thrown: unknown) => {
      this.end(outOfMemory(thrown, new Map()) ?? { code: "tampered", message: describe(thrown) });
    });
  }

  /** The console of the running test. */
  console(): ConsoleTarget | undefined {
    if (!this.running) return this.observer && observeLoading(this.observer, this.loader.sources);
    const { lines, now } = this.running;
    return { state: lines.state, now, write: (level, values) => lines.add(level, values, now) };
  }

  /**
   * Records an unhandled rejection. It does not fail a test, but it is shown with the running test,
   * and it is the likely cause if that test fails.
   */
  rejected(reason: unknown): void {
    const { running } = this;
    if (!running) return;
    const { thrown: text, at } = exceptionOf(reason, this.loader.sources);
    running.rejection ??= { thrown: text, ...(at ? { at } : {}) };
    running.lines.add("error", ["Uncaught (in promise)", text], running.now);
  }

  /**
   * Called when the microtask queue is empty. Resumes the waiting callbacks, or fails the running
   * test as stuck if there are none.
   * @returns the new events, an empty list to ask for unhandled rejections, or undefined if there
   *   is nothing to report
   */
  pump(): (GuestEvent | EarlyEvent)[] | undefined {
    const first = this.first;
    const waiting = this.waiting;
    // The usual case: only a simulation waits. The host must get all events before more student
    // code runs.
    if (first && waiting.length + this.events.length === 0 && !this.asking) {
      this.asked = false;
      this.first = undefined;
      first();
      return undefined;
    }
    if (this.whenIdle && !first && waiting.length === 0) {
      waiting.push(this.whenIdle);
      this.whenIdle = undefined;
    }
    const idle = !first && waiting.length === 0;
    if (this.asking || (idle && !this.asked && !this.finished)) {
      this.asked = !this.asking;
      this.asking = false;
      return [];
    }
    this.asked = false;
    if (!idle) {
      this.first = undefined;
      this.waiting = [];
      if (first) void Promise.resolve().then(first);
      for (let i = 0; i < waiting.length; i++) (waiting[i] as () => void)();
    } else if (!this.finished) {
      if (this.giveUp) this.giveUp();
      else this.end({ code: "tampered" });
    }
    const { events } = this;
    if (events.length === 0) return undefined;
    this.events = [];
    return events;
  }

  private readonly wait = (resolve: () => void): void => {
    this.waiting.push(resolve);
  };

  private readonly drain = (): Promise<void> => new Promise(this.wait);

  private readonly idle = (): Promise<void> => new Promise((resolve) => (this.whenIdle = resolve));

  private readonly whenDrained = (proceed: () => void): void => {
    if (this.first === undefined && this.waiting.length === 0) this.first = proceed;
    else void this.drain().then(proceed);
  };

  /** Like {@link drain}, but also waits until the host has reported all unhandled rejections. */
  private readonly drainRejections = (): Promise<void> => {
    this.asking = true;
    return this.drain();
  };

  /** Runs the selected tests, and then ends the run. */
  private async all(options: StartOptions): Promise<void> {
    const { seed, only, failFast, first, loadsLazily, verbose = false } = options;
    this.verbose = verbose;
    const { openProblem } = this;
    const candidates = openProblem && only?.includes(openProblem.id) ? [openProblem] : this.tests;
    const tests =
      failFast && only
        ? only.flatMap((id) => candidates.filter((test) => test.id === id))
        : candidates;
    if (failFast) this.traces = tracesKept;

    const loadStop = loadsLazily ? undefined : await this.loadModules();
    // A stage can pass although another stage's file does not load.
    const hasStages = this.tests.some(({ group }) => group !== this.tests[0]?.group);
    if (!loadStop || (loadStop.code === "load-error" && hasStages)) {
      if (first !== undefined && !loadStop) await this.runAhead(first, seed);
      for (let i = 0; i < tests.length; i++) {
        const test = tests[i] as TestDefinition;
        if (only && !only.includes(test.id)) continue;
        this.events.push({ type: "started", test: test.id });
        // Tell the host which test is starting, because the test may never return.
        await this.drain();
        const failed = await this.one(test, seed, !failFast && !this.simulated);
        // Memory has run out, and every further test would fail in the same way.
        if (this.exhausted) break;
        if (failed && failFast) break;
      }
    }
    this.end(this.exhausted ?? loadStop);
  }

  private end(stop?: Stop): void {
    if (this.finished) return;
    this.finished = true;
    if (stop) this.events.push({ type: "stopped", stop });
    this.events.push({ type: "done", traceHash: this.digest.hex(), virtualMs: this.virtualMs });
  }

  /** Evaluates the modules before the tests, so that a load error is reported only once. */
  private async loadModules(): Promise<Stop | undefined> {
    const { sources } = this.loader;
    const exceptions = this.loader.evaluateAll();
    const exhausted = exceptions.map((thrown) => outOfMemory(thrown, sources)).find(Boolean);
    if (exhausted) return exhausted;

    await this.drainRejections();
    return exceptions.length > 0 ? loadError(exceptions[0], sources) : undefined;
  }

  /**
   * Runs a stage's visible tests ahead of their turn, and keeps the runs for that turn. The digest
   * and the limits on traces depend on the order of the tests, so this leaves them alone.
   */
  private async runAhead(stage: string, seed: number): Promise<void> {
    let wantsTrace = true;
    for (const test of this.tests) {
      if (test.group !== stage || test.hidden) continue;
      const runs: TestRunResult[] = [];
      const played = await this.judge(true, wantsTrace, async (deferTrace) => {
        const run = await this.play(test, seed, deferTrace);
        runs.push(run);
        return run;
      });
      if (this.exhausted) {
        // The test runs again in its turn, so that the stop is reported in its usual place.
        this.exhausted = undefined;
        return;
      }
      this.ahead.set(test.id, runs);
      // Only the first failure is open on the page, so only it needs a trace.
      const trace = played.failure && wantsTrace ? played.running.traceOfFailure(this.room) : {};
      if (played.failure) wantsTrace = false;
      this.events.push({ type: "early", report: { ...reportOf(test, played), ...trace } });
      await this.drain();
    }
  }

  /**
   * Runs and reports a test. It reuses a run that was made ahead, if that was the same run.
   * @param forDigest record the trace at once, for the digest that compares engines
   * @returns whether the test failed
   */
  private async one(test: TestDefinition, seed: number, forDigest: boolean): Promise<boolean> {
    const runs = this.ahead.get(test.id) ?? [];
    this.ahead.delete(test.id);
    const played = await this.judge(!forDigest, this.traces < tracesKept, async (deferTrace) => {
      const earlierRun = deferTrace ? runs[0] : runs.find(({ running }) => !running.skippedTrace);
      return earlierRun ?? this.play(test, seed, deferTrace);
    });
    this.simulated ||= played.running.simulated;
    if (!this.exhausted) this.report(test, played);
    return played.failure !== undefined;
  }

  /**
   * A trace is a third of a test's cost, and nobody looks at the trace of a test that passes. So a
   * test runs without one, and again with one if it fails or reads its trace.
   * @param wantsTrace whether a failure's trace would be reported
   * @returns the run that counts
   */
  private async judge(
    deferTrace: boolean,
    wantsTrace: boolean,
    play: (deferTrace: boolean) => Promise<TestRunResult>,
  ): Promise<TestRunResult> {
    const played = await play(deferTrace);
    const { running, failure, missedModule } = played;
    const shown = failure !== undefined && wantsTrace && running.lacksTrace;
    if (!(shown || running.missedTrace) || missedModule || this.exhausted) return played;
    const again = await play(false);
    // The second run only provides the trace. It cannot turn a failure into a pass.
    return again.failure || running.missedTrace ? again : played;
  }

  /** Runs a test once, without reporting it. */
  private async play(
    test: TestDefinition,
    seed: number,
    deferTrace: boolean,
  ): Promise<TestRunResult> {
    const { sources } = this.loader;
    // This call only clears the loader's flag, so that the one below is about this test.
    this.loader.missedOne();

    const options = {
      seed,
      sources,
      drain: this.drain,
      whenDrained: this.whenDrained,
      drainRejections: this.drainRejections,
      traced: !test.hidden || this.revealHidden,
      deferTrace,
      verbose: this.verbose,
    };
    const { observer } = this;
    const running = observer ? new ObservedRun(options, test.id, observer) : new this.Run(options);
    this.running = running;

    const { promises } = this;
    promises.clear();
    const ended = new Promise<Failure | undefined>((resolve) => {
      this.giveUp = () => {
        if (running.giveUpRound) running.giveUpRound();
        else resolve({ ...stuck, ...running.rejection });
      };
      this.body(test, running, promises).then(
        () => {
          resolve(undefined);
        },
        (thrown: unknown) => {
          this.exhausted = outOfMemory(thrown, sources);
          const failure = failureOf(thrown, sources);
          // A failed assertion has a stack of its own.
          resolve(this.verbose ? { stack: stackOf(thrown), ...failure } : failure);
        },
      );
    });

    const thrown = await ended;
    this.giveUp = undefined;
    const failure = running.explained(running.failure ?? thrown);
    // Background work and rejections of the student's code belong to this test, not to the next.
    await this.drainRejections();
    this.running = undefined;

    const shown = failure && promises.addTo(failure);
    const lacksCause = shown?.code === "assertion" && !shown.at && !shown.thrown;
    return {
      running,
      failure: lacksCause && running.rejection?.at ? { ...shown, ...running.rejection } : shown,
      missedModule: this.loader.missedOne(),
    };
  }

  private async body(
    test: TestDefinition,
    running: TestRun,
    promises: UnawaitedPromises,
  ): Promise<void> {
    const t = running.context(() => this.loader.evaluate(promises, running.caught.inConstructor));
    // A Vitest lab's suite chooses for itself.
    const body = siteOf(test.body) ? chooseBody(test.body, t.student) : test.body;
    const result = await body(t, this.host);
    running.judge(result);
    await running.finish(this.idle);
  }

  private report(test: TestDefinition, played: TestRunResult): void {
    const report = reportOf(test, played, this.revealHidden);
    if (played.missedModule || test.hidden) {
      this.events.push({ type: "finished", report });
      return;
    }
    const { running, failure } = played;
    const { id, status, virtualMs } = report;
    this.virtualMs += virtualMs;
    // Engines word their errors differently, so those messages stay out of the digest.
    const message = failure?.code === "threw" ? undefined : failure?.message?.en;
    this.digest.add(
      id,
      status,
      failure?.code,
      message,
      failure?.expected,
      failure?.actual,
      running.seed,
      virtualMs,
      running.digests(),
      running.schedule && JSON.stringify(running.schedule),
    );
    const isTraced = (failure || this.verbose) && this.traces++ < tracesKept;
    let trace: Pick<TestReport, "trace"> = {};
    if (isTraced) trace = failure ? running.traceOfFailure(this.room) : running.trace(this.room);
    if (trace.trace) this.room -= JSON.stringify(trace.trace).length;
    const score = !failure && this.score && { score: this.score };
    this.events.push({ type: "finished", report: { ...report, ...trace, ...score } });
  }
}

/** A test's report, without its trace. By default, a hidden test reports only its status. */
function reportOf(
  { id, group, hidden }: TestDefinition,
  { running, failure, missedModule }: TestRunResult,
  revealHidden = false,
): Omit<TestReport, "realMs"> {
  const status = missedModule ? "not-run" : failure ? "failed" : "passed";
  const bare = { id, group, status, hidden, virtualMs: 0, logs: [] } as const;
  if (missedModule) return bare;
  if (hidden && !revealHidden) return failure ? { ...bare, failure: { code: "hidden" } } : bare;
  return {
    ...bare,
    virtualMs: running.virtualMs,
    logs: running.lines.all(),
    ...(running.result === undefined ? {} : { result: running.result }),
    ...(failure ? { failure, seed: running.seed } : {}),
    ...(failure && running.schedule ? { schedule: running.faults?.report() } : {}),
  };
}
