/**
 * A limit ends the whole sandbox, and with it the tests of all other stages. Any of those may be
 * the student's goal, so each one runs again in a sandbox of its own. So does a stage whose tests
 * could not run because a given file imports a later stage's broken file.
 */
import { group } from "d3-array";
import type { Report, SourceFiles, TestReport } from "../contract/report";
import { listTestStops } from "../contract/report-stops";

/** A run of one stage's remaining tests. */
export interface StageRun {
  readonly only: readonly string[];
  /**
   * The fraction of the lab's limit on computation that the run may use. A run with a share loads
   * only the modules that its tests use, because another one may loop while it loads.
   */
  readonly share: number;
  /** The texts that replace some of the student's files in this run. */
  readonly starters: SourceFiles;
}

interface Options {
  /** Whether `run` has the hidden tests. */
  readonly hidden: boolean;
  /** Returns the starters of the files that the student has changed for stages after this one. */
  readonly findLaterStarters?: (stage: string) => SourceFiles;
}

/** Together, the runs of single stages may use this many times the lab's limit. */
const limitsForStages = 3;

/** Together, they add traces and console output of at most this many characters to the report. */
const maxOutputCharacters = 2_000_000;

/**
 * Runs the tests that a stop kept from running, and adds their results to the report. Its verdict
 * and its `stop` stay, unless one of these runs was tampered with or failed through our fault.
 *
 * @param report the report of a run of all tests
 */
export async function withRemainingStages(
  report: Report,
  run: (stage: StageRun) => Promise<Report>,
  options: Options,
): Promise<Report> {
  const stages = group(report.tests, (test) => test.group);
  if (!report.stop || isVoid(report) || stages.size === 1) return report;
  const hasBrokenFile = report.stop.test === undefined;
  const share = Math.min(1, limitsForStages / stages.size);
  const stopped = listTestStops(report).map(({ test }) => test);

  let merged = report;
  for (const [stage, tests] of stages) {
    if (tests.some(({ id }) => stopped.includes(id))) continue;
    const left = tests.filter(
      (test) => test.status === "not-run" && (options.hidden || !test.hidden),
    );
    if (left.length === 0) continue;
    const starters = (hasBrokenFile && options.findLaterStarters?.(stage)) || {};
    // Without a limit, the same files would give the same results.
    if (!report.stops && Object.keys(starters).length === 0) continue;

    const only = left.map(({ id }) => id);
    const next = await run({ only, share, starters });
    if (next.stop && isVoid(next)) return { ...merged, verdict: next.verdict, stop: next.stop };
    const results = next.tests.filter(({ id }) => only.includes(id));
    const fitted = fitOutput(results, maxOutputCharacters / stages.size);
    merged = addRun(merged, { ...next, tests: fitted });
  }
  return merged;
}

function isVoid({ verdict, stop }: Report): boolean {
  return verdict === "error" || stop?.code === "tampered";
}

function addRun(report: Report, next: Report): Report {
  return {
    ...report,
    tests: report.tests.map((test) => next.tests.find(({ id }) => id === test.id) ?? test),
    stops: [...(report.stops ?? []), ...listTestStops(next)],
    virtualMs: report.virtualMs + next.virtualMs,
    realMs: report.realMs + next.realMs,
    fuel: report.fuel + next.fuel,
  };
}

/** Leaves out the traces if the results are too large, and then the console output too. */
function fitOutput(tests: readonly TestReport[], characters: number): readonly TestReport[] {
  if (JSON.stringify(tests).length <= characters) return tests;
  const untraced = tests.map(
    ({ trace: _trace, traceFocus: _focus, story: _story, ...test }) => test,
  );
  if (JSON.stringify(untraced).length <= characters) return untraced;
  return untraced.map((test) => ({ ...test, logs: [] }));
}
