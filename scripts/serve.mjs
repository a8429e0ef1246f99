/** Starts the server that the last build made. Containers run this file, and `npm start` runs the published release's copy. */
import path from "node:path";
import "./launcher/closed-terminal.mjs";
import { importBuilt, importFromServer, serverFolder } from "./launcher/load.mjs";
import { findLastBuild, root } from "./launcher/root.mjs";

if (!process.env.RECONCILE_ROOT) {
  process.env.RECONCILE_ROOT = findLastBuild();
  process.env.RECONCILE_FOLDER ??= root;
}

const { allSettings, checkSettings } = await importBuilt(path.join(serverFolder(), "settings.mjs"));
checkSettings(allSettings, root);
process.env.NODE_ENV = "production";
await importFromServer("serve.mjs");
