import { listAssignedStages } from "@/lib/classes/model/assigned-stages";
import type { LabAgenda } from "@/lib/classes/reports/agenda";
import type { Goal } from "@/lib/contract/goal";

/** A student's assignments of one lab as goals, by due date. Work that an instructor has excused or scored by hand counts only if there is no other. */
export function listAssignedGoals(work: LabAgenda["work"]): Goal[] {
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
