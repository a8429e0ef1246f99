/** The labs of the first track, and the work of a student who has done only the track's stages. */
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { openBuilt } from "@/lib/content/store/built";
import type { LabManifest } from "@/lib/contract/lab";
import { finishedFiles } from "@/lib/contract/mix";
import type { SourceFiles } from "@/lib/contract/report";
import { labSources, type LabSources } from "@/lib/lab-folder/sources";
import { readManifest, root } from "@/scripts/shared/built-labs";

export interface TrackLab {
  readonly id: string;
  readonly manifest: LabManifest;
  readonly sources: LabSources;
  /** The ids of the stages that the track takes. */
  readonly stages: readonly string[];
  /** The starter, with those stages written. */
  readonly written: SourceFiles;
}

const solutions = path.join(root, "tests", "first-track", "solutions");
const course = await openBuilt().course("en");

export const firstTrack = course.tracks[0]!;

export const centralLabs: readonly TrackLab[] = readdirSync(solutions).map((id) => {
  const manifest = readManifest(id)!;
  const step = firstTrack.steps.find((each) => each.kind === "lab" && each.id === id)!;
  return {
    id,
    manifest,
    sources: labSources(path.join(root, "labs", id), manifest),
    stages: (step.stages ?? manifest.groups).map((stage) => stage.id),
    written: { ...manifest.starter, ...readSolution(id) },
  };
});

/** The files that the track's stages finish. */
export function finishedOnTrack({ manifest, stages, written }: TrackLab): SourceFiles {
  return Object.fromEntries(finishedFiles(manifest, stages).map((file) => [file, written[file]!]));
}

function readSolution(lab: string): SourceFiles {
  const folder = path.join(solutions, lab);
  const files = readdirSync(folder).map((name) => [
    path.basename(name, ".txt"),
    readFileSync(path.join(folder, name), "utf8"),
  ]);
  return Object.fromEntries(files);
}
