import type { Stop, TestReport } from "../../contract/report";
import type { RunObserver } from "./observed-run";
import type { AsyncBounds } from "./stack";

/** The events that the harness sends to its host, in order. Nothing else leaves the realm. */
export type GuestEvent =
  | { readonly type: "started"; readonly test: string }
  | { readonly type: "finished"; readonly report: Omit<TestReport, "realMs"> }
  /** The run ended early, for example because a module could not be evaluated. */
  | { readonly type: "stopped"; readonly stop: Stop }
  | { readonly type: "done"; readonly traceHash: string; readonly virtualMs: number };

/**
 * The result of a test of the stage that {@link StartOptions.first} names. It is for display only:
 * the test is reported again in its usual place. The event comes in a pump of its own.
 */
export interface EarlyEvent {
  readonly type: "early";
  readonly report: Omit<TestReport, "realMs">;
}

/**
 * The value of a lab's bundle, through which the host controls the realm. Student code must never
 * be able to reach it.
 *
 * Call `define` for every compiled module and `start` once. Then repeat until a `done` event: let
 * the microtask queue drain, call `pump`, and handle the events that it returns.
 */
export interface GuestApi {
  /**
   * @param factory the value of the module's code, or null if the file does not compile
   * @param imports JSON of the module's import table
   * @param origin JSON of {@link Origin}, if the code was loaded from a URL
   */
  define(id: string, factory: unknown, imports: string, origin?: string): void;
  /** @param options JSON of {@link StartOptions} */
  start(options: string, observer?: RunObserver): void;
  /**
   * Call this whenever the microtask queue is empty. Returns JSON of GuestEvent[], or "" for none.
   * "[]" asks the host to report unhandled rejections before the next pump.
   */
  pump(): string;
  /**
   * Reports an unhandled rejection. Call this after `pump` has asked for them, before the next
   * pump.
   */
  rejected(reason: unknown): void;
  /** JSON of the {@link GuestDescription}, for the build. */
  describe(): string;
  /**
   * Forgets the modules and the run, so that another program can run. Use it only for trusted code:
   * student code needs a fresh realm.
   */
  reset(): void;
  /** Makes the hidden tests visible ones, and returns this object. Call it before `define`. */
  showHiddenTests(): GuestApi;
}

/** Whether a pump's result ends with the `done` event. */
export function endsRun(json: string): boolean {
  return json.endsWith("}]") && /\{"type":"done"[^{}]*\}\]$/.test(json);
}

/** Whether a pump's result is an {@link EarlyEvent}. */
export function isEarlyEvent(json: string): boolean {
  return json.startsWith('[{"type":"early"');
}

/** The information needed to read stack traces in WebKit, which ignores `sourceURL`. */
export interface Origin {
  readonly address: string;
  readonly asyncBounds: AsyncBounds;
}

export interface StartOptions {
  readonly seed: number;
  /** Ids of the tests to run; all if absent. The open problem runs only if it is named, and then alone. */
  readonly only?: readonly string[];
  /**
   * Run the tests in the order of `only`, stop at the first failure, and report no trace. Such a
   * run is not a grade.
   */
  readonly failFast?: boolean;
  /**
   * The id of a stage whose visible tests run before all others, each for an {@link EarlyEvent}.
   * The other events are the same as without it.
   */
  readonly first?: string;
  /** Do not evaluate all modules before the tests. Each test still evaluates those that it uses. */
  readonly loadsLazily?: boolean;
  /** Report each failure's whole stack trace, and the trace of a test that passes too. */
  readonly verbose?: boolean;
  /** Report why a hidden test failed. Only a lab's author may see that. */
  readonly revealHidden?: boolean;
  /** Report with each trace which lines of these files caused its events. Grading never asks for it. */
  readonly linesOf?: readonly string[];
  /** By file, the lines that `linesOf` leaves out, so that an event gets the line that called them. */
  readonly givenLines?: Readonly<Record<string, readonly number[]>>;
}

export interface GuestDescription {
  /** The values that student code can import from `@reconcile/api`. */
  readonly api: readonly string[];
  readonly groups: readonly {
    readonly id: string;
    readonly title: { readonly en: string; readonly zh: string };
  }[];
  /** The place of each test's function that can be copied, by the test's id. */
  readonly sites: Readonly<Record<string, string | undefined>>;
  readonly openProblem?: GuestDescription["groups"][number];
  readonly tests: readonly {
    readonly id: string;
    readonly group: string;
    readonly title: { readonly en: string; readonly zh: string };
    readonly hidden: boolean;
  }[];
}
