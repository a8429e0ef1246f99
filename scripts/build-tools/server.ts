/** Completes Next's standalone folder for the image and the package. A checkout's site finds these files in its own public/. */
import { rmSync } from "node:fs";
import path from "node:path";
import { builtWithDrafts, root } from "../launcher/root.mjs";
import { findDrafts } from "../shared/course/find-drafts";
import { copyToStandalone } from "./standalone";

copyToStandalone("public/_reconcile");
// Every other step is up to date by now.
if (findDrafts(root).length === 0) rmSync(path.join(root, builtWithDrafts), { force: true });
