import { existsSync } from "node:fs";
import path from "node:path";
import { starterPath, type LabDefinition, type LabFile } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import type { Mutant } from "@/lib/grader/mutant";
import { loadDefinition } from "@/lib/grader/publish/definition";
import { readText } from "@/lib/files";
import { readMutants, type SpoiledMutant } from "./mutants";
import { reportMissing } from "@/lib/grader/publish/lab-error";
export { labIds } from "./ids";

/** What a lab's folder holds. */
export interface LabSources {
  readonly definition: LabDefinition;
  readonly folder: string;
  readonly starter: SourceFiles;
  readonly solution: SourceFiles;
  /** A second correct solution with another design, if the lab has one in alternative/. */
  readonly alternative?: SourceFiles;
  readonly mutants: readonly Mutant[];
  readonly spoiled: readonly SpoiledMutant[];
}

function readRequiredText(folder: string, file: string): string {
  const text = readText(path.join(folder, file));
  if (text === undefined) throw reportMissing(folder, file);
  return text;
}

/** @throws Error that names the file, when something is missing */
export async function readLab(root: string, id: string): Promise<LabSources> {
  return labSources(path.join(root, "labs", id), await readDefinition(root, id));
}

export function readDefinition(root: string, id: string): Promise<LabDefinition> {
  return loadDefinition(root, path.join(root, "labs", id));
}

/** @throws Error that names the file, when something is missing */
export function labSources(folder: string, definition: LabDefinition): LabSources {
  const read = (from: (file: LabFile) => string, files = definition.files): SourceFiles =>
    Object.fromEntries(files.map((file) => [file.path, readRequiredText(folder, from(file))]));
  const starter = read(starterPath);
  const editable = definition.files.filter((file) => !file.readonly);
  const editableSolution = read((file) => `solution/${file.path}`, editable);
  // Read-only files are stored once, outside solution/, so the solution takes them from the
  // starter.
  return {
    definition,
    folder,
    starter,
    solution: { ...starter, ...editableSolution },
    ...(editable.some((file) => existsSync(path.join(folder, "alternative", file.path))) && {
      alternative: { ...starter, ...read((file) => `alternative/${file.path}`, editable) },
    }),
    ...readMutants(folder, editableSolution),
  };
}
