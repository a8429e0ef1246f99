/** `npm run update`: builds the checkout or the course beside the running site, then switches to them. */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";
import path from "node:path";
import { outputFolders, sourcesOf } from "../../build-tools/project-files";
import { copyTree } from "../../build-tools/copy-tree";
import { outdatedSteps } from "../../build-tools/run-steps";
import { stepsFor } from "../../build-tools/steps";
import { serverFolder } from "../../launcher/load.mjs";
import { fail, say } from "../../launcher/output.mjs";
import { root, startCommand } from "../../launcher/root.mjs";
import { currentCourse } from "../../shared/course/current";
import { copyPackages } from "../../shared/course/packages";
import { finished, startNode } from "../../launcher/children.mjs";
import { releaseCourse } from "../../shared/course/run";
import {
  isRunning,
  keepOldAssets,
  offerRelease,
  otherReleases,
  register,
  releasesOf,
  removeOtherReleases,
} from "../../shared/site/releases";
import { confirm } from "../../shared/confirm";
import { waitForStartBuild } from "../../shared/site/build";

export default async function main({ dryRun: isDryRun = false, yes = false }): Promise<void> {
  const mayAsk = process.stdin.isTTY && process.stdout.isTTY && !yes;
  const course = currentCourse();
  const home = course?.workspace ?? root;
  if (!isRunning(home, "site"))
    fail(`No site is running from here. Run ${startCommand}: it builds what has changed.`);
  if (isRunning(home, "update")) fail("Another update is running. Wait for it to finish.");
  register(home, "update");
  await waitForStartBuild();
  // Students come first.
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));

  say("Building the new version. The site keeps running …");
  const release = course ? await releaseCourse(course) : await releaseCheckout();
  const affected = await listAffected(release);
  if (isDryRun) {
    remove(release);
    say("This was a dry run. The site was not switched.");
    process.exit(affected === "unknown" ? 1 : 0);
  }
  if (affected !== "none" && mayAsk && !(await confirm("Switch to the new version? [y/N] ")))
    giveUp(release, "The update was canceled.");
  for (const old of course ? otherReleases(home, release) : [root])
    keepOldAssets(old, release, { isCourse: Boolean(course) });
  if (!(await offerRelease(home, release)))
    giveUp(release, "The new version did not start; the site's log says why.");
  say("The new version is running. Cleaning up …");

  if (!course) {
    // The next `npm start` then has nothing to build. The record of finished steps is copied last.
    for (const name of outputFolders.toReversed()) remove(path.join(root, name));
    copy(release, root, outputFolders);
    remove(path.join(release, "node_modules"));
  }
  removeOtherReleases(home, release);
  say("Done.");
}

async function listAffected(folder: string): Promise<"none" | "some" | "unknown"> {
  const env = {
    RECONCILE_FOLDER: root,
    ...process.env,
    RECONCILE_ROOT: folder,
    NODE_ENV: "production",
  };
  const code = await finished(
    startNode(["affected.mjs"], { cwd: serverFolder(folder), stdio: "inherit", env }),
  );
  return code === 0 ? "none" : code === 3 ? "some" : "unknown";
}

async function releaseCheckout(): Promise<string> {
  const folder = mkdtempSync(path.join(releasesOf(root), "release-"));
  // With the last build's results, so that only what has changed is built. Next's are of use only
  // if the code is the same, as after an edit to a lesson.
  const isSameCode = outdatedSteps(root, stepsFor(["site"])).length === 0;
  copy(root, folder, [...sourcesOf(root), "build", ...(isSameCode ? [".next"] : [])]);
  copyPackages(folder);
  const env = { ...process.env, COURSE_DIR: "" };
  const build = startNode(["scripts/reconcile.mjs", "build"], {
    cwd: folder,
    stdio: "inherit",
    env,
  });
  if ((await finished(build)) !== 0) giveUp(folder, "The build failed (see above).");
  return folder;
}

function copy(from: string, to: string, names: readonly string[]): void {
  for (const name of names.filter((each) => existsSync(path.join(from, each))))
    copyTree(path.join(from, name), path.join(to, name), { verbatimSymlinks: true });
}

function remove(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
}

function giveUp(folder: string, reason: string): never {
  remove(folder);
  fail(`${reason}\nThe site was not switched.`);
}
