import { availableParallelism } from "node:os";
import { CommandFailed } from "./run-node";
import { outdatedSteps, runSteps, type Step } from "./run-steps";

/** Runs the steps that are out of date, and prints their progress. Exits with 1 if one fails. */
export async function buildOrExit(root: string, steps: readonly Step[]): Promise<void> {
  const due = outdatedSteps(root, steps);
  if (due.length > 0)
    process.stderr.write(`  Building: ${due.map(({ step }) => step.title).join(", ")} …\n`);
  let done = 0;
  try {
    await runSteps(root, due, {
      atOnce: availableParallelism(),
      ended: ({ title }, ms) => {
        const seconds = (ms / 1000).toFixed(1);
        process.stderr.write(`  [${++done}/${due.length}] ${title} … ${seconds} s\n`);
      },
    });
  } catch (error) {
    process.stderr.write(
      `${error instanceof CommandFailed ? error.output : error instanceof Error ? error.stack : String(error)}\n`,
    );
    // Ends the steps that are still under way, too.
    process.exit(1);
  }
}
