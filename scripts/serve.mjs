/** Starts the server that the last build made. `npm start` comes here after it has built, and containers directly. */
import { existsSync } from "node:fs";
import path from "node:path";
import "./launcher/closed-terminal.mjs";
import { importBuilt, importFromServer, importSource, serverFolder } from "./launcher/load.mjs";
import { isCheckout, root } from "./launcher/root.mjs";

// After `git pull`, the last build may be from a release that had no such bundle.
const bundle = path.join(serverFolder(), "settings.mjs");
const { allSettings, checkSettings } = await (isCheckout && !existsSync(bundle)
  ? importSource("scripts/shared/settings/load.ts")
  : importBuilt(bundle));
checkSettings(allSettings, root);
process.env.NODE_ENV = "production";
await importFromServer("serve.mjs");
