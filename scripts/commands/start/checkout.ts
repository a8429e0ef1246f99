/** Makes a release of a checkout. The steps that can wait run in that release while it serves. */
import { constants, copyFileSync, existsSync, mkdirSync } from "node:fs";
import path from "node:path";
import { runOrExit } from "../../build-tools/build-or-exit";
import { listUnitTests, sourceFiles, sourcesOf } from "../../build-tools/project-files";
import { divideSteps, outdatedSteps } from "../../build-tools/run-steps";
import { steps } from "../../build-tools/steps";
import { finished, moveToBackground, startNode, stopSignal } from "../../launcher/children.mjs";
import { say } from "../../launcher/output.mjs";
import { root } from "../../launcher/root.mjs";
import { linkPackages } from "../../shared/course/packages";
import { writeSite } from "../../shared/course/site";
import { linkTree } from "../../shared/site/link-files";
import { newRelease, register, unregister } from "../../shared/site/releases";

interface ServableRelease {
  readonly release: string;
  /** Starts the remaining steps, if there are any. */
  readonly finishBuild?: () => void;
}

/** Builds until the site can serve. Exits if that fails. */
export async function releaseCheckout(): Promise<ServableRelease> {
  // A start that was killed leaves this record behind, and its process id may be in use again.
  unregister(root, "build");
  const { first, later } = divideSteps(outdatedSteps(root, steps));
  await runOrExit(root, first, { failure: "The build failed (see above)." });

  const release = newRelease(root);
  writeSite({ folder: root, hasFigures: false }, release, true);
  if (later.length === 0) return { release };

  makeBuildable(release);
  register(root, "build");
  return { release, finishBuild: () => void buildRest(release) };
}

/** Adds the sources and the rest of the build, so that later edits to the checkout cannot reach the remaining steps. */
function makeBuildable(release: string): void {
  const isNeeded = (name: string) => name !== "tests" && name !== "bench";
  const sources = sourceFiles(root, [...sourcesOf(root).filter(isNeeded), "lib/db/generated"]);
  const unitTests = new Set(listUnitTests(sources));

  for (const file of sources) {
    const target = path.join(release, file);
    if (unitTests.has(file) || existsSync(target)) continue;

    mkdirSync(path.dirname(target), { recursive: true });
    copyFileSync(path.join(root, file), target, constants.COPYFILE_FICLONE);
  }

  linkTree(path.join(root, "build"), path.join(release, "build"));
  linkPackages(release);
}

async function buildRest(release: string): Promise<void> {
  const tool = (name: string) => path.join(release, "scripts", "build-tools", name);
  const build = startNode([tool("run-bundled.mjs"), tool("finish-release.ts"), root], {
    cwd: release,
    stdio: ["ignore", "inherit", "inherit"],
  });
  const exitCode = finished(build);
  moveToBackground(build);

  const hasSucceeded = (await exitCode) === 0;
  unregister(root, "build");
  if (stopSignal()) return;

  say(
    hasSucceeded
      ? "The build is complete."
      : "✗ The rest of the build failed (see above). The site keeps running, but hints for known mistakes and texts with errors may be unavailable.\n    Fix the cause, then run npm run update, or stop the site and run npm start again.",
  );
}
