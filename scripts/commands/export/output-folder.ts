/** The folder that `reconcile export` writes. Only files of an earlier export are ever deleted from it. */
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";

/** Marks the root of an export, and lists the files and folders there that belong to it. */
export const markerFile = "reconcile-export.json";
/** The new export is written here first, so a failure leaves the earlier one intact. */
const stagingFolder = ".reconcile-partial";

/** Throws unless the folder is missing, empty or an earlier export. Returns its entries. */
export function checkOutputFolder(folder: string): { exported: string[]; others: string[] } {
  const present = entriesOf(folder);
  const listed = present.includes(markerFile) ? readMarker(folder) : undefined;
  if (!listed && present.length > 0) {
    throw new Error(
      `${folder} is not empty, and is not an earlier export. Nothing was changed. Name a new or empty folder.`,
    );
  }
  return {
    exported: present.filter((name) => listed?.includes(name)),
    others: present.filter((name) => name !== markerFile && !listed?.includes(name)),
  };
}

/**
 * Replaces the earlier export with what `write` puts into the folder that it is given. Entries that
 * were added since, such as `.git` or `CNAME`, stay.
 */
export async function writeOutputFolder<T>(
  folder: string,
  write: (target: string) => Promise<T>,
): Promise<T> {
  const staging = path.join(folder, stagingFolder);
  const remove = (file: string) => rmSync(file, { recursive: true, force: true });
  remove(staging);
  mkdirSync(staging, { recursive: true });
  try {
    const result = await write(staging);
    const entries = readdirSync(staging);
    const { exported, others } = checkOutputFolder(folder);
    const taken = others.find((name) => entries.includes(name));
    if (taken) {
      throw new Error(
        `It would overwrite ${path.join(folder, taken)}, which is not from an earlier export. Move that away first.`,
      );
    }
    for (const name of exported) remove(path.join(folder, name));
    writeFileSync(path.join(staging, markerFile), `${JSON.stringify({ entries })}\n`);
    // The marker comes first, so that the next export knows all entries if this one is killed.
    for (const name of [markerFile, ...entries])
      renameSync(path.join(staging, name), path.join(folder, name));
    return result;
  } finally {
    remove(staging);
  }
}

function entriesOf(folder: string): string[] {
  try {
    return readdirSync(folder).filter((name) => name !== stagingFolder);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT") return [];
    throw new Error(`${folder} cannot be used as a folder (${code}). Name another one.`, {
      cause: error,
    });
  }
}

function readMarker(folder: string): string[] | undefined {
  try {
    const { entries } = JSON.parse(readFileSync(path.join(folder, markerFile), "utf8"));
    return Array.isArray(entries) ? entries : undefined;
  } catch {
    return undefined;
  }
}
