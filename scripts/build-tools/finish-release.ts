/**
 * Runs the steps that can wait, in the release that `npm start` already serves (scripts/shared/site/unfinished.ts).
 * An argument names the checkout, which gets the results, so that its next build can start from them.
 */
import { readdirSync, readFileSync, rmSync, unlinkSync } from "node:fs";
import { availableParallelism, constants, getPriority, setPriority } from "node:os";
import path from "node:path";
import { root as release } from "../launcher/root.mjs";
import { removeFile } from "../shared/course/mirror";
import { relink } from "../shared/site/link-files";
import { unfinishedRecord } from "../shared/site/unfinished";
import { printWarnings } from "../shared/site/warnings";
import { runOrExit } from "./build-or-exit";
import { divideSteps, outdatedSteps, readRecord } from "./run-steps";
import { steps } from "./steps";

const checkout = process.argv[2];

// The build gets a lower priority, so that it does not slow down the running site.
setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
await runOrExit(release, divideSteps(outdatedSteps(release, steps)).later, {
  heading: "Building the rest while the site runs",
  atOnce: Math.max(1, availableParallelism() - 1),
});

printWarnings(release);
if (checkout && !hasBuiltSince(checkout)) shareResults(checkout);
removeBuildFiles();

/** A command such as `check` may have built an edit there, and may be reading the result. */
function hasBuiltSince(checkout: string): boolean {
  return steps.some(
    ({ name, canWait }) =>
      !canWait && readRecord(checkout, name).digest !== readRecord(release, name).digest,
  );
}

function shareResults(checkout: string): void {
  const built = readdirSync(path.join(release, "build")).filter((name) => name !== "steps");
  // The records of finished steps come last, in case this process is killed.
  const inBuild = [...built, "steps"].map((name) => `build/${name}`);

  for (const name of [".next/standalone", "public/_reconcile", ...inBuild])
    relink(path.join(release, name), path.join(checkout, name));
}

function removeBuildFiles(): void {
  const record = path.join(release, unfinishedRecord);
  const sources = JSON.parse(readFileSync(record, "utf8")) as string[];
  // First, because the build cannot continue without its sources.
  rmSync(record);

  unlinkSync(path.join(release, "node_modules"));
  for (const file of sources) removeFile(release, file);
  // The saved results may have come from a preview, with its drafts.
  for (const name of ["build/results", ".next/cache"])
    rmSync(path.join(release, name), { recursive: true, force: true });
}
