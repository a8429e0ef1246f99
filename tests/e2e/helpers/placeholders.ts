import { readFileSync } from "node:fs";
import path from "node:path";
import { toWrite } from "@/lib/content/check/placeholders";
import { writeFileAtomic } from "@/lib/files";
import { sourceFiles } from "@/scripts/build-tools/project-files";

export const written = "(by the author)";

/** Replaces the placeholders that `new` has left in these files and folders, which `check` reports. */
export function fillPlaceholders(folder: string, places: string[]): void {
  for (const file of sourceFiles(folder, places)) {
    const text = readFileSync(path.join(folder, file), "utf8");
    const filled = text.replaceAll(toWrite.en, written).replaceAll(toWrite.zh, "（作者所写）");
    writeFileAtomic(path.join(folder, file), filled);
  }
}
