/**
 * The build: those of its steps whose sources have changed since they were last done. Without the folder build/ all are done anew.
 *
 *   tsx scripts/build.ts            everything
 *   tsx scripts/build.ts --assets   all but Next's own build: what tests, tools and `next dev` need
 *   tsx scripts/build.ts labs       single steps (scripts/build-tools/steps.ts), and what they need
 */
import { availableParallelism } from "node:os";
import { steps, stepsFor } from "./build-tools/steps";
import { CommandFailed } from "./build-tools/run-node";
import { outdatedSteps, runSteps } from "./build-tools/run-steps";
import { root } from "./root.mjs";

const named = process.argv.slice(2).filter((argument) => !argument.startsWith("--"));
const assets = ["database", "labs", "types", "sandbox", "lessons", "cluster", "editor"];
const wanted =
  named.length > 0 ? stepsFor(named) : process.argv.includes("--assets") ? stepsFor(assets) : steps;

const due = outdatedSteps(root, wanted);
if (due.length > 0)
  process.stderr.write(`  Building: ${due.map(({ step }) => step.title).join(", ")} …\n`);
let done = 0;
try {
  await runSteps(root, due, {
    atOnce: availableParallelism(),
    ended: ({ title }, ms) => {
      process.stderr.write(`  [${++done}/${due.length}] ${title} … ${(ms / 1000).toFixed(1)} s\n`);
    },
  });
} catch (error) {
  process.stderr.write(
    `${error instanceof CommandFailed ? error.output : error instanceof Error ? error.stack : String(error)}\n`,
  );
  // Ends the steps that are still under way, too.
  process.exit(1);
}
