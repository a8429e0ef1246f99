import { existsSync } from "node:fs";
import path from "node:path";
import { projectPath } from "@/lib/content/files/root";
import { copyTree } from "../../copy-tree.mjs";

/**
 * Copies the files that the server would serve as they are. A course's site has some of its own
 * (lib/server/course-files.ts), and then leaves out the built-in ones that it does not use.
 */
export function copyPublicFiles(builtIn: string, target: string): void {
  const hasOwn = (...parts: string[]) => existsSync(projectPath("public", "_reconcile", ...parts));
  const isUsed = (file: string) => {
    const [, kind = "", lab] = path.relative(builtIn, file).split(path.sep);
    if (kind === "labs") return !lab || existsSync(projectPath("build", "labs", lab));
    if (kind === "images") return !hasOwn("search");
    return !(["search", "cluster"].includes(kind) && hasOwn(kind));
  };
  copyTree(builtIn, target, { filter: isUsed });
  if (hasOwn()) copyTree(projectPath("public"), target);
}
