/** How far a reader is on a track. Every page that calls a track finished asks this file. */
import { isStepDone, type StepStatus } from "@/lib/contract/track";
import {
  isDone,
  isLocked,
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
    firstLeft: left.find((step) => !isLocked(step, learner)) ?? left[0],
    minutes: sumMinutes(route),
    minutesLeft: sumMinutes(left),
  };
}

/** A reader who follows the track goes on from where they are. Any other starts at the first step that they have not done. */
export function findStepToOpen(plan: StudyPlan, learner: Learner, id: string): Step | undefined {
  if (learner.track === id) return nextOnTrack(plan, learner);
  return computeTrackStatus(plan, learner, id).firstLeft;
}

/** A tour only samples the course: each of its lessons and stages is on another track too. */
function isTour(plan: StudyPlan, id: string): boolean {
  const listSteps = (track: string): Step[] => stepsAt(plan, plan.tracks[track]!.steps.flat());
  const others = Object.keys(plan.tracks).filter((track) => track !== id);
  const elsewhere = new Set(others.flatMap(listSteps));
  const taught = listSteps(id).filter(({ kind }) => kind === "lesson" || kind === "lab");
  return taught.length > 0 && taught.every((step) => elsewhere.has(step));
}

/**
 * Suggests a track that is no tour, and whose ending is still ahead. Of those, it takes the one of
 * which the reader has done the most minutes. Among equal ones, it is the first in the course.
 * @param current the id of the track that the reader comes from
 */
export function suggestTrack(
  plan: StudyPlan,
  learner: Learner,
  current: string,
): string | undefined {
  const tracks = Object.entries(plan.tracks).map(([id, { ending }]) => ({
    id,
    ending,
    ...computeTrackStatus(plan, learner, id),
  }));
  const behind = tracks.filter(({ id, isFinished }) => id === current || isFinished);
  const reached = behind.flatMap(({ ending }) => ending?.href ?? []);

  function isEndingAhead({ ending, steps }: (typeof tracks)[number]): boolean {
    if (!ending) return true;
    if (ending.isStep) return steps.at(-1) !== "done";
    // A whole finale includes each of its chapters.
    return !reached.some((href) => ending.href === href || ending.href.startsWith(`${href}#`));
  }

  const others = tracks.filter(
    (track) => !behind.includes(track) && isEndingAhead(track) && !isTour(plan, track.id),
  );
  const countDone = ({ minutes, minutesLeft }: TrackStatus): number => minutes - minutesLeft;
  return others.toSorted((a, b) => countDone(b) - countDone(a))[0]?.id;
}
