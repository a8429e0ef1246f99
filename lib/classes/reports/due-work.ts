/** Whether an assignment is due. The next step and a lab's goals both follow this. */
import type { Assignment } from "../model/assignments";
import type { Result } from "../scoring/result";
import { canStillEarn } from "../scoring/stage-progress";

export interface AssignedWork {
  readonly assignment: Assignment;
  readonly result: Result;
  readonly class: { readonly timeZone: string };
}

/** Work is due while it is unfinished, and finishing it would earn points. */
export function isWorkDue(work: AssignedWork, now: number): boolean {
  const { assignment, result } = work;
  // Work on hold has been handed in, and the server or an instructor has yet to decide.
  if (result.settled || result.hold) return false;

  return canStillEarn(assignment, result, now, work.class.timeZone);
}
