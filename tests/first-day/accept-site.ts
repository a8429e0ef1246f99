/** Records the step "site" as done, after run.ts has copied its result from Linux. */
import { stepsFor } from "@/scripts/build-tools/steps";
import { root } from "@/scripts/launcher/root.mjs";
import { outdatedSteps, runSteps } from "@/scripts/build-tools/run-steps";

const site = outdatedSteps(root, stepsFor(["site"]))
  .filter(({ step }) => step.name === "site")
  .map(({ step, digest }) => ({ step: { ...step, run: async () => undefined }, digest }));
await runSteps(root, site, { atOnce: 1, ended: () => undefined });
