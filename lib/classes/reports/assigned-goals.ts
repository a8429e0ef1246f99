import type { Goal } from "@/lib/contract/goal";
import { listAssignedStages } from "../model/assigned-stages";
import type { Assignment } from "../model/assignments";
import type { Result } from "../scoring/result";

export interface AssignedWork {
  readonly assignment: Assignment;
  readonly result: Result;
}

/** A student's assignments of one lab as goals, by due date. Work that an instructor has excused or scored by hand counts only if there is no other. */
export function listAssignedGoals(work: readonly AssignedWork[]): Goal[] {
  const asked = work.filter(({ result }) => !result.settled || result.doneAt !== undefined);
  return (asked.length > 0 ? asked : work).map(({ assignment, result }) => {
    const { score, maximum, settled, basis, doneAt, attemptId } = result;
    return {
      kind: "assignment",
      stages: listAssignedStages(assignment),
      assignment: {
        id: assignment.id,
        points: basis === "excused" ? undefined : { score, maximum },
        hasPartialCredit: assignment.partialCredit,
        isSettled: settled,
        completedBy: doneAt === undefined ? undefined : attemptId,
      },
    };
  });
}
