/**
 * Rebuilds the labs, their types and their browser files when its parent, watch-labs.ts, sends a message. Its modules
 * are loaded by then. Each rebuild needs a new process, because an imported lab definition is never read again.
 */
import path from "node:path";
import { labsRebuiltFile } from "@/lib/content/files/watch";
import { writeFileAtomic } from "@/lib/files";
import { LabError } from "@/lib/grader/publish/publish-lab";
import { buildApiTypes } from "./api-types";
import { buildLabs } from "./labs";
import { buildSandbox } from "./sandbox";
import { root } from "../launcher/root.mjs";
import { forgetSteps } from "./run-steps";

process.once("message", () => {
  forgetSteps(root);
  void buildLabs()
    .then(async () => {
      // The sandbox is built first, because an open page is waiting for it.
      await buildSandbox({ keepOld: true });
      writeFileAtomic(path.join(root, labsRebuiltFile), new Date().toISOString());
      buildApiTypes({ keepOld: true });
    })
    .catch((error: unknown) => {
      console.error(error instanceof LabError ? error.message : error);
      process.exitCode = 1;
    })
    .finally(() => process.disconnect());
});
