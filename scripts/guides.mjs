/** An author who has only the package or the builder image reads the guides from a copy in the course's folder. */
import { cpSync } from "node:fs";
import path from "node:path";
import { root } from "./root.mjs";

export const guidesFolder = "reconcile-docs";

/** Writes or updates the copy in a course's folder. */
export function copyGuides(course) {
  // The guides link to the list of built-in ids.
  for (const name of ["docs", "content/course.yaml"])
    cpSync(path.join(root, name), path.join(course, guidesFolder, name), { recursive: true });
}
