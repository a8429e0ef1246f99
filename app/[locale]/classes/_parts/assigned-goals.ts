import type { LabAgenda } from "@/lib/classes/reports/agenda";
import type { Goal } from "@/lib/contract/goal";
import { selectStages, type StageReference } from "@/lib/contract/split-stages";

/** A student's assignments of one lab as goals, by due date. */
export function listAssignedGoals(
  work: LabAgenda["work"],
  stages: readonly StageReference[],
): Goal[] {
  return work.map(({ assignment, result }) => {
    const named = selectStages(
      stages,
      assignment.kind === "stage" ? [assignment.stage] : assignment.stages,
    );
    const { score, maximum, settled, basis } = result;
    return {
      kind: "assignment",
      // If the lab has none of the assigned stages any more, only a pass of all of it counts.
      stages: (named.length > 0 ? named : stages).map(({ id }) => id),
      assignment: {
        id: assignment.id,
        points: basis === "excused" ? undefined : { score, maximum },
        hasPartialCredit: assignment.partialCredit,
        isSettled: settled,
      },
    };
  });
}
