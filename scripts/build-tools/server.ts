/**
 * Completes Next's standalone folder for the image, the package and courses. A checkout's site finds these
 * files in its own public/. Arguments name the folders to copy, after a build that has left out some steps.
 */
import { rmSync } from "node:fs";
import path from "node:path";
import { builtWithDrafts, root } from "../launcher/root.mjs";
import { findDrafts } from "../shared/course/find-drafts";
import { copyToStandalone, standalone } from "./standalone";

const published = "public/_reconcile";
const named = process.argv.slice(2);

if (named.length > 0) {
  rmSync(path.join(standalone, published), { recursive: true, force: true });
  for (const folder of named) copyToStandalone(folder);
} else {
  copyToStandalone(published);
  // Every other step is up to date by now.
  if (findDrafts(root).length === 0) rmSync(path.join(root, builtWithDrafts), { force: true });
}
