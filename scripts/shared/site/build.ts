/** Builds a checkout. `npm start` first builds what the site needs, and the rest while it serves. */
import { once } from "node:events";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { buildOrExit } from "../../build-tools/build-or-exit";
import { steps, stepsFor } from "../../build-tools/steps";
import { fail, say } from "../../launcher/output.mjs";
import { comesBuilt, root } from "../../launcher/root.mjs";
import { finished, moveToBackground, startNode, stopSignal } from "../../launcher/children.mjs";
import { isRunning, register, unregister } from "./releases";

/** Builds until the site can serve. Returns a function that starts the remaining steps, if there are any. */
export async function buildUntilServable(): Promise<(() => void) | undefined> {
  if (comesBuilt) return undefined;
  // A start that was killed leaves this record behind, and its process id may be in use again.
  unregister(root, "build");
  const tool = (name: string) => path.join(root, "scripts", "build-tools", name);
  const build = startNode([tool("run-bundled.mjs"), tool("build-for-start.ts")], {
    cwd: root,
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  const exitCode = finished(build);
  const [outcome] = await Promise.race([once(build, "message"), exitCode.then((code) => [code])]);
  if (outcome === 0) return undefined;
  if (outcome !== "servable") fail("The build failed (see above).");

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
export async function waitForStartBuild(): Promise<void> {
  const isBuilding = () => isRunning(root, "site") && isRunning(root, "build");
  if (isBuilding()) say("Waiting for the running site to finish its build …");
  while (isBuilding()) await setTimeout(250);
}

/** Runs the named steps of the build, or all of them, as far as their sources have changed. Exits if one fails. */
export async function buildPlatform(names?: readonly string[]): Promise<void> {
  await waitForStartBuild();
  await buildOrExit(root, names ? stepsFor(names) : steps);
}

/** As {@link buildPlatform}, unless the platform comes built. */
export async function ensureBuilt(names?: readonly string[]): Promise<void> {
  if (!comesBuilt) await buildPlatform(names);
}
