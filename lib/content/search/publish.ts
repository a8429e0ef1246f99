import { hash } from "node:crypto";
import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import { searchFiles, type SearchSource } from "@/lib/search/index-file";

/** Below public/. */
export const searchFolder = "_reconcile/search";

/**
 * Writes an index into a subfolder that is named after its input. Browsers can therefore cache it,
 * and a build skips a language whose texts have not changed.
 *
 * @param indexer a digest of the code that builds the index
 * @returns the subfolder's name
 */
export function publishSearch(folder: string, source: SearchSource, indexer: string): string {
  const input = JSON.stringify([indexer, source]);
  const name = hash("sha256", input).slice(0, 16);
  const target = path.join(folder, name);
  if (existsSync(target)) return name;
  // Renamed at the end, so that an interrupted build leaves no partial index.
  mkdirSync(`${target}.new`, { recursive: true });
  for (const [file, value] of Object.entries(searchFiles(source)))
    writeFileSync(path.join(`${target}.new`, file), JSON.stringify(value));
  renameSync(`${target}.new`, target);
  return name;
}
