/** Builds the site for a start that has no published release to serve. */
import { constants, copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { writeFileAtomic } from "@/lib/files";
import { labIds } from "@/lib/lab-folder/ids";
import { readRefusals } from "@/lib/lab-folder/refusals";
import { runOrExit } from "../../build-tools/build-or-exit";
import { listUnitTests, sourceFiles, sourcesOf } from "../../build-tools/project-files";
import { divideSteps, outdatedSteps } from "../../build-tools/run-steps";
import { steps, stepsFor } from "../../build-tools/steps";
import { listEditedLabs } from "../../build-tools/built-in-labs";
import { fail, say } from "../../launcher/output.mjs";
import { comesBuilt, root } from "../../launcher/root.mjs";
import { findPublished } from "../../launcher/site-folder.mjs";
import type { Course } from "../../shared/course/current";
import { findDrafts } from "../../shared/course/find-drafts";
import { linkPackages } from "../../shared/course/packages";
import { runForCourse } from "../../shared/course/run";
import { writeSite } from "../../shared/course/site";
import { isRunning, tryToLock, unregister } from "../../shared/site/activities";
import { buildRelease, completeRelease } from "../../shared/site/build-release";
import { linkTree } from "../../shared/site/link-files";
import { printRefusals, tryLabs } from "../../shared/site/refused-labs";
import { digestSources } from "../../shared/site/release-sources";
import { newRelease, publish } from "../../shared/site/releases";
import { savedRendersName } from "../../shared/site/served-files";
import { unfinishedRecord } from "../../shared/site/unfinished";
import { printWarnings } from "../../shared/site/warnings";
import {
  buildWithoutDrafts,
  findSourcesToPublish,
  forgetCopy,
} from "../../shared/site/without-drafts";

/** Resolves to the published release. Exits if the build fails. */
export async function publishFirstRelease(
  releases: string,
  course: Course | undefined,
): Promise<string> {
  if (isRunning(releases, "update")) say("Waiting for another command to build the site …");
  // The pauses differ, so that two starts do not keep asking at once.
  while (!tryToLock(releases)) await setTimeout(250 + Math.random() * 250);

  let release = findPublished(releases);
  if (!release) {
    release = newRelease(releases);
    const refusalsFolder = createRefusalsFolder();
    if (!comesBuilt) await tryEditedLabs(refusalsFolder);

    const hasRefusals = Object.keys(readRefusals(refusalsFolder)).length > 0;
    if (course || comesBuilt || hasRefusals || findDrafts(root).length > 0)
      await buildRelease(release, course, refusalsFolder);
    else await buildUntilServable(release);

    if (!existsSync(path.join(release, unfinishedRecord))) printWarnings(release);
    publish(release);
  }
  unregister(releases, "update");
  return release;
}

/** For an image or a read-only folder, which can have no releases. Resolves to the folder to serve. */
export async function buildInPlace(course: Course | undefined): Promise<string> {
  if (!course) return buildWithoutDrafts();

  const refusalsFolder = createRefusalsFolder();
  if ((await runForCourse(course, { kind: "build", refusalsFolder })) !== 0)
    fail("The course could not be built (see above).");
  printRefusals(readRefusals(refusalsFolder), "start the site again.");
  return path.join(course.workspace, "site");
}

function createRefusalsFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-refusals-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** The site waits only for the tests of labs that were edited, and that no build has tested since. */
async function tryEditedLabs(refusalsFolder: string): Promise<void> {
  const edited = listEditedLabs(root);
  if (edited.length === 0 || outdatedSteps(root, stepsFor(["lab-tests"])).length === 0) return;

  const folder = await findSourcesToPublish();
  const ids = labIds(folder).filter((id) => edited.includes(id));
  const program = ["run-bundled.mjs", "try-labs.ts"].map((name) =>
    path.join(folder, "scripts", "build-tools", name),
  );
  if (ids.length > 0) await tryLabs(program, folder, refusalsFolder, ids);
}

/** Makes a release of a checkout. The steps that can wait run in that release while it serves. */
async function buildUntilServable(release: string): Promise<void> {
  const sources = digestSources(undefined);
  forgetCopy();
  const { first, later } = divideSteps(outdatedSteps(root, steps));
  await runOrExit(root, first, { failure: "The build failed (see above)." });

  writeSite({ folder: root, hasOwnServer: true }, release, true);
  completeRelease(release, sources);
  if (later.length > 0) makeBuildable(release);
}

/** Adds the sources and the rest of the build, so that later edits to the checkout cannot reach the remaining steps. */
function makeBuildable(release: string): void {
  const isNeeded = (name: string) => name !== "tests" && name !== "bench";
  const sources = sourceFiles(root, [...sourcesOf(root).filter(isNeeded), "lib/db/generated"]);
  const unitTests = new Set(listUnitTests(sources));
  const added = sources.filter(
    (file) => !unitTests.has(file) && !existsSync(path.join(release, file)),
  );

  for (const file of added) {
    const target = path.join(release, file);
    mkdirSync(path.dirname(target), { recursive: true });
    copyFileSync(path.join(root, file), target, constants.COPYFILE_FICLONE);
  }

  linkTree(path.join(root, "build"), path.join(release, "build"), [savedRendersName]);
  linkPackages(release);
  writeFileAtomic(path.join(release, unfinishedRecord), JSON.stringify(added));
}
