/**
 * The build of `npm start` (scripts/shared/site/build.ts). When only steps that can wait are left,
 * it tells its parent, and continues when the parent answers that the site serves.
 */
import { once } from "node:events";
import { availableParallelism, constants, getPriority, setPriority } from "node:os";
import { root } from "../launcher/root.mjs";
import { runOrExit } from "./build-or-exit";
import { divideSteps, outdatedSteps } from "./run-steps";
import { steps } from "./steps";

const { first, later } = divideSteps(outdatedSteps(root, steps));
await runOrExit(root, first);
if (later.length > 0) {
  process.send?.("servable");
  await once(process, "message");
  // The rest gets a lower priority, so that it does not slow down the running site.
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  await runOrExit(root, later, {
    heading: "Building the rest while the site runs",
    atOnce: Math.max(1, availableParallelism() - 1),
  });
}
