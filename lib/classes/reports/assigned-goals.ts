import type { Goal } from "@/lib/contract/goal";
import { listUnderlyingStages } from "@/lib/contract/stage-dependencies";
import { listAssignedStages } from "../model/assigned-stages";
import { type Catalog, findLabOf } from "../model/catalog";
import { type AssignedWork, isWorkDue, putEarlierPartsFirst } from "./due-work";

function listStages(work: readonly AssignedWork[]): string[] {
  return work.flatMap(({ assignment }) => listAssignedStages(assignment));
}

/**
 * A student's assignments of one lab as goals, by due date, with the closed ones last. Work that an
 * instructor has excused or scored by hand counts only if there is no other.
 */
export function listAssignedGoals(catalog: Catalog, work: readonly AssignedWork[]): Goal[] {
  const now = Date.now();
  const asked = work.filter(({ result }) => !result.settled || result.doneAt !== undefined);
  const listed = asked.length > 0 ? asked : work;
  const closed = listed.filter((each) => !each.result.settled && !isWorkDue(each, now));
  const others = listed.filter((each) => !closed.includes(each));
  // Excused work earns nothing more either. Work on hold is not due, but may yet earn points.
  const withoutPoints = listStages(work.filter((each) => !others.includes(each)));
  const heldStages = listStages(closed.filter(({ result }) => result.hold));
  const closedStages = withoutPoints.filter((id) => !heldStages.includes(id));

  return [...putEarlierPartsFirst(catalog, others, now), ...closed].map((each) => {
    const { assignment } = each;
    const { score, maximum, settled, basis, dueAt, doneAt, attemptId, lostStages } = each.result;
    const stages = listAssignedStages(assignment);
    const lab = findLabOf(catalog, assignment);
    const mayNeedClosed = lab && withoutPoints.length > 0 && isWorkDue(each, now);
    const underlying = mayNeedClosed ? listUnderlyingStages(lab, stages) : undefined;

    return {
      kind: "assignment",
      stages,
      assignment: {
        id: assignment.id,
        points: basis === "excused" ? undefined : { score, maximum },
        hasPartialCredit: assignment.partialCredit,
        isSettled: settled,
        isClosed: closed.includes(each),
        buildsOn: underlying?.filter((id) => closedStages.includes(id)),
        dueAt: dueAt ?? undefined,
        completedBy: doneAt === undefined ? undefined : attemptId,
        lostStages,
      },
    };
  });
}
