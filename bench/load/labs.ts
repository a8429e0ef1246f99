import path from "node:path";
import type { SourceFiles } from "@/lib/contract/report";
import { applyMutant } from "@/lib/grader/mutant";
import { labIds, readLab } from "@/lib/lab-folder/sources";

/** The code that simulated students submit for a lab. */
export interface LabCode {
  readonly id: string;
  /** The paths of the files that a student edits. */
  readonly editable: readonly string[];
  readonly stages: readonly string[];
  readonly solution: SourceFiles;
  /** Solutions with one mistake each: the lab's mutants. */
  readonly mistakes: readonly SourceFiles[];
}

const root = path.join(import.meta.dirname, "..", "..");

export async function labCode(id: string): Promise<LabCode> {
  const { definition, solution, mutants } = await readLab(root, id);
  return {
    id,
    editable: definition.files.filter((file) => !file.readonly).map((file) => file.path),
    stages: Object.keys(definition.stages),
    solution,
    mistakes: mutants.map((mutant) => applyMutant(solution, mutant)),
  };
}

export function allLabs(): Promise<LabCode[]> {
  return Promise.all(labIds(root).map(labCode));
}

/** The item whose turn it is when `items` are dealt out in a circle. */
export function inTurn<T>(items: readonly T[], turn: number): T {
  return items[turn % items.length] as T;
}
