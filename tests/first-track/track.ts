/** The labs of the first track, and the work of a student who has done only the track's stages. */
import path from "node:path";
import { listFinaleLabs } from "@/lib/contract/finale";
import type { LabManifest } from "@/lib/contract/lab";
import { finishedFiles } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import { labSources, type LabSources } from "@/lib/lab-folder/sources";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { course, listLabSteps, listPassedStages, readWrittenFiles } from "@/tests/tracks/steps";

export interface TrackLab {
  readonly id: string;
  readonly manifest: LabManifest;
  readonly sources: LabSources;
  /** The ids of the stages that the track takes. */
  readonly stages: readonly string[];
  /** Those, and the given stages, which pass with them. */
  readonly passed: readonly string[];
  /** The starter, with those stages written. */
  readonly written: SourceFiles;
}

export const firstTrack = course.tracks[0]!;

export const centralLabs: readonly TrackLab[] = listFinaleLabs("components").map((id) => {
  const manifest = readManifest(id)!;
  const step = listLabSteps(firstTrack.steps).findLast(({ lab }) => lab === id)!;
  return {
    id,
    manifest,
    sources: labSources(path.join(root, "labs", id), manifest),
    stages: step.stages,
    passed: listPassedStages(step),
    written: { ...manifest.starter, ...readWrittenFiles(step) },
  };
});

/** The files that the track's stages finish. */
export function finishedOnTrack({ manifest, passed, written }: TrackLab): SourceFiles {
  return Object.fromEntries(finishedFiles(manifest, passed).map((file) => [file, written[file]!]));
}
