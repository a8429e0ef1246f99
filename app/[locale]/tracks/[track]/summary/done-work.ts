/** Selects the part of a track's work that the reader has done. */
import type { StageReference } from "@/lib/contract/split-stages";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { isStepDone, type TrackProgress } from "@/lib/contract/track";

export interface LabWork {
  readonly id: string;
  readonly title: string;
  readonly href: string;
  /** All of the lab's stages, also those that are not on the track. */
  readonly stages: readonly (StageReference & { readonly title: string })[];
  /** The ids of the stages on the track. */
  readonly asked: readonly string[];
  /** The lab's descriptions of what a student has built, each with the stages that it needs. The largest is first. */
  readonly results: readonly { readonly stages: readonly string[]; readonly text: string }[];
}

/** A mission or an exercise "Break it". */
export interface Problem {
  readonly kind: "mission" | "break-it";
  readonly id: string;
  readonly title: string;
  readonly href: string;
}

export interface TrackWork {
  /** The ids of the lessons. */
  readonly lessons: readonly string[];
  readonly labs: readonly LabWork[];
  readonly problems: readonly Problem[];
}

export interface BuiltLab extends LabWork {
  readonly passed: LabWork["stages"];
  /** Absent unless the reader has passed every stage that a description needs. */
  readonly description: string | undefined;
}

export interface DoneWork extends TrackWork {
  readonly labs: readonly BuiltLab[];
}

export function selectDoneWork(work: TrackWork, progress: TrackProgress): DoneWork {
  const labs = work.labs.map((lab): BuiltLab => {
    const { done } = computeLabStatus(lab, progress.evidence);
    const result = lab.results.find(({ stages }) => stages.every((id) => done.includes(id)));
    const passed = lab.stages.filter(({ id }) => lab.asked.includes(id) && done.includes(id));
    return { ...lab, passed, description: result?.text };
  });
  return {
    lessons: work.lessons.filter((id) => progress.lessons.includes(id)),
    labs: labs.filter(({ passed }) => passed.length > 0),
    problems: work.problems.filter((problem) => isStepDone(problem, progress)),
  };
}
