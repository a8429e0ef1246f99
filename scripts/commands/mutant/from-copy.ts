import path from "node:path";
import type { SourceFiles } from "@/lib/contract/report";
import { readText } from "@/lib/files";
import { loadDefinition } from "@/lib/grader/publish/definition";
import { root as platform } from "../../launcher/root.mjs";
import { MutantRefused, saveMutant, type Description } from "./mutant-file";

/**
 * Saves the differences between solution/ and an edited copy of it as a mutant. It needs no git.
 *
 * @param copy a folder with some or all of the solution's files
 * @throws MutantRefused
 */
export async function writeMutantFromCopy(
  folder: string,
  name: string,
  copy: string,
  description?: Description,
): Promise<string> {
  const editable = await editableFiles(folder);
  const reference = Object.fromEntries(
    editable.map((file) => [file, readText(path.join(folder, "solution", file)) ?? ""]),
  );

  const edited = editedFiles(reference, copy);
  if (Object.keys(edited).length === 0) {
    throw new MutantRefused(
      `${copy} has no edited copy of ${editable.join(" or ")}. Copy solution/ there, and write the mistake into the copy.`,
    );
  }

  return saveMutant(folder, { name, description, reference, edited });
}

/** The paths of the files that a lab's students edit. */
export async function editableFiles(folder: string): Promise<string[]> {
  const { files } = await loadDefinition(platform, folder);
  return files.filter(({ readonly }) => !readonly).map((file) => file.path);
}

/** The files in a folder that differ from the reference's files of the same names. */
export function editedFiles(reference: SourceFiles, folder: string): SourceFiles {
  const entries = Object.entries(reference).flatMap(([file, before]) => {
    const after = readText(path.join(folder, file)) ?? before;
    return after === before ? [] : [[file, after] as const];
  });

  return Object.fromEntries(entries);
}
