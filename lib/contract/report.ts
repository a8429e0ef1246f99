import type { Trace } from "@/lib/sim/trace";
import type { ReportedSchedule } from "./fault-list";
import type { FoundLanguageHint, LanguageHint } from "./language-hint";
import type { MissingAwait } from "./missing-await";
import type { Score } from "./score";
import type { NamedEvent } from "./story";
import type { Text } from "./text";
import type { StageReference } from "./split-stages";

/**
 * `passed` and `failed` judge the student's work. `error` is our fault or the machine's, and says
 * nothing about that work.
 */
export type Verdict = "passed" | "failed" | "error";

/**
 * Why a run ended before its tests did. The code that displays it chooses a translated message by
 * `code`.
 */
export interface Stop {
  readonly code:
    | "compile-error" // the sources are not TypeScript that can be erased to JavaScript
    | "load-error" // a module threw, or could not be found, while it was loaded
    | "too-slow" // fuel ran out: an endless loop, or far more work than the reference needs
    | "timeout" // only in a browser: the run used too much processor time without reaching the limit on loops
    | "out-of-memory"
    | "too-much-output"
    | "tampered" // the harness did not finish normally, or its events were invalid
    | "cancelled"
    | "busy" // the computer gave the run next to no processor time: says nothing about the code
    | "outdated" // a mission's recording is from another version of the cluster, and went differently on this one
    | "withdrawn" // the lab or mission left the course while the submission waited
    | "infrastructure"; // our fault
  /**
   * The engine's or the compiler's message, clipped. It never holds anything that a hidden test
   * computed.
   */
  readonly message?: string;
  /**
   * The message in both languages, if we wrote it and not an engine or a parser. Show it instead of
   * `message`.
   */
  readonly explanation?: Text;
  readonly at?: Position;
  /** The test that was running, if any. */
  readonly test?: string;
  /** Python or Go in the code that may be the reason. */
  readonly habits?: readonly LanguageHint[];
}

/** A place in the student's own sources; line and column count from 1. */
export interface Position {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

export interface Failure {
  readonly code: "assertion" | "threw" | "stuck" | "violation" | "limit" | "hidden";
  /** The lab author's message, in both languages. It is absent if `code` is explanation enough. */
  readonly message?: Text;
  /** What was thrown, clipped. */
  readonly thrown?: string;
  /** Printed forms of the two values, several lines each, made to be compared line by line. */
  readonly expected?: string;
  readonly actual?: string;
  readonly at?: Position;
  /** Frames of the student's own files only, innermost first. */
  readonly frames?: readonly Position[];
  /** The engine's whole stack trace. Only a run that asks for it has one, because engines differ. */
  readonly stack?: string;
  /** The missing or misnamed member that the message is about. */
  readonly member?: string;
  /** The lines whose promises nothing waited for in this test. They may be the reason. */
  readonly missingAwaits?: readonly MissingAwait[];
  /** Python or Go in the code that may be the reason. */
  readonly habits?: readonly LanguageHint[];
}

export interface LogLine {
  readonly level: "log" | "info" | "warn" | "error";
  readonly text: string;
  readonly virtualMs: number;
}

/** A line of the student's code, and the ids of the trace events that it caused. */
export interface EventLine {
  readonly at: Position;
  readonly events: readonly number[];
}

export interface TestReport {
  readonly id: string;
  readonly group: string;
  readonly status: "passed" | "failed" | "not-run";
  readonly hidden: boolean;
  readonly failure?: Failure;
  readonly virtualMs: number;
  /** Wall time. Left out of every comparison between runs. */
  readonly realMs: number;
  readonly logs: readonly LogLine[];
  /** The seed of the run that failed, where a test makes many. */
  readonly seed?: number;
  /** The simplest schedule found under which the test fails, where it looks for one. Its seed is `seed`; the trace is of its run. */
  readonly schedule?: ReportedSchedule;
  readonly trace?: Trace;
  /** Index into `trace.events` of the event that broke the rule. */
  readonly traceFocus?: number;
  /** The events that the failed check is about, if it names any. Some may be older than `trace`. */
  readonly story?: readonly NamedEvent[];
  /** Only a run that asks for them has these, because they cost a stack trace for each event. */
  readonly traceLines?: readonly EventLine[];
  /** Only the test of an open problem has one, and only if it passed. */
  readonly score?: Score;
  /** The data that a visible test passed to `setResult`, whether or not it then failed. */
  readonly result?: unknown;
}

/** The separate run of a lab's open problem. */
export interface OpenProblemReport extends Pick<Report, "seed" | "stop" | "fuel"> {
  readonly test?: TestReport;
}

/**
 * The result of grading. The browser's and the server's reports of the same files and seed differ
 * only in times and hidden tests.
 */
export interface Report {
  readonly version: 1;
  readonly lab: string;
  /** Digest of the lab's bundle: harness, kernel, tests. */
  readonly labVersion: string;
  readonly seed: number;
  readonly verdict: Verdict;
  /** Why the run of all tests ended early. Other stages may have passed in runs of their own. */
  readonly stop?: Stop;
  /** Each limit that the code reached, also beside a compile error. ./report-stops.ts reads them. */
  readonly stops?: readonly Stop[];
  readonly tests: readonly TestReport[];
  /** Digest of everything that the visible tests did, equal in every engine. */
  readonly traceHash: string;
  readonly virtualMs: number;
  readonly realMs: number;
  /**
   * The fuel (counted work) that the run used. It is 0 in a browser, whose engine cannot count it.
   */
  readonly fuel: number;
  readonly engine: string;
  /** The lab's stages that were split from another, in a grade of the server. Scores need them. */
  readonly splitStages?: readonly StageReference[] | undefined;
  /** Set if the student has attempted the lab's open problem. The verdict does not depend on it. */
  readonly openProblem?: OpenProblemReport;
}

/** The compiler's findings, before the files run. */
export interface CompilerFindings {
  /** The compile errors, at most one for each file. */
  readonly problems: readonly Stop[];
  readonly habits: readonly FoundLanguageHint[];
}

/** A student's files: path within the lab (such as "queue.ts") to source text. */
export type SourceFiles = Readonly<Record<string, string>>;

export function sameFiles(a: SourceFiles | undefined, b: SourceFiles | undefined): boolean {
  if (!a || !b) return a === b;
  const paths = Object.keys(a);
  return paths.length === Object.keys(b).length && paths.every((path) => a[path] === b[path]);
}
