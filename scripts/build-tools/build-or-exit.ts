import { availableParallelism } from "node:os";
import { withHeartbeat } from "../launcher/heartbeat.mjs";
import { fail } from "../launcher/output.mjs";
import { explainNeededDrafts } from "./needed-drafts";
import { CommandFailed } from "./run-node";
import { outdatedSteps, runSteps, type OutdatedStep, type Step } from "./run-steps";

/** Runs the steps that are out of date, and prints their progress. Exits with 1 if one fails. */
export function buildOrExit(root: string, steps: readonly Step[]): Promise<void> {
  return runOrExit(root, outdatedSteps(root, steps));
}

/**
 * As {@link buildOrExit}, for steps that are known to be out of date.
 * @param options.failure the last line to print if a step fails
 */
export async function runOrExit(
  root: string,
  due: readonly OutdatedStep[],
  { heading = "Building", atOnce = availableParallelism(), failure = "" } = {},
): Promise<void> {
  if (due.length > 0)
    process.stderr.write(`  ${heading}: ${due.map(({ step }) => step.title).join(", ")} …\n`);
  let done = 0;
  try {
    const steps = runSteps(root, due, {
      atOnce,
      ended: ({ title }, ms) => {
        const seconds = (ms / 1000).toFixed(1);
        process.stderr.write(`  [${++done}/${due.length}] ${title} … ${seconds} s\n`);
      },
    });
    await withHeartbeat("building", steps);
  } catch (error) {
    const output = describeError(error);
    process.stderr.write(`${output}\n`);
    const lastLine = explainNeededDrafts(root, output) ?? failure;
    // Exiting ends the steps that are still under way, too.
    if (lastLine) fail(lastLine);
    process.exit(1);
  }
}

function describeError(error: unknown): string {
  if (error instanceof CommandFailed) return error.output;
  return String(error instanceof Error ? error.stack : error);
}
