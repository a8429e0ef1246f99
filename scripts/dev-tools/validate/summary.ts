import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import type { Counts, Skip } from "./counts";

export interface Result {
  readonly name: string;
  readonly counts: Counts;
  readonly seconds: number;
  readonly cpuSeconds?: number | undefined;
  /** Where its output is. */
  readonly log: string;
  /** Its data is not in this repository, so a skip is expected everywhere. */
  readonly optional?: true | undefined;
}

export interface Run {
  /** The title names the tier. */
  readonly title: string;
  readonly seconds: number;
  /** These lines say what was left for a higher tier. */
  readonly scope: readonly string[];
  /** Everything is installed, so a skipped test counts as failed. */
  readonly failOnSkip: boolean;
}

export interface Summary {
  readonly lines: string[];
  readonly failed: number;
  /** Whether nothing failed, and only optional parts skipped anything. */
  readonly isComplete: boolean;
}

/** The end of `npm test`: a row for each part, the first failures, what did not run, and the totals. */
export function summarize(
  results: readonly Result[],
  { title, seconds, scope, failOnSkip }: Run,
): Summary {
  const sum = (of: (result: Result) => number) => results.reduce((n, each) => n + of(each), 0);
  const unexpected = ({ counts, optional }: Result) =>
    failOnSkip && !optional ? (counts.skips?.length ?? 0) : 0;
  const failures = (result: Result) => result.counts.failed + unexpected(result);
  const cpuSeconds = sum((result) => result.cpuSeconds ?? 0);
  const lines = [
    `${title} took ${minutes(seconds)}${cpuSeconds > 0 ? `, and ${minutes(cpuSeconds)} of processor time` : ""}.`,
    ...results.map((result) => row(result, failures(result) > 0)),
    ...(scope.length > 0 ? ["", ...scope] : []),
  ];
  const named = results.flatMap(({ counts }) => counts.failures?.slice(0, 5) ?? []);
  if (named.length > 0) lines.push("", "Failed:", ...named.flatMap(firstLines));
  const skips = results.flatMap(({ counts }) => counts.skips ?? []);
  if (skips.length > 0) lines.push("", "Skipped:", ...reasons(skips));
  if (sum(unexpected) > 0)
    lines.push(`FAIL_ON_SKIP is set, so ${sum(unexpected)} skipped tests count as failed.`);
  const unchanged = sum(({ counts }) => counts.unchanged ?? 0);
  if (unchanged > 0)
    lines.push(
      `${unchanged} checks did not run, because nothing has changed since they passed on this machine. Set the environment variable CI to true to run them.`,
    );
  const failed = sum(failures);
  return {
    lines: [...lines, `${sum(({ counts }) => counts.passed)} passed, ${failed} failed`],
    failed,
    isComplete:
      failed === 0 && results.every(({ counts, optional }) => optional || !counts.skips?.length),
  };
}

const minutes = (seconds: number): string => `${(seconds / 60).toFixed(1)} min`;

function firstLines(failure: string): string[] {
  const lines = stripVTControlCharacters(failure).split("\n").slice(0, 8);
  return lines.map((line, i) => `${i === 0 ? "  " : "    "}${line.slice(0, 200)}`);
}

function row(
  { name, counts: { passed, failed, skips = [] }, seconds, cpuSeconds, log }: Result,
  bad: boolean,
): string {
  const mark = bad ? "✗" : passed === 0 && skips.length > 0 ? "-" : "✓";
  const pad = (n: number) => String(n).padStart(5);
  const numbers = `${pad(passed)} passed ${pad(failed)} failed ${pad(skips.length)} skipped ${pad(Math.round(seconds))} s`;
  const cpu = cpuSeconds === undefined ? "" : ` ${pad(Math.round(cpuSeconds))} s CPU`;
  return `${mark} ${name.padEnd(16)}${numbers}${cpu}${failed > 0 ? `  see ${log}` : ""}`;
}

/** A test that needs a program ends its name with ": skipped, X is not installed here (how to get it)". */
function reasons(skips: readonly Skip[]): string[] {
  const counts = new Map<string, number>();
  for (const { file, text } of skips) {
    const missing = /(?:^|skipped, )([^:]* not installed here \([^)]*\))/.exec(text)?.[1];
    const reason = missing ?? (file ? `in ${path.basename(file)}` : text);
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  return [...counts].map(([reason, count]) => `${String(count).padStart(6)}  ${reason}`);
}
