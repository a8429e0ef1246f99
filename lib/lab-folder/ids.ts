import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import { hasLabLayout } from "@/lib/contract/lab-layout";

/** Ids of the labs: the folders with a lab.ts or with a solution and Vitest files. */
export function labIds(root: string): string[] {
  const isLab = (id: string): boolean => {
    const folder = path.join(root, "labs", id);
    if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return false;
    return hasLabLayout(readdirSync(folder));
  };
  return readdirSync(path.join(root, "labs")).filter(isLab).sort();
}
