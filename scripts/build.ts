/**
 * The build: those of its steps whose sources have changed since they were last done. Without the folder build/ all are done anew.
 *
 *   tsx scripts/build.ts            everything
 *   tsx scripts/build.ts --assets   all but Next's own build: what tests and tools need
 *   tsx scripts/build.ts --dev      what `next dev` needs, which compiles each lesson when it is opened
 *   tsx scripts/build.ts --start    everything, with a pause when the site can serve (only for scripts/shared/site/start-build.ts)
 *   tsx scripts/build.ts labs       single steps (scripts/build-tools/steps.ts), and what they need
 */
import { buildForStart } from "./build-tools/build-for-start";
import { buildOrExit } from "./build-tools/build-or-exit";
import type { Step } from "./build-tools/run-steps";
import { steps, stepsFor } from "./build-tools/steps";
import { root } from "./launcher/root.mjs";
import { waitForStartBuild } from "./shared/site/start-build";

const args = process.argv.slice(2);
const forDev = ["database", "labs", "types", "sandbox", "cluster", "editor", "formulas", "roster"];

await waitForStartBuild();
await (args.includes("--start") ? buildForStart : buildOrExit)(root, wantedSteps());

function wantedSteps(): readonly Step[] {
  const named = args.filter((argument) => !argument.startsWith("--"));
  if (named.length > 0) return stepsFor(named);
  if (args.includes("--dev")) return stepsFor(forDev);
  return args.includes("--assets") ? stepsFor([...forDev, "lessons"]) : steps;
}
