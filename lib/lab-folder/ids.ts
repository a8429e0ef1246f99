import { existsSync, readdirSync, statSync } from "node:fs";
import path from "node:path";
import { isVitestLab } from "@/lib/grader/publish/vitest/folder";

/** Ids of the labs: the folders with a lab.ts or with a solution and Vitest files. */
export function labIds(root: string): string[] {
  const isLab = (id: string): boolean => {
    const folder = path.join(root, "labs", id);
    if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return false;
    return existsSync(path.join(folder, "lab.ts")) || isVitestLab(folder);
  };
  return readdirSync(path.join(root, "labs")).filter(isLab).sort();
}
