/** Builds a checkout. */
import { setTimeout } from "node:timers/promises";
import { buildOrExit } from "../../build-tools/build-or-exit";
import { steps, stepsFor } from "../../build-tools/steps";
import { say } from "../../launcher/output.mjs";
import { comesBuilt, root } from "../../launcher/root.mjs";
import { isStartBuilding } from "./unfinished";

/** Only the images, the package and courses need the step "server". */
export const checkoutSteps = steps.map(({ name }) => name).filter((name) => name !== "server");

/** Waits while a running `npm start` finishes its build, whose results the checkout then gets. */
export async function waitForStartBuild(): Promise<void> {
  if (isStartBuilding()) say("Waiting for the running site to finish its build …");
  while (isStartBuilding()) await setTimeout(250);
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
