/** A checkout's own build serves its author, and has the drafts. If there are any, readers get the build of a copy without them. */
import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { draftsRecord } from "@/lib/content/course/left-out-drafts";
import type { Refusals } from "@/lib/lab-folder/refusals";
import { outputFolders, sourceFiles, sourcesOf } from "../../build-tools/project-files";
import { finished, startNode } from "../../launcher/children.mjs";
import { say } from "../../launcher/output.mjs";
import { builtWithDrafts, comesBuilt, root } from "../../launcher/root.mjs";
import { copyWithoutDrafts, describeDrafts, findDrafts } from "../course/find-drafts";
import { mirror, readTree } from "../course/mirror";
import { copyPackages } from "../course/packages";
import { ensureBuilt, waitForStartBuild } from "./build";
import { linkTree } from "./link-files";
import { savedRendersName } from "./served-files";

/**
 * Builds the platform without the checkout's drafts. Exits if that fails.
 * @param names the steps to run; all by default
 * @param refusals labs to leave out too
 * @param buildInPlace runs the steps if there is nothing to leave out
 * @returns the folder that has the build, with the sources that it was made from
 */
export async function buildWithoutDrafts(
  names?: readonly string[],
  refusals?: Refusals,
  buildInPlace = () => ensureBuilt(names),
): Promise<string> {
  const folder = await findSourcesToPublish(refusals);
  if (folder === root) await buildInPlace();
  else if ((await runIn(folder, ["build", ...(names ?? [])])) !== 0) process.exit(1);
  return folder;
}

/** The platform's folder, or an up-to-date copy of it if it is a checkout with drafts. */
export async function findSourcesToPublish(refusals: Refusals = {}): Promise<string> {
  if (comesBuilt) return root;
  const copy = copyWithoutDrafts(root);
  const drafts = findDrafts(root);
  if (drafts.length + Object.keys(refusals).length === 0) {
    forgetCopy();
    return root;
  }

  if (drafts.length > 0) say(describeDrafts(drafts));
  const { withoutDrafts } = await import("../course/drafts");
  const sources = sourcesOf(root).filter((name) => name !== "tests" && name !== "bench");
  const packed = ["docs", "examples", "README.md", "README.zh.md"];
  const tree = readTree(root, sourceFiles(root, [...sources, ...packed]));
  mirror(copy, withoutDrafts(tree, refusals));
  copyPackages(copy);
  if (!existsSync(path.join(copy, "build", "steps"))) await startFromLastBuild(copy);
  return copy;
}

/** Makes `findLastBuild` name the checkout again. The copy's build stays, for the next draft. */
export function forgetCopy(): void {
  rmSync(path.join(copyWithoutDrafts(root), draftsRecord), { force: true });
}

/** Runs a command of the copy's own command line, and resolves to its exit code. */
export function runIn(copy: string, args: readonly string[]): Promise<number> {
  const env = { RECONCILE_FOLDER: root, ...process.env, RECONCILE_ROOT: copy, COURSE_DIR: "" };
  return finished(
    startNode(["scripts/reconcile.mjs", ...args], { cwd: copy, stdio: "inherit", env }),
  );
}

/**
 * Saves the copy a whole build. A step whose sources differ in the copy runs again, and removes its
 * other results. So do those whose folders a preview writes to.
 */
async function startFromLastBuild(copy: string): Promise<void> {
  await waitForStartBuild();
  const link = (name: string, skipped?: string[]) => {
    if (existsSync(path.join(root, name)))
      linkTree(path.join(root, name), path.join(copy, name), skipped);
  };

  // These are left from an attempt that was killed.
  for (const name of outputFolders) rmSync(path.join(copy, name), { recursive: true, force: true });
  link(".next", ["cache", "dev", "node_modules", "standalone/public/_reconcile"]);
  link("public/_reconcile");
  link("lib/db/generated");
  link("build", ["steps", "content", savedRendersName, path.basename(builtWithDrafts)]);
  link("build/steps", ["labs", "sandbox", "lessons", "mistakes", "server"]);
}
