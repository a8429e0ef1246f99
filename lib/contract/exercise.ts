/**
 * A lesson's `<Exercise>`. All exercises are one lab to the grader (labs/world/exercise). Its two
 * files are the reader's code and the exercise's checks, and its one test reports through notes in
 * its trace.
 */
import type { LabManifest } from "./lab";
import type { Failure, Position, Report, SourceFiles, Stop } from "./report";

export const exerciseFile = "exercise.ts";
export const checksFile = "checks.ts";

/** The part of the exercises' lab that a grader needs. */
export type ExerciseLab = Pick<
  LabManifest,
  "id" | "version" | "files" | "starter" | "tests" | "api"
> & { readonly fuel: { readonly limit: number } };

export interface ExerciseCode {
  readonly starter: string;
  /** A script that uses the starter's exports. A line that ends in `// => value` is a check. */
  readonly checks: string;
}

/** The regular expressions of a `<Mistake>`. It fits a failed run if all that it has match. */
export interface MistakePattern {
  /** For the wrong value, or for the error that was thrown. */
  readonly got?: string | undefined;
  /** For the reader's code. */
  readonly code?: string | undefined;
}

export interface CheckResult {
  /** Its line in the checks, from 1. */
  readonly line: number;
  readonly passed: boolean;
  readonly actual: string;
}

/** A call of the reader's function, a request or a sleep. Times are in virtual milliseconds. */
export interface Span {
  readonly kind: "call" | "request" | "sleep";
  readonly label: string;
  readonly start: number;
  /** Absent if it never ended. */
  readonly end?: number;
  /** The name of the error that it ended with. */
  readonly error?: string;
}

/** The data of a note in the trace. */
export type ExerciseNote =
  | ({ readonly type: "check" } & CheckResult)
  | ({ readonly type: "start"; readonly span: number } & Pick<Span, "kind" | "label">)
  | ({ readonly type: "end"; readonly span: number } & Pick<Span, "error">);

export interface ExerciseResult {
  readonly passed: boolean;
  /** The checks that ran. The first wrong one ends a run. */
  readonly checks: readonly CheckResult[];
  readonly spans: readonly Span[];
  readonly stop: Stop | undefined;
  readonly failure: Failure | undefined;
  /** The place in the reader's code that the failure or the stop points at. */
  readonly at: Position | undefined;
}

const checkLine = /^(.*?);?\s*\/\/ => (.+)$/;

export const isCheck = (line: string): boolean => checkLine.test(line);

export function exportedNames(code: string): string[] {
  const declarations = code.matchAll(/^export (?:async )?(?:function|class|const) (\w+)/gm);
  return [...declarations].map(([, name = ""]) => name);
}

/** The files to grade, with `text` as the reader's code. The checks keep their line numbers. */
export function exerciseFiles({ starter, checks }: ExerciseCode, text: string): SourceFiles {
  const body = checks
    .split("\n")
    .map((line, index) => line.replace(checkLine, `$$check(${index + 1}, $1, $2);`))
    .join("\n");
  const parameters = `{ $check, clock, fakePods }, { ${exportedNames(starter).join(", ")} }`;
  return {
    [exerciseFile]: text,
    [checksFile]: `export async function run(${parameters}) { ${body}\n}`,
  };
}

/** @param report of a run with `verbose`, which keeps the trace of a test that passes too */
export function exerciseResult({ verdict, stop, tests: [test] }: Report): ExerciseResult {
  const checks: CheckResult[] = [];
  const spans = new Map<number, Span>();
  for (const { kind, time, detail } of test?.trace?.events ?? []) {
    const note = kind === "note" ? (detail as { data?: ExerciseNote } | null)?.data : undefined;
    if (note?.type === "check") checks.push(note);
    if (note?.type === "start")
      spans.set(note.span, { kind: note.kind, label: note.label, start: time });
    if (note?.type !== "end") continue;
    const span = spans.get(note.span);
    if (span)
      spans.set(note.span, { ...span, end: time, ...(note.error && { error: note.error }) });
  }
  const failure = test?.failure;
  const places = stop ? [stop.at] : [failure?.at, ...(failure?.frames ?? [])];
  return {
    passed: verdict === "passed",
    checks,
    spans: [...spans.values()],
    stop,
    failure,
    at: places.find((place) => place?.file === exerciseFile),
  };
}

/** The first of `mistakes` that fits a run of `text`. None fits a run that passed or was stopped. */
export function mistakeIn<M extends MistakePattern>(
  mistakes: readonly M[],
  { checks, failure, stop }: ExerciseResult,
  text: string,
): M | undefined {
  if (!failure || stop) return undefined;
  const outcome = checks.find(({ passed }) => !passed)?.actual ?? failure.thrown ?? "";
  return mistakes.find(
    ({ got = "", code = "" }) => RegExp(got).test(outcome) && RegExp(code).test(text),
  );
}
