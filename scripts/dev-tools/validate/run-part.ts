import path from "node:path";
import { root } from "../../launcher/root.mjs";
import { lacksHistory, type Counts } from "./counts";
import type { Part } from "./parts";
import { stillRunning } from "./progress-reporter";
import { runCommand, type CommandResult } from "./run-command";
import type { Result } from "./summary";

export interface PartOptions {
  readonly name: string;
  readonly log: string;
  readonly env: NodeJS.ProcessEnv;
  readonly signal: AbortSignal;
  /** Everything is installed, so a skipped test counts as failed, unless it needs an old commit. */
  readonly failOnSkip: boolean;
}

export async function runPart(part: Part, options: PartOptions): Promise<Result> {
  const { name, log, signal, failOnSkip } = options;
  const { command, skipped, inBackground = false } = part;
  const env = { ...options.env, ...part.env };
  const outcome = skipped
    ? undefined
    : await runCommand(command, { cwd: root, env, log, inBackground, signal });
  const counts = outcome
    ? countsOf(part, outcome)
    : { passed: 0, failed: 0, skips: [{ file: "", text: skipped ?? "" }] };
  const unexcused = (counts.skips ?? []).filter(({ text }) => !text.includes(lacksHistory));
  const unexpectedSkips = failOnSkip ? unexcused.length : 0;
  return {
    name,
    counts: { ...counts, failed: counts.failed + unexpectedSkips },
    seconds: outcome?.seconds ?? 0,
    cpuSeconds: outcome?.cpuSeconds,
    log: path.relative(root, log),
    failures: [
      ...(outcome && counts.failed > 0 ? [describeFailure(part, outcome)] : []),
      ...(counts.missing ?? []).map((file) => `${file} did not run. See vitest.config.ts.`),
      ...(unexpectedSkips > 0 ? ["FAIL_ON_SKIP is set, so skipped tests count as failed."] : []),
    ],
  };
}

/** A command that fails counts as at least one failure, and so does one that reports nothing. */
function countsOf({ count }: Part, { exitCode, output, wasStopped }: CommandResult): Counts {
  const failure = { passed: 0, failed: 1 };
  if (wasStopped) return failure;
  if (!count) return exitCode === 0 ? { passed: 1, failed: 0 } : failure;
  try {
    const counts = count(output) ?? failure;
    return exitCode !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts;
  } catch {
    // The runner ended without a report, and its output says why.
    return failure;
  }
}

function describeFailure({ failures }: Part, { output, wasStopped }: CommandResult): string {
  if (!wasStopped) return (failures?.(output) ?? output).trimEnd();
  return ["The time limit stopped it at:", ...stillRunning(output)].join("\n  ");
}
