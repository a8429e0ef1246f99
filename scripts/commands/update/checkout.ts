/** Builds a checkout's new version in a release of its own. */
import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { attachmentsFolder } from "@/lib/content/mdx/attachments";
import { imagesFolder } from "@/lib/content/mdx/image";
import { searchFolder } from "@/lib/content/search/publish";
import { bundlesFolder } from "@/lib/contract/text-bundle";
import { copyTree } from "../../build-tools/copy-tree";
import { outputFolders, sourcesOf } from "../../build-tools/project-files";
import { CommandFailed } from "../../build-tools/run-node";
import { outdatedSteps, runSteps, type OutdatedStep, type Step } from "../../build-tools/run-steps";
import { createScriptRunner, steps } from "../../build-tools/steps";
import { finished, startNode } from "../../launcher/children.mjs";
import { withHeartbeat } from "../../launcher/heartbeat.mjs";
import { root } from "../../launcher/root.mjs";
import { copyPackages } from "../../shared/course/packages";
import { writeSite } from "../../shared/course/site";
import { relink } from "../../shared/site/link-files";

/** Gives the checkout the results of a build, so that the next one can start from them. Call it after the switch. */
export type KeepBuild = () => void | Promise<void>;

/** The steps that an edit to a text makes due. A release does not need "server", which serves the image and the package. */
const textSteps = ["lessons", "server"];

/** The checkout takes only these from a release. Another command may have rebuilt its other files meanwhile. */
const lessonsOutputs = [
  ...[searchFolder, imagesFolder, attachmentsFolder, bundlesFolder].map((folder) =>
    path.join("public", folder),
  ),
  "build/content",
  "build/content-check.json",
];

/** Resolves to undefined if the build failed. It has then printed why. */
export async function buildCheckout(release: string): Promise<KeepBuild | undefined> {
  const due = outdatedSteps(root, steps);
  const find = (name: string) => due.find(({ step }) => step.name === name);
  const hasOnlyTexts = due.every(({ step }) => textSteps.includes(step.name));
  return hasOnlyTexts ? buildTexts(release, find("lessons")) : buildCopy(release, !find("site"));
}

/** Links the last build into the release, and writes only the lessons that have changed. */
async function buildTexts(
  release: string,
  lessons: OutdatedStep | undefined,
): Promise<KeepBuild | undefined> {
  writeSite({ folder: root, hasFigures: false }, release, true);
  if (!lessons) return () => undefined;
  const since = Date.now();
  let inputs: Awaited<ReturnType<Step["run"]>>;
  try {
    const build = createScriptRunner("content.ts", release);
    inputs = await withHeartbeat("building", build());
  } catch (error) {
    if (!(error instanceof CommandFailed)) throw error;
    console.error(error.output);
    return undefined;
  }
  async function linkIntoCheckout(): ReturnType<Step["run"]> {
    for (const name of lessonsOutputs.filter((each) => existsSync(path.join(release, each))))
      relink(path.join(release, name), path.join(root, name));
    return inputs;
  }
  const step = { ...lessons.step, run: linkIntoCheckout };
  return () => runSteps(root, [{ ...lessons, step }], { atOnce: 1, ended: () => {}, since });
}

/** Builds a copy of the checkout, starting from the last build. Next's results are of use only if its code is the same. */
async function buildCopy(release: string, isSameCode: boolean): Promise<KeepBuild | undefined> {
  copy(root, release, [...sourcesOf(root), "build", ...(isSameCode ? [".next"] : [])]);
  copyPackages(release);
  const env = { ...process.env, COURSE_DIR: "" };
  const build = startNode(["scripts/reconcile.mjs", "build"], {
    cwd: release,
    stdio: "inherit",
    env,
  });
  if ((await finished(build)) !== 0) return undefined;
  return () => {
    // The record of finished steps is removed first, and copied last.
    for (const name of outputFolders.toReversed()) remove(path.join(root, name));
    copy(release, root, outputFolders);
    remove(path.join(release, "node_modules"));
  };
}

function copy(from: string, to: string, names: readonly string[]): void {
  for (const name of names.filter((each) => existsSync(path.join(from, each))))
    copyTree(path.join(from, name), path.join(to, name), { verbatimSymlinks: true });
}

function remove(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
}
