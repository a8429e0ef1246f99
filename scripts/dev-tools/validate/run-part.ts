import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { constants, setPriority } from "node:os";
import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import { startChild } from "../../launcher/children.mjs";
import { root } from "../../launcher/root.mjs";
import { type Counts, lacksHistory } from "./counts";
import type { Part } from "./parts";
import type { Result } from "./summary";

export interface PartOptions {
  /** The file that receives the output as it comes. */
  readonly log: string;
  /** Everything is installed, so a skipped test counts as failed, unless it needs an old commit. */
  readonly failOnSkip: boolean;
}

export async function runPart(part: Part, { log, failOnSkip }: PartOptions): Promise<Result> {
  const started = performance.now();
  const { counts, failures } = part.skipped
    ? { counts: { passed: 0, failed: 0, skips: [{ file: "", text: part.skipped }] }, failures: [] }
    : await runCommand(part, log);

  const unexcused = (counts.skips ?? []).filter(({ text }) => !text.includes(lacksHistory));
  const unexpectedSkips = failOnSkip ? unexcused.length : 0;
  if (unexpectedSkips > 0) failures.push("FAIL_ON_SKIP is set, so skipped tests count as failed.");

  return {
    name: part.name,
    counts: { ...counts, failed: counts.failed + unexpectedSkips },
    seconds: (performance.now() - started) / 1000,
    log: path.relative(root, log),
    failures,
  };
}

async function runCommand(
  part: Part,
  log: string,
): Promise<{ counts: Counts; failures: string[] }> {
  const file = openSync(log, "w");
  const child = startChild(process.execPath, part.args, {
    cwd: root,
    env: { ...process.env, ...part.env },
    stdio: ["ignore", file, file],
  });
  closeSync(file);
  if (part.inBackground && child.pid)
    setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL);

  const [exitCode] = await once(child, "close");
  const output = stripVTControlCharacters(readFileSync(log, "utf8"));
  const counts = readCounts(part, output, exitCode === 0);
  if (counts.failed === 0) return { counts, failures: [] };

  const matches = part.failures && output.match(part.failures);
  return { counts, failures: [(matches?.join("") ?? output).trimEnd()] };
}

/** A command that fails counts as at least one failure, and so does one that reports nothing. */
function readCounts({ count }: Part, output: string, hasSucceeded: boolean): Counts {
  const failure = { passed: 0, failed: 1 };
  if (!count) return hasSucceeded ? { passed: 1, failed: 0 } : failure;
  try {
    const counts = count(output) ?? failure;
    return !hasSucceeded && counts.failed === 0 ? { ...counts, failed: 1 } : counts;
  } catch {
    // The runner ended without a report, and its output says why.
    return failure;
  }
}
