/** Formats the output of `npm test`. */
import path from "node:path";
import { lacksHistory, type Counts, type Skip } from "./counts";

export interface Result {
  readonly name: string;
  readonly counts: Counts;
  readonly seconds: number;
  readonly cpuSeconds: number | undefined;
  /** Where its output is. */
  readonly log: string;
  /** The full text of each failure. */
  readonly failures: readonly string[];
}

export interface Run {
  readonly seconds: number;
  /** The names of the slices that were not asked for. */
  readonly left: readonly string[];
  /** Whether the time limit ended the run. */
  readonly wasStopped: boolean;
  /** Whether this is the run of `.ci/run`, which is the only one with a budget. */
  readonly hasBudget?: boolean;
}

const budgetMinutes = 30;

/** A part's line, and its failures. */
export function describeResult(result: Result): string {
  const { name, seconds, cpuSeconds, failures } = result;
  const { passed, failed, skips = [] } = result.counts;
  const mark = failed > 0 ? "✗" : passed === 0 && skips.length > 0 ? "-" : "✓";
  const column = (n: number, unit: string) => `${String(Math.round(n)).padStart(5)} ${unit}`;
  const columns = [
    ...[column(passed, "passed"), column(failed, "failed"), column(skips.length, "skipped")],
    column(seconds, "s"),
    ...(cpuSeconds === undefined ? [] : [column(cpuSeconds, "s CPU")]),
  ];
  const line = `${mark} ${name.padEnd(32)}${columns.join("")}`;
  return [line, ...failures.map((failure) => `\n${failure}\n`)].join("\n");
}

/** The end of a run: its time, what did not run, the logs of failed parts, and the totals. */
export function summarize(
  results: readonly Result[],
  { seconds, left, wasStopped, hasBudget }: Run,
): { lines: string[]; failed: number } {
  const sum = (of: (result: Result) => number) => results.reduce((n, each) => n + of(each), 0);
  const cpuSeconds = sum((result) => result.cpuSeconds ?? 0);
  const cpu = cpuSeconds > 0 ? `, and ${formatMinutes(cpuSeconds)} of processor time` : "";
  const lines = [`The run took ${formatMinutes(seconds)}${cpu}.`];
  if (hasBudget) {
    lines.push(
      `That is ${Math.round((100 * seconds) / 60 / budgetMinutes)}% of CI's budget of ${budgetMinutes} min, which must also cover the installation.`,
    );
  }
  if (wasStopped) lines.push("It reached its time limit, so the remaining parts did not run.");
  if (left.length > 0) lines.push(`Not run (npm test -- <name>): ${left.join(", ")}`);
  const skips = results.flatMap(({ counts }) => counts.skips ?? []);
  if (skips.length > 0) lines.push("Skipped:", ...formatSkipReasons(skips));
  const unchanged = sum(({ counts }) => counts.unchanged ?? 0);
  if (unchanged > 0) {
    lines.push(
      `${unchanged} checks did not run, because nothing has changed since they passed on this machine. Set the environment variable CI to true to run them.`,
    );
  }
  for (const { name, counts, log } of results)
    if (counts.failed > 0) lines.push(`✗ ${name} failed. Its log is ${log}`);
  // The limit may have passed between two parts.
  const failed = sum(({ counts }) => counts.failed) || Number(wasStopped);
  lines.push(`${sum(({ counts }) => counts.passed)} passed, ${failed} failed`);
  return { lines, failed };
}

const formatMinutes = (seconds: number): string => `${(seconds / 60).toFixed(1)} min`;

/** A test that needs a program ends its name with ": skipped, X is not installed here (how to get it)". */
function formatSkipReasons(skips: readonly Skip[]): string[] {
  const counts = new Map<string, number>();
  for (const { file, text } of skips) {
    const program = /(?:^|skipped, )([^:]* not installed here \([^)]*\))/.exec(text)?.[1];
    const missing = text.includes(lacksHistory) ? lacksHistory : program;
    const reason = missing ?? (file ? `in ${path.basename(file)}` : text);
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  return [...counts].map(([reason, count]) => `${String(count).padStart(6)}  ${reason}`);
}
