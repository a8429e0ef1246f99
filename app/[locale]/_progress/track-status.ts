/** How far a reader is on a track. Every page that calls a track finished asks this file. */
import { isStepDone, type StepStatus } from "@/lib/contract/track";
import {
  isDone,
  listStepsLeft,
  nextOnTrack,
  stepsAt,
  type Learner,
  type Step,
  type StudyPlan,
} from "./next-step";

export interface TrackStatus {
  /** The reader has done its steps, or those of an earlier version. */
  readonly isFinished: boolean;
  /** The status of each step, in order. */
  readonly steps: readonly StepStatus[];
  /** The first lesson, stage, mission or exercise that is left. */
  readonly firstLeft: Step | undefined;
  readonly minutes: number;
  readonly minutesLeft: number;
}

const sumMinutes = (steps: readonly Step[]): number =>
  steps.reduce((sum, { minutes }) => sum + minutes, 0);

/** @param id the id of one of the plan's tracks */
export function computeTrackStatus(plan: StudyPlan, learner: Learner, id: string): TrackStatus {
  const { steps = [], formerSteps = [] } = plan.tracks[id] ?? {};
  const route = stepsAt(plan, steps.flat());
  const left = listStepsLeft(route, learner);
  // A version is empty if the course has left out all of its steps.
  const isVersionDone = (indexes: readonly number[]): boolean =>
    indexes.length > 0 && listStepsLeft(stepsAt(plan, indexes), learner).length === 0;
  const isFinished = left.length === 0 || formerSteps.some(isVersionDone);

  function findStatus(parts: readonly Step[]): StepStatus {
    if (parts.some((part) => left.includes(part))) return isFinished ? "new" : "open";
    if (!parts.every((part) => isDone(part, learner))) return "skipped";
    const isWithheld = ({ kind, id }: Step): boolean =>
      kind === "break-it" && !isStepDone({ kind, id }, learner);
    return parts.some(isWithheld) ? "withheld" : "done";
  }

  return {
    isFinished,
    steps: steps.map((indexes) => findStatus(stepsAt(plan, indexes))),
    firstLeft: left[0],
    minutes: sumMinutes(route),
    minutesLeft: sumMinutes(left),
  };
}

/** A reader who follows the track goes on from where they are. Any other starts at the first step that they have not done. */
export function findStepToOpen(plan: StudyPlan, learner: Learner, id: string): Step | undefined {
  if (learner.track === id) return nextOnTrack(plan, learner);
  return computeTrackStatus(plan, learner, id).firstLeft;
}

/**
 * Suggests the unfinished track that builds most on the reader's work, which is the one of which
 * they have done the most minutes. Among equal ones, it is the first in the course.
 * @param current the id of the track that the reader comes from
 */
export function suggestTrack(
  plan: StudyPlan,
  learner: Learner,
  current: string,
): string | undefined {
  const others = Object.keys(plan.tracks)
    .filter((id) => id !== current)
    .map((id) => ({ id, ...computeTrackStatus(plan, learner, id) }))
    .filter(({ isFinished }) => !isFinished);
  const countDone = ({ minutes, minutesLeft }: TrackStatus): number => minutes - minutesLeft;
  return others.toSorted((a, b) => countDone(b) - countDone(a))[0]?.id;
}
