/** Formats the output of `npm test`. */
import path from "node:path";
import { lacksHistory, type Counts, type Skip } from "./counts";

export interface Result {
  readonly name: string;
  readonly counts: Counts;
  readonly seconds: number;
  /** Where its output is. */
  readonly log: string;
  /** The full text of each failure. */
  readonly failures: readonly string[];
}

export interface Run {
  readonly seconds: number;
  /** Whether Ctrl+C or a time limit ended the run. */
  readonly wasStopped: boolean;
}

/** A part's line, and its failures. */
export function describeResult(result: Result): string {
  const { name, seconds, failures } = result;
  const { passed, failed, skips = [] } = result.counts;
  const mark = failed > 0 ? "✗" : passed === 0 && skips.length > 0 ? "-" : "✓";
  const column = (n: number, unit: string) => `${String(Math.round(n)).padStart(6)} ${unit}`;
  const columns = [
    column(passed, "passed"),
    column(failed, "failed"),
    column(skips.length, "skipped"),
    column(seconds, "s"),
  ];
  const line = `${mark} ${name.padEnd(14)}${columns.join("")}`;
  return [line, ...failures.map((failure) => `\n${failure}\n`)].join("\n");
}

/** The end of a run: its time, what did not run, the logs of failed parts, and the totals. */
export function summarize(
  results: readonly Result[],
  { seconds, wasStopped }: Run,
): { lines: string[]; failed: number } {
  const sum = (of: (result: Result) => number) => results.reduce((n, each) => n + of(each), 0);
  const lines = [`The run took ${(seconds / 60).toFixed(1)} min.`];
  if (wasStopped) lines.push("It was stopped, so the remaining tests did not run.");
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
  const failed = sum(({ counts }) => counts.failed) || Number(wasStopped);
  lines.push(`${sum(({ counts }) => counts.passed)} passed, ${failed} failed`);
  return { lines, failed };
}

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
