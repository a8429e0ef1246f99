import { isMissionDone } from "./mission";

/** A path through a part of the course, in one language. */
export interface Track {
  readonly id: string;
  readonly title: string;
  /** Who the track is for, and what they get from it. */
  readonly audience: string;
  readonly minutes: number;
  readonly steps: readonly TrackStep[];
}

export interface TrackStep {
  readonly kind: "lesson" | "lab" | "mission";
  readonly id: string;
  readonly title: string;
  /** Set if the title is not translated yet: its language tag. */
  readonly lang?: string;
  readonly href: string;
  readonly minutes: number;
  /** Only if the step is a part of a lab: its stages, numbered from 1 as in the lab. */
  readonly stages?: readonly { readonly id: string; readonly number: number }[];
}

/** The part of a student's progress that decides which steps are done. */
export interface TrackProgress {
  readonly lessons: readonly string[];
  readonly passed: readonly string[];
  readonly verified: readonly string[];
  /** Each as `lab/stage`. */
  readonly stages: readonly string[];
}

export function isStepDone(step: TrackStep, progress: TrackProgress): boolean {
  if (step.kind === "lesson") return progress.lessons.includes(step.id);
  if (step.kind === "mission") return isMissionDone(step.id, progress);
  if (progress.passed.includes(step.id) || progress.verified.includes(step.id)) return true;
  return step.stages?.every(({ id }) => progress.stages.includes(`${step.id}/${id}`)) ?? false;
}

/**
 * The first step that is not done, or undefined when all are. Not everybody marks a lesson as read,
 * so a lesson comes last once the student has started on the lab after it.
 */
export function nextInTrack(
  steps: readonly TrackStep[],
  progress: TrackProgress,
): TrackStep | undefined {
  const isStarted = (step: TrackStep | undefined) =>
    step?.kind === "lab" &&
    (isStepDone(step, progress) || progress.stages.some((done) => done.startsWith(`${step.id}/`)));
  const open = steps.filter((step) => !isStepDone(step, progress));
  const isBehind = (step: TrackStep) =>
    step.kind === "lesson" && isStarted(steps[steps.indexOf(step) + 1]);
  return open.find((step) => !isBehind(step)) ?? open[0];
}
