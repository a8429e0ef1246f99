/** A checkout's first release is served before its build is complete. */
import { existsSync } from "node:fs";
import path from "node:path";
import { finished, moveToBackground, startNode, stopSignal } from "../../launcher/children.mjs";
import { say } from "../../launcher/output.mjs";
import { installation, isRelease, updateCommand } from "../../launcher/root.mjs";
import { releasesIn } from "../../launcher/site-folder.mjs";
import { isRunning, register, unregister } from "./activities";

/** Such a release has this file, which lists the sources that it needs only for its build. */
export const unfinishedRecord = "unfinished.json";

/** The records of this build are the checkout's, because its other builds wait for the results. */
const records = releasesIn(installation);

export const isStartBuilding = (): boolean => isRunning(records, "build");

/**
 * Runs the remaining steps of a release, if it has any. A restart continues them.
 * @param isAnswering the steps wait for this, so that they do not delay the first page
 */
export async function finishRelease(release: string, isAnswering: Promise<void>): Promise<void> {
  if (!existsSync(path.join(release, unfinishedRecord)) || isStartBuilding()) return;
  register(records, "build");
  await isAnswering;

  const tool = (name: string) => path.join(release, "scripts", "build-tools", name);
  // After a restart, the checkout may have moved on, and has no use for the results.
  const checkout = isRelease ? [] : [installation];
  const build = startNode([tool("run-bundled.mjs"), tool("finish-release.ts"), ...checkout], {
    cwd: release,
    stdio: ["ignore", "inherit", "inherit"],
  });
  const exitCode = finished(build);
  moveToBackground(build);

  const hasSucceeded = (await exitCode) === 0;
  unregister(records, "build");
  if (stopSignal()) return;

  say(
    hasSucceeded
      ? "The build is complete."
      : `✗ The rest of the build failed (see above). The site keeps running, but hints for known mistakes and texts with errors may be unavailable.\n    Fix the cause, then run ${updateCommand}.`,
  );
}
