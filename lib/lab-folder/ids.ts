import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import { marksLab } from "@/lib/contract/lab-layout";

/** Ids of the labs: the folders with a lab.ts or a Vitest file. */
export function labIds(root: string): string[] {
  const isLab = (id: string): boolean => {
    const folder = path.join(root, "labs", id);
    if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return false;
    return readdirSync(folder).some((name) => marksLab(id, name));
  };
  return readdirSync(path.join(root, "labs")).filter(isLab).sort();
}
