import { trackSummaryPath } from "@/lib/contract/track";
import {
  chosenTrack,
  isLocked,
  listStepsLeft,
  stepsAt,
  type Learner,
  type StudyPlan,
} from "../../../_progress/next-step";

/**
 * The URL for a reader who skips a step of their track: the next step that is left, or else the summary.
 * @param number the skipped step's place on the track, from 1
 */
export function findSkipTarget(plan: StudyPlan, learner: Learner, number: number): string {
  const later = chosenTrack(plan, learner)?.steps.slice(number) ?? [];
  const left = listStepsLeft(stepsAt(plan, later.flat()), learner);
  const next = left.find((step) => !isLocked(step, learner));
  return next?.href ?? trackSummaryPath(plan.locale, learner.track);
}
