import { rmSync } from "node:fs";
import path from "node:path";
import { root } from "./root.mjs";

/**
 * Makes the next build run the step "lessons". Only that step removes the drafts that a preview has
 * compiled into build/results, and a package must not contain them.
 */
export function scheduleDraftRemoval() {
  rmSync(path.join(root, "build", "steps", "lessons"), { force: true });
}
