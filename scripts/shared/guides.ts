/** An author who has only the package or the builder image reads the guides from a copy in the course's folder. */
import path from "node:path";
import { copyTree } from "../build-tools/copy-tree";
import { root } from "../launcher/root.mjs";

export const guidesFolder = "reconcile-docs";

/** Writes or updates the copy in a course's folder. */
export function copyGuides(course: string): void {
  // The guides link to the list of built-in ids.
  for (const name of ["docs", "content/course.yaml"])
    copyTree(path.join(root, name), path.join(course, guidesFolder, name));
}
