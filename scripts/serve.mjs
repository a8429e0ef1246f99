/** Starts the server that the last build made. Containers run this file, and `npm start` runs the published release's copy. */
import { existsSync } from "node:fs";
import path from "node:path";
import "./launcher/check-node.mjs";
import "./launcher/closed-terminal.mjs";
import { importBuilt, importFromServer, serverFolder } from "./launcher/load.mjs";
import { fail } from "./launcher/output.mjs";
import { builtWithDrafts, findLastBuild, root } from "./launcher/root.mjs";
import { restartWithSmallMemory } from "./launcher/server-memory.mjs";

restartWithSmallMemory();

if (!process.env.RECONCILE_ROOT) {
  process.env.RECONCILE_ROOT = findLastBuild();
  process.env.RECONCILE_FOLDER ??= root;
  if (existsSync(path.join(process.env.RECONCILE_ROOT, builtWithDrafts))) {
    fail(
      "A preview or a check has added drafts to this folder's build. To serve the published version, run: npm start\nOr build the folder for readers first: npm run build",
    );
  }
}

const { allSettings, checkSettings } = await importBuilt(path.join(serverFolder(), "settings.mjs"));
checkSettings(allSettings, root);
process.env.NODE_ENV = "production";
await importFromServer("serve.mjs");
