import type { Candidate } from "./candidate";
import { podPriority, podStartTime } from "./pods";

/**
 * Stage 3. Returns the node where preemption does the least harm. Returns the first one if several
 * are tied, and undefined if there are no candidates.
 */
export function pickOneNodeForPreemption(candidates: readonly Candidate[]): Candidate | undefined {
  throw new Error("not written yet: pickOneNodeForPreemption");
}
