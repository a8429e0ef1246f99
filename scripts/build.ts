/**
 * The build: those of its steps whose sources have changed since they were last done. Without the folder build/ all are done anew.
 *
 *   tsx scripts/build.ts            everything
 *   tsx scripts/build.ts --assets   all but Next's own build: what tests, tools and `next dev` need
 *   tsx scripts/build.ts labs       single steps (scripts/build-tools/steps.ts), and what they need
 */
import { buildOrExit } from "./build-tools/build-or-exit";
import { steps, stepsFor } from "./build-tools/steps";
import { root } from "./root.mjs";

const named = process.argv.slice(2).filter((argument) => !argument.startsWith("--"));
const assets = ["database", "labs", "types", "sandbox", "lessons", "cluster", "editor"];
const wanted =
  named.length > 0 ? stepsFor(named) : process.argv.includes("--assets") ? stepsFor(assets) : steps;

await buildOrExit(root, wanted);
