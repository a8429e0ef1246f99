/** The lab steps of the built-in tracks, and the work of a student who has done only those. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { SourceFiles } from "@/lib/contract/report";
import type { StepReference } from "@/lib/contract/track";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { readBuiltInCourse } from "@/tests/helpers/built-in-course";

export const course = await readBuiltInCourse();

export interface LabStep {
  readonly lab: string;
  /** The ids of this step's stages and those of the lab's earlier steps, in the lab's order. */
  readonly stages: readonly string[];
}

export function listLabSteps(steps: readonly StepReference[]): LabStep[] {
  const labSteps = steps.filter(({ kind }) => kind === "lab");
  return labSteps.map(({ id: lab }, index) => {
    const { groups } = readManifest(lab)!;
    const soFar = labSteps.slice(0, index + 1).filter(({ id }) => id === lab);
    const taken = soFar.flatMap(({ stages = groups }) => stages.map(({ id }) => id));
    return { lab, stages: groups.map(({ id }) => id).filter((id) => taken.includes(id)) };
  });
}

/** The stages that pass after a step: its own, and those whose code the starter gives. */
export function listPassedStages({ lab, stages }: LabStep): string[] {
  const { groups } = readManifest(lab)!;
  return groups.flatMap(({ id, isGiven }) => (isGiven || stages.includes(id) ? id : []));
}

/** The folder for files that cannot be derived from the reference. It is named after the step's last stage. */
export function findWrittenFolder({ lab, stages }: LabStep): string {
  return path.join("tests", "tracks", "solutions", lab, stages.at(-1)!);
}

export function readWrittenFiles(step: LabStep): SourceFiles {
  const folder = path.join(root, findWrittenFolder(step));
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const files = names.map((name) => [
    path.basename(name, ".txt"),
    readFileSync(path.join(folder, name), "utf8"),
  ]);
  return Object.fromEntries(files);
}
