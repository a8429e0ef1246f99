/** If `get` cannot merge a file, it puts the account's text into a folder for the student to read. */
import { rmSync } from "node:fs";
import path from "node:path";
import type { SourceFiles } from "@/lib/contract/report";
import { readText, writeFileAtomic } from "@/lib/files";

export const siteCopiesFolder = ".reconcile/from-site";

export function readSiteCopy(folder: string, file: string): string | undefined {
  return readText(path.join(folder, siteCopiesFolder, file));
}

/** Replaces all earlier copies. */
export function writeSiteCopies(folder: string, files: SourceFiles): void {
  rmSync(path.join(folder, siteCopiesFolder), { recursive: true, force: true });
  for (const [file, text] of Object.entries(files))
    writeFileAtomic(path.join(folder, siteCopiesFolder, file), text);
}
