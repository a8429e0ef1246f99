import { existsSync } from "node:fs";
import path from "node:path";

/** The folder that these scripts are in: a checkout, an installed package, or a release. */
export const root = path.join(import.meta.dirname, "..", "..");

/** @param {string} folder */
export const hasSources = (folder) => existsSync(path.join(folder, "scripts", "build.ts"));

/** Whether the sources are here. The package and the site's image have only bundles. */
export const isCheckout = hasSources(root);

/** An image serves what it was built from, and so has no releases. */
export const isImage = existsSync(path.join(root, ".prebuilt"));

/** The package and both images have nothing to install or build. */
export const comesBuilt = !isCheckout || isImage;

/** Only a release has this file. It holds a digest of the sources from which it was built. */
export const releaseRecord = "built-from";

/** Whether these scripts are a release's copy. A release runs its commands from bundles. */
export const isRelease = existsSync(path.join(root, releaseRecord));

/** The checkout or the package whose command was typed. */
export const installation = (isRelease && process.env.RECONCILE_INSTALLATION) || root;

/** A folder has this file while its build may hold a draft, as after a preview. */
export const builtWithDrafts = "build/has-drafts";

/** The folder of the last whole build. A checkout with drafts has it in a copy without them (scripts/shared/site/without-drafts.ts). */
export function findLastBuild() {
  const copy = path.join(root, ".releases", "without-drafts");
  return existsSync(path.join(copy, "content", "left-out-drafts.json")) ? copy : root;
}

/** How to start the site here. `--no-install`, because the name `reconcile` on the npm registry belongs to somebody else. */
export const startCommand = hasSources(installation) ? "npm start" : "npx --no-install reconcile";

export const updateCommand = hasSources(installation) ? "npm run update" : `${startCommand} update`;
