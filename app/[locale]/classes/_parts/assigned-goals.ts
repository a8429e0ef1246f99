import { listAssignedStages } from "@/lib/classes/model/assigned-stages";
import type { LabAgenda } from "@/lib/classes/reports/agenda";
import type { Goal } from "@/lib/contract/goal";

/** A student's assignments of one lab as goals, by due date. */
export function listAssignedGoals(work: LabAgenda["work"]): Goal[] {
  return work.map(({ assignment, result }) => {
    const { score, maximum, settled, basis } = result;
    return {
      kind: "assignment",
      stages: listAssignedStages(assignment),
      assignment: {
        id: assignment.id,
        points: basis === "excused" ? undefined : { score, maximum },
        hasPartialCredit: assignment.partialCredit,
        isSettled: settled,
      },
    };
  });
}
