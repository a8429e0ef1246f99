/**
 * Runs the steps that can wait, in the release that `npm start` already serves (scripts/commands/start/checkout.ts).
 * The argument names the checkout, which gets the results, so that its next build can start from them.
 */
import { readdirSync, unlinkSync } from "node:fs";
import { availableParallelism, constants, getPriority, setPriority } from "node:os";
import path from "node:path";
import { root as release } from "../launcher/root.mjs";
import { relink } from "../shared/site/link-files";
import { runOrExit } from "./build-or-exit";
import { divideSteps, outdatedSteps, readRecord } from "./run-steps";
import { steps } from "./steps";

const checkout = process.argv[2]!;

// The build gets a lower priority, so that it does not slow down the running site.
setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
await runOrExit(release, divideSteps(outdatedSteps(release, steps)).later, {
  heading: "Building the rest while the site runs",
  atOnce: Math.max(1, availableParallelism() - 1),
});

// Tools that search the checkout would otherwise find its packages twice.
unlinkSync(path.join(release, "node_modules"));
if (!hasCheckoutBuiltSince()) shareResults();

/** A command such as `check` may have built an edit there, and may be reading the result. */
function hasCheckoutBuiltSince(): boolean {
  return steps.some(
    ({ name, canWait }) =>
      !canWait && readRecord(checkout, name).digest !== readRecord(release, name).digest,
  );
}

function shareResults(): void {
  const built = readdirSync(path.join(release, "build")).filter((name) => name !== "steps");
  // The records of finished steps come last, in case this process is killed.
  const inBuild = [...built, "steps"].map((name) => `build/${name}`);

  for (const name of [".next/standalone", "public/_reconcile", ...inBuild])
    relink(path.join(release, name), path.join(checkout, name));
}
