/** The six central labs, as release 1.3 had them and as they are now. */
import type { SourceFiles } from "@/lib/contract/report";
import { readManifest } from "@/scripts/shared/built-labs";
import { fixture } from "../release-files";
import type { RecutLab, ReleasedCourse, ReleasedLab } from "../v1.2/labs";

interface EighthLab extends ReleasedLab {
  /** The stage that each split stage was a part of. */
  readonly splitFrom: Readonly<Record<string, string>>;
  /** The starter, with the stages of the first track written. */
  readonly onTrack: SourceFiles;
}

export interface CentralLab extends RecutLab {
  readonly released: EighthLab;
}

export const releasedCourse: ReleasedCourse<EighthLab> = JSON.parse(
  fixture("v1.3", "course.json").toString(),
) as ReleasedCourse<EighthLab>;

export const centralLabs: readonly CentralLab[] = Object.entries(releasedCourse.labs).map(
  ([id, released]) => ({ id, released, current: readManifest(id)! }),
);

/** The stages of 1.3 that a track's step named. Without `named`, the step is the whole lab. */
export function listStepStages({ released }: CentralLab, named = released.stages): string[] {
  const { stages, splitFrom } = released;
  return stages.filter((id) => named.includes(id) || named.includes(splitFrom[id] ?? id));
}

/** How many stages each half-done draft passed, from the first. */
const halfDone: Readonly<Record<string, number>> = {
  workqueue: 5,
  informer: 8,
  scheduler: 3,
  "admission-chain": 4,
  "raft-election": 3,
  "raft-log": 4,
};

export function listHalfDoneStages({ id, released }: CentralLab): string[] {
  return released.stages.slice(0, halfDone[id]);
}
