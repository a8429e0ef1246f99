/**
 * An inspection runs tests again in the browser, with probes in the student's code. It is never
 * stored or graded. See lib/grader/probes.
 */
import type { LogLine, Position, Report, SourceFiles } from "./report";
import type { Value } from "./value";

/** A piece of the student's code whose visits are counted, and which can be watched. */
export interface Site extends Position {
  readonly id: string;
  /** A `loop` is the start of a loop, an `iteration` that of its body, and a `condition` its test. */
  readonly kind: "statement" | "expression" | "function" | "loop" | "iteration" | "condition";
  /** Only a function has a name, unless it is anonymous. */
  readonly name?: string | undefined;
  /** The end of the code that cannot run without this site. */
  readonly end: Omit<Position, "file">;
  /** Its last line, not counting a body that has sites of its own. */
  readonly lastLine: number;
}

/** The site whose values are recorded. */
export interface Watch {
  readonly site: string;
  /** Selects the visits of one process, or with "" those of the test itself. Default: all. */
  readonly process?: string | undefined;
  /** The number of selected visits, from an earlier run. The last ones are recorded only with it. */
  readonly total?: number | undefined;
  /** The ranks at which further batches of visits start, besides the first and the last batch. */
  readonly starts?: readonly number[];
  /** For a function: record these paths instead of its variables, and each step of a call. */
  readonly inputs?: readonly string[];
}

/** When something happened. A test has a time only with a simulation or a manual clock. */
export interface Moment {
  /** The id of the test, or "" before the first test. */
  readonly test: string;
  /** Tells the simulations of a test apart. Each has its own clock. */
  readonly simulation?: number;
  readonly virtualMs?: number | undefined;
  /** The process whose event was being handled. It is absent if the test itself made the call. */
  readonly process?: string | undefined;
}

export interface Variable {
  /** A name or a path, such as `this.#items` or `pod.spec.nodeName`. */
  readonly name: string;
  /** Whether the site uses it. The other variables are only in scope. */
  readonly isUsed: boolean;
  /** It is absent if the variable was not initialized yet. */
  readonly before?: Value | undefined;
  /** It is absent unless the value had changed by the end of the visit. */
  readonly after?: Value | undefined;
}

export interface Step {
  readonly kind: "decides" | "receives" | "returns" | "throws" | "catches" | "fails";
  readonly line: number;
  readonly value: Value;
}

/** One time that the watched site ran. */
export interface Visit extends Moment {
  readonly type: "visit";
  /** Counts the site's visits in the test, from 1. */
  readonly number: number;
  /** Counts the visits that the watch selects, from 1. */
  readonly rank: number;
  readonly variables: readonly Variable[];
  /** The last step is the site's result, if it has one. */
  readonly steps: readonly Step[];
  /** It is false if the code threw, or was still running or waiting when the test ended. */
  readonly isFinished: boolean;
}

/** One call of the console. */
export interface Printed extends Moment, Pick<LogLine, "level"> {
  readonly type: "printed";
  readonly values: readonly Value[];
  /** The number of open groups. */
  readonly depth: number;
  readonly at?: Position | undefined;
}

export type Observation = Visit | Printed;

/** The totals of the last test that ran. */
export interface Totals {
  /** The number of visits of each site, in the order of the sites. */
  readonly visits: readonly number[];
  readonly printed: number;
  /** The index of the site that ran last, or -1. */
  readonly lastSite: number;
  /**
   * The number of the watched site's visits in each process. The test itself has the name "". It is
   * empty for a site with millions of visits, or an unknown number, unless a process was selected.
   */
  readonly processes: readonly (readonly [name: string, visits: number])[];
}

export interface Inspection {
  readonly sites: readonly Site[];
  readonly observations: readonly Observation[];
  /** They are unknown while the run goes on, and if its sandbox had to be killed. */
  readonly totals?: Totals | undefined;
  /** It is absent while the run goes on. */
  readonly report?: Report;
}

export interface InspectOptions {
  readonly seed: number;
  readonly only: readonly string[];
  readonly watch?: Watch | undefined;
  readonly signal: AbortSignal;
  /** Set this for a run that may hang or crash. Its observations are then sent at once. */
  readonly onProgress?: ((inspection: Inspection) => void) | undefined;
}

/** Rejects if the sandbox fails, or the signal aborts. */
export type Inspect = (files: SourceFiles, options: InspectOptions) => Promise<Inspection>;

/** The size of a batch of recorded visits. A site may have millions, so a run keeps a few batches. */
export const keptVisits = 25;
