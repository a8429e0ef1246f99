/** `npm run update`: builds a release beside the published one, and publishes it. The site may be running. */
import { rmSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";
import { fail, say } from "../../launcher/output.mjs";
import { isImage, startCommand } from "../../launcher/root.mjs";
import { findPublished, findReleases, pointerIn } from "../../launcher/site-folder.mjs";
import { confirm } from "../../shared/confirm";
import { currentCourse } from "../../shared/course/current";
import { isRunning, tryToLock } from "../../shared/site/activities";
import { waitForStartBuild } from "../../shared/site/build";
import { buildRelease } from "../../shared/site/build-release";
import { hasSameSources } from "../../shared/site/release-sources";
import {
  listReleases,
  newRelease,
  prepareReleases,
  publish,
  removeUnusedReleases,
  waitUntilServed,
} from "../../shared/site/releases";
import { runProgram } from "../../shared/site/server";
import { printWarnings } from "../../shared/site/warnings";
import { affectedExitCodes } from "./affected";
import { EarlierSite } from "./earlier-site";
import { compareLessons, printLessonChanges } from "./lessons";
import { keepOldAssets } from "./old-assets";
import { haveSameMigrations, passesTrial } from "./trial";

const course = currentCourse();
const releases = findReleases();
const earlierSite = EarlierSite.find(course);
const isSiteRunning = (): boolean => isRunning(releases, "site") || earlierSite?.isRunning === true;

export default async function main({ dryRun: isDryRun = false, yes = false }): Promise<void> {
  const release = await begin();
  const old = findPublished(releases) ?? earlierSite?.lastRelease;

  say(`Building the new version${isSiteRunning() ? ". The site keeps running" : ""} …`);
  await buildRelease(release, course);
  if (!hasSameSources(release, course))
    fail("A file was saved during the build, which may have half of the edit. Update again.");

  printWarnings(release);
  const lessons = compareLessons(old, release);
  printLessonChanges(lessons);
  const affected = await listAffected(release);
  if (isDryRun) {
    say("This was a dry run.");
    process.exit(affected === affectedExitCodes.unknown ? 1 : 0);
  }

  const hasListed =
    affected !== affectedExitCodes.none || lessons.added.length + lessons.removed.length > 0;
  const mayAsk = process.stdin.isTTY && process.stdout.isTTY && !yes;
  if (hasListed && mayAsk && !(await confirm("Publish the new version? [y/N] ")))
    fail("The update was canceled.");

  // A running site tries the release itself, but cannot undo its migrations.
  const needsTrial = !old || !isSiteRunning() || !haveSameMigrations(old, release);
  if (needsTrial && !(await passesTrial(release)))
    fail("The new version did not start (see above).");

  if ((await runProgram(release, "before-update.mjs")) !== 0) process.exit(1);

  // The old files would keep serving parts of a withdrawn lesson.
  if (old && lessons.removed.length === 0) keepOldAssets(old, release);
  await switchTo(release);
  removeUnusedReleases(releases, [...listReleases(releases), ...(earlierSite?.releases ?? [])]);
}

/** Takes the lock, and names the new release. However this process ends, the release stays only if it is published. */
async function begin(): Promise<string> {
  if (isImage)
    fail("An image serves what it was built from. To publish, run: docker compose up -d --build");
  if (!prepareReleases(releases))
    fail(`The update cannot write to ${releases}. Run it as the user who owns that folder.`);
  await waitForStartBuild();
  if (!tryToLock(releases))
    fail("Another update, or a first start, is running. Wait for it to finish.");
  // The build gets a lower priority, so that it does not slow down the running site.
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));

  const release = newRelease(releases);
  process.prependOnceListener("exit", () => {
    if (findPublished(releases) === release) return;
    removeUnusedReleases(releases, [release, `${release}.new`]);
    say("Nothing was published.");
  });
  return release;
}

/** Returns one of {@link affectedExitCodes}. Exits if the release cannot use the site's data. */
async function listAffected(release: string): Promise<number> {
  const code = await runProgram(release, "affected.mjs", isSiteRunning() ? "running" : "stopped");
  if (!Object.values(affectedExitCodes).includes(code)) process.exit(1);
  return code;
}

async function switchTo(release: string): Promise<void> {
  const previous = findPublished(releases);
  // First, because a restart must find the release that has migrated the database.
  publish(release);

  if (earlierSite?.isRunning && !(await earlierSite.offer(release))) {
    if (previous) publish(previous);
    else rmSync(pointerIn(releases));
  }
  if (!(await waitUntilServed(release)))
    fail("The new version did not start; the site's log says why. The old one keeps running.");

  say(
    isSiteRunning()
      ? "The new version is running."
      : `The new version is published. To serve it, run: ${startCommand}`,
  );
}
