/** How `npm start` builds a checkout: first what the site needs, and the rest while it serves. */
import { once } from "node:events";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { comesBuilt, ensureInstalled, fail, isInstalled, root, say } from "../../bootstrap.mjs";
import { finished, moveToBackground, startNode, stopSignal } from "../../launcher/children.mjs";
import { isRunning, register, unregister } from "./releases";

/**
 * Installs and builds until the site can serve.
 *
 * @returns {Promise<(() => void) | undefined>} a function that starts the remaining steps, if there are any
 */
export async function buildUntilServable() {
  if (comesBuilt) return undefined;
  // A start that was killed leaves these records behind, and their process ids may be in use again.
  for (const what of ["install", "build"]) unregister(root, what);
  await ensureInstalled({ onlyFirst: true });
  const build = startNode(["--import", "tsx", path.join(root, "scripts", "build.ts"), "--start"], {
    cwd: root,
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  const exitCode = finished(build);
  const [outcome] = await Promise.race([once(build, "message"), exitCode.then((code) => [code])]);
  if (outcome === 0) return undefined;
  if (outcome !== "servable") {
    if (isInstalled()) fail("The build failed (see above).");
    say("The build failed. Trying again with all packages …");
    await ensureInstalled();
    return buildUntilServable();
  }

  moveToBackground(build);
  register(root, "build");
  void exitCode.then((code) => {
    unregister(root, "build");
    if (stopSignal()) return;
    if (code === 0) return say("The build is complete.");
    say(
      "✗ The rest of the build failed (see above). The site keeps running, but hints for known mistakes and texts with errors may be unavailable.\n    Fix the cause, then run npm run update, or stop the site and run npm start again.",
    );
  });
  // If the build has ended meanwhile, its exit code is reported above.
  return () => build.send("continue", () => undefined);
}

/** Waits while a running `npm start` finishes its build, because two builds would overwrite each other's files. */
export async function waitForStartBuild() {
  const isBuilding = () => isRunning(root, "site") && isRunning(root, "build");
  if (isBuilding()) say("Waiting for the running site to finish its build …");
  while (isBuilding()) await setTimeout(250);
}
