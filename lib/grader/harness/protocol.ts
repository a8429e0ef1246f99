import type { Stop, TestReport } from "../../contract/report";
import type { AsyncBounds } from "./stack";

/** What the harness tells its host, in order. The only way out of the realm. */
export type GuestEvent =
  | { readonly type: "started"; readonly test: string }
  | { readonly type: "finished"; readonly report: Omit<TestReport, "realMs"> }
  /** The run is over before its tests were: a module cannot be evaluated. */
  | { readonly type: "stopped"; readonly stop: Stop }
  | { readonly type: "done"; readonly traceHash: string; readonly virtualMs: number };

/**
 * What a lab's bundle evaluates to: all that a host can do to the realm. Never put it where student code could find it.
 *
 * Protocol: `define` every compiled module, `start` once, then pump: let the microtask queue run empty, call `pump`, take the
 * events it returns (JSON, or "" for none), until a `done` event.
 */
export interface GuestApi {
  /**
   * @param factory what the module's code evaluates to; null for a file that does not compile. @param imports JSON of the module's import table.
   * @param origin JSON of {@link Origin}, if the code was loaded from somewhere
   */
  define(id: string, factory: unknown, imports: string, origin?: string): void;
  /** @param options JSON of {@link StartOptions}. */
  start(options: string): void;
  /**
   * To be called whenever no promise can settle any more. Returns JSON of GuestEvent[], or "". "[]" asks the host to tell of rejected
   * promises before it pumps on: a test is about to end.
   */
  pump(): string;
  /** Tells of a rejected promise that nobody has handled so far. To be called when `pump` has asked, before the next. */
  rejected(reason: unknown): void;
  /** JSON of what the suites declare, for the build: {@link GuestDescription}. */
  describe(): string;
  /** Forgets the modules and the run, so that another program can follow. For trusted code only: a student's gets a fresh realm. */
  reset(): void;
}

/** Whether what a pump returned ends with the `done` event. */
export function endsRun(json: string): boolean {
  return json.endsWith("}]") && /\{"type":"done"[^{}]*\}\]$/.test(json);
}

/** What has to be known of a module's code to read the stack traces of an engine that does not heed its `sourceURL`: WebKit's. */
export interface Origin {
  readonly address: string;
  readonly asyncBounds: AsyncBounds;
}

export interface StartOptions {
  readonly seed: number;
  /** Ids of the tests to run; all if absent. */
  readonly only?: readonly string[];
  /** Run the tests in the order of `only`, stop at the first failure, and report no trace. Such a run is not a grade. */
  readonly failFast?: boolean;
}

export interface GuestDescription {
  /** The values that student code can import from `@reconcile/api`. */
  readonly api: readonly string[];
  readonly groups: readonly {
    readonly id: string;
    readonly title: { readonly en: string; readonly zh: string };
  }[];
  readonly tests: readonly {
    readonly id: string;
    readonly group: string;
    readonly title: { readonly en: string; readonly zh: string };
    readonly hidden: boolean;
  }[];
}
