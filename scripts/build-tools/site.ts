/** Next's build of the site. */
import { existsSync } from "node:fs";
import path from "node:path";
import { reportInputs } from "@/lib/config/bundle.mjs";
import { root } from "../launcher/root.mjs";
import { CommandFailed, runNode } from "./run-node";
import { listLabFilesInSite } from "./site-inputs";

reportInputs(root, listLabFilesInSite(root));

try {
  await runNode([path.join(root, "node_modules/next/dist/bin/next"), "build"], root, {
    RECONCILE_REBUILD: existsSync(path.join(root, ".next", "BUILD_ID")) ? "1" : "",
  });
} catch (error) {
  if (!(error instanceof CommandFailed)) throw error;
  console.error(error.output);
  process.exit(1);
}
