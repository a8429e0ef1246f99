import { existsSync } from "node:fs";
import path from "node:path";

/** The folder that these scripts are in: a checkout, or an installed package. */
export const root = path.join(import.meta.dirname, "..", "..");

/** Whether the sources are here. The package and the site's image have only bundles. */
export const isCheckout = existsSync(path.join(root, "scripts", "build.ts"));

/** The package and both images have nothing to install or build. */
export const comesBuilt = !isCheckout || existsSync(path.join(root, ".prebuilt"));

/** How to start the site here. `--no-install`, because the name `reconcile` on the npm registry belongs to somebody else. */
export const startCommand = isCheckout ? "npm start" : "npx --no-install reconcile";
