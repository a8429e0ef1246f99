import type { FaultPlan, LinkOptions, Schedule, Simulation, SimulationOptions } from "@/lib/sim";
import type { Score } from "../../contract/score";
import type { WrittenText } from "../../contract/text";

/** A test, or one of its runs, fails if it returns `false`. */
export type TestResult = boolean | void | Promise<boolean | void>;

/**
 * Assertions. A failing one throws. The report shows both values, and the position in the student's
 * file if one is on the stack.
 */
export interface Expectation<T> {
  /** Deep, strict equality by structure: own enumerable keys, Map, Set, array order. */
  toEqual(expected: T): void;
  /** Object.is. */
  toBe(expected: T): void;
  /** Anything but false, 0, "", null, undefined and NaN. */
  toBeTruthy(): void;
  /** One of false, 0, "", null, undefined and NaN. */
  toBeFalsy(): void;
  /** A number of at most `limit`. */
  toBeLessThanOrEqual(limit: number): void;
  /** A number of at least `limit`. */
  toBeGreaterThanOrEqual(limit: number): void;
  /**
   * An array with a structurally equal item, a Set with this item, or a string with this substring.
   */
  toContain(item: unknown): void;
  /** A function that throws: anything, an error whose message matches, or one of this class. */
  toThrow(expected?: string | RegExp | (abstract new (...args: never[]) => unknown)): void;
  /** The opposite assertions. */
  readonly not: Omit<Expectation<T>, "not">;
}

/**
 * Asks whether the test may cause a fault that is not in its schedule. The answer is yes, unless
 * shrinking leaves that fault out. The report describes the kernel's faults by itself. Any other
 * needs a `description`, such as "etcd compacts its history".
 */
export type MayAddFault = (description?: WrittenText) => boolean;

/** Which fault schedules {@link TestContext.schedules} runs. Times are in ms of virtual time. */
export interface SchedulePlan {
  /** The number of schedules to run, unless one fails. */
  readonly count: number;
  /**
   * The number of schedules to leave out before those (default: 0). Every test gets the same seeds,
   * so a hidden test can use this to continue where a visible one stopped.
   */
  readonly skip?: number;
  /** The names of the processes that `run` spawns. Faults affect these processes. */
  readonly processes: readonly string[];
  /** When each run ends. */
  readonly until: number;
  /** The faults of each schedule; none if absent. */
  readonly faults?: Omit<FaultPlan, "seed" | "processes">;
  /** How links behave without faults. By default a message takes 1 ms. */
  readonly network?: LinkOptions;
  /** The smallest number of processes that `run` works with. If absent, shrinking removes none. */
  readonly fewestProcesses?: number;
  /** The limit on runs for shrinking (default: 200). The total number of events is limited too. */
  readonly maxRuns?: number;
}

/** Which failures {@link TestContext.failEachCall} injects. */
export interface FailurePlan {
  /**
   * Among calls with the same name, only this many fail (default: 3). This limits the cost of code
   * that makes many calls.
   */
  readonly perName?: number;
  /**
   * Calls whose name matches fail in a second way too: the call takes effect, but its response is
   * lost. Use it for writes.
   */
  readonly lostResponses?: RegExp;
}

/**
 * The calls that the student's code makes to the outside in one run of a scenario. At most one of
 * them fails.
 */
export interface Calls {
  /**
   * A copy of `service` whose async methods can fail with `error()`. Their calls are named
   * `<name>.<method>`.
   */
  wrap<T extends object>(name: string, service: T, error?: () => unknown): T;
  /**
   * Counts a call that `wrap` cannot handle, such as a synchronous one or an HTTP request, and
   * returns the failure, if any, that the test must inject for it.
   */
  next(name: string): "refused" | "lost-response" | undefined;
  /** The name of the call that has failed in this run, or `undefined` if none has yet. */
  readonly failed: string | undefined;
}

/**
 * The argument of a test. `M` maps each of the student's modules (its path without ".ts") to its
 * exports.
 */
export interface TestContext<M> {
  /** The student's modules, evaluated again for this test. */
  readonly student: M;
  /**
   * Evaluates the student's modules again, for a process that starts or restarts. Module variables are a
   * process's memory: no other process shares them, and a crash loses them. Use it in the factories
   * of processes that crash, or that may communicate only through messages.
   */
  afresh(): M;
  /** This run's seed, which is the default for {@link sim}. */
  readonly seed: number;
  /**
   * Creates a simulation. If the test fails, it runs again, and the report gets the trace of its
   * last simulation.
   */
  sim(options?: Partial<SimulationOptions>): Simulation;
  /** `what` describes the compared value. It becomes the failure's heading. */
  expect<T>(actual: T, what?: WrittenText): Expectation<T>;
  /** Adds JSON data to a visible test's report, even if the test then fails. It has no effect on the verdict. */
  setResult(data: unknown): void;
  /** Fails the test with a message. `cause` is an exception to show with it. */
  fail(
    message: WrittenText,
    values?: { expected?: unknown; actual?: unknown; cause?: unknown },
  ): never;
  /**
   * Runs `body` without failing the test. If it throws, fails an assertion or gets stuck, the
   * result holds the exception. Pass that to {@link fail} as `cause` to report its details.
   */
  attempt(body: () => void | Promise<void>): Promise<{ readonly value: unknown } | undefined>;
  /**
   * Drops the log and the exceptions of the test so far. A test that has searched for a failing
   * input calls this before it repeats that input, so that the report describes only one run.
   */
  forgetOutput(): Promise<void>;
  /**
   * Runs `body` with `count` seeds derived from this run's seed. The first failure ends the test,
   * and the report names its seed.
   */
  seeds(count: number, body: (seed: number) => TestResult): Promise<void>;
  /**
   * Calls `run` with `count` fault schedules derived from this run's seed. The first schedule that
   * fails is shrunk (to the fewest faults and processes) and run again with a trace. The
   * report includes its seed, and every fault of that run.
   *
   * `run` spawns `schedule.processes` in the given simulation, injects `schedule.faults`, runs
   * until `schedule.until` and asserts. It must depend only on its schedule. {@link student} is
   * evaluated again for each run.
   */
  schedules(
    plan: SchedulePlan,
    run: (schedule: Schedule, sim: Simulation, mayAddFault: MayAddFault) => TestResult,
  ): Promise<void>;
  /**
   * Runs `scenario` once without failures, and then once for each call that it registered with
   * `calls`, with that call failing. A failure message starts with the call that failed.
   * {@link student} is evaluated again for each run.
   */
  failEachCall(scenario: (calls: Calls) => TestResult, plan?: FailurePlan): Promise<void>;
}

export interface SuiteBuilder<M> {
  group(id: string, title: WrittenText, define: () => void): void;
  /** Declares a test of one behavior. Ids are unique in a lab and never change. */
  test(id: string, title: WrittenText, body: (t: TestContext<M>) => TestResult): void;
  /**
   * Declares the lab's open problem: an optional last stage with one test, which returns a score. A
   * lab has at most one, in tests.ts.
   */
  openProblem(
    id: string,
    title: WrittenText,
    body: (t: TestContext<M>) => Score | Promise<Score>,
  ): void;
}

export interface Suite<M> {
  readonly define: (builder: SuiteBuilder<M>) => void;
}

/** The default export of a lab's tests.ts and hidden.ts. */
export function suite<M>(define: (builder: SuiteBuilder<M>) => void): Suite<M> {
  return { define };
}
