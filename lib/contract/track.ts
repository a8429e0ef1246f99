import { hasExposedBug, wasRefused } from "./break-it";
import type { EvidenceByLab } from "./evidence";
import type { EndingChapterId, FinaleId } from "./finale";
import { isMissionDone } from "./mission";
import type { StageReference } from "./split-stages";
import { areAllFinished, areFinished, computeLabStatus } from "./stage-status";

/** A path through a part of the course, in one language. */
export interface Track {
  readonly id: string;
  readonly title: string;
  /** Who the track is for, and what they get from it. */
  readonly audience: string;
  readonly minutes: number;
  readonly steps: readonly TrackStep[];
  /** False if it has no lab, and no mission that needs code. */
  readonly needsCode: boolean;
  /** The steps of each earlier version. A student who has done one version has finished the track. */
  readonly formerSteps?: readonly (readonly StepReference[])[];
  readonly ending?: TrackEnding;
}

/** A final mission is the track's last step. A demonstration or a finale follows the steps. */
export type TrackEnding = { readonly title: string; readonly href: string } & (
  | { readonly kind: "finale"; readonly id: FinaleId; readonly chapter?: EndingChapterId }
  | { readonly kind: "mission" | "demonstration"; readonly id: string }
);

export interface TrackStep {
  readonly kind: "lesson" | "lab" | "mission" | "break-it";
  /** An exercise "Break it" has the id of its lab. */
  readonly id: string;
  readonly title: string;
  /** Set if the title is not translated yet: its language tag. */
  readonly lang?: string;
  readonly href: string;
  readonly minutes: number;
  /** Only if the step is a part of a lab: its stages. */
  readonly stages?: readonly TrackStage[];
  /** Only if the step is a whole lab: all of its stages. */
  readonly allStages?: readonly StageReference[];
}

export interface TrackStage extends StageReference {
  /** Its place in the lab, from 1. */
  readonly number: number;
  readonly minutes: number;
}

/** The part of a student's progress that decides which steps are done. */
export interface TrackProgress {
  readonly lessons: readonly string[];
  readonly evidence: EvidenceByLab;
}

/** A step without its texts. A lab without `stages` is the whole lab. */
export interface StepReference extends Pick<TrackStep, "kind" | "id" | "allStages"> {
  readonly stages?: readonly StageReference[];
}

/** A link to the reader's next step. */
export interface StepLink {
  readonly label: string;
  readonly href: string;
}

/** The main action after a step. */
export interface NextAction extends StepLink {
  /** A sentence that says that the reader has finished their track. */
  readonly finished?: string;
  /** A second choice at the end of a track. */
  readonly other?: StepLink | undefined;
}

export function isStepDone(step: StepReference, progress: TrackProgress): boolean {
  if (step.kind === "lesson") return progress.lessons.includes(step.id);
  if (step.kind === "mission") return isMissionDone(step.id, progress);
  if (step.kind === "break-it") return hasExposedBug(step.id, progress.evidence);
  const stages = step.stages ?? step.allStages ?? [];
  const status = computeLabStatus({ id: step.id, stages }, progress.evidence);
  return step.stages ? areFinished(status, [...status.stages.keys()]) : areAllFinished(status);
}

/** Whether the reader still has to do a step. An exercise that was withheld from them is passed over. */
export function isStepLeft(step: StepReference, progress: TrackProgress): boolean {
  const isWithheld = step.kind === "break-it" && wasRefused(step.id, progress.evidence);
  return !isWithheld && !isStepDone(step, progress);
}

/**
 * `new`: the reader finished an earlier version of the track, which lacked it. `withheld`: see
 * {@link isStepLeft}. `skipped`: it is a lesson on basics, and the reader has gone past it.
 */
export type StepStatus = "done" | "open" | "new" | "withheld" | "skipped";

/** The page that sums up a reader's work on a track. */
export const trackSummaryPath = (locale: string, track: string): string =>
  `/${locale}/tracks/${track}/summary`;

/** Names a lesson, a mission, an exercise, a lab, or one stage of a lab. */
export const stepKey = (kind: TrackStep["kind"], id: string, stage?: string): string =>
  `${kind}:${id}${stage ? `/${stage}` : ""}`;
