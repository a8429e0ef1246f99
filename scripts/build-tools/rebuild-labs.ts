/**
 * Rebuilds the labs, their types and their browser files when its parent, watch-labs.ts, sends a message. Its modules
 * are loaded by then. Each rebuild needs a new process, because an imported lab definition is never read again.
 */
import path from "node:path";
import { recordPreviewFailure } from "@/lib/content/files/preview-failures";
import { labsRebuiltFile } from "@/lib/content/files/watch";
import { messageOf } from "@/lib/contract/message-of";
import { writeFileAtomic } from "@/lib/files";
import { buildApiTypes } from "./api-types";
import { buildLabs } from "./labs";
import { failStep } from "./mistake-in-lab";
import { noteDrafts } from "./note-drafts";
import { buildSandbox } from "./sandbox";
import { root } from "../launcher/root.mjs";
import { forgetSteps } from "./run-steps";

process.once("message", () => {
  forgetSteps(root, ["labs", "sandbox", "types"]);
  noteDrafts(root);
  void buildLabs()
    .then(async () => {
      // The sandbox is built first, because an open page is waiting for it.
      await buildSandbox({ keepOld: true });
      recordPreviewFailure(root, "labs", "");
      writeFileAtomic(path.join(root, labsRebuiltFile), new Date().toISOString());
      buildApiTypes({ keepOld: true });
    })
    .catch((error: unknown) => {
      failStep(error);
      recordPreviewFailure(root, "labs", messageOf(error));
    })
    .finally(() => process.disconnect?.());
});
