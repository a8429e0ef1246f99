/**
 * Builds labs, their types and what browsers get of them, once its parent says so; it has loaded by then all that this takes. Run by
 * watch-labs.ts. A process for each time: a lab's definition, once imported, would not be read again.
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
      // First what the open page is waiting for.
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
