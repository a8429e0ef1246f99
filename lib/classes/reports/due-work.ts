/** Whether an assignment is due. The next step and a lab's goals both follow this. */
import { listUnderlyingStages } from "@/lib/contract/stage-dependencies";
import { listAssignedStages } from "../model/assigned-stages";
import type { Assignment } from "../model/assignments";
import { type Catalog, findLabOf } from "../model/catalog";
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

/** Whether `work` is a later part of the same lab, which needs the code of `earlier`. */
function buildsOn(catalog: Catalog, work: Assignment, earlier: Assignment): boolean {
  const lab = findLabOf(catalog, work);
  if (!lab || lab !== findLabOf(catalog, earlier)) return false;

  const stages = listAssignedStages(work);
  const earlierStages = listAssignedStages(earlier);
  const position = (id: string): number => lab.groups.findIndex((group) => group.id === id);
  if (Math.max(...earlierStages.map(position)) >= Math.min(...stages.map(position))) return false;
  return listUnderlyingStages(lab, stages).some((id) => earlierStages.includes(id));
}

/**
 * An extension can make a lab's first part due after its second. This moves a part that is due in
 * front of those that build on it, and otherwise keeps the order.
 */
export function putEarlierPartsFirst<Work extends AssignedWork>(
  catalog: Catalog,
  work: readonly Work[],
  now: number,
): Work[] {
  const due = work.filter((each) => isWorkDue(each, now));
  const ordered = new Set<Work>();
  function add(each: Work): void {
    if (ordered.has(each)) return;
    const others = due.includes(each) ? due : [];
    for (const other of others)
      if (buildsOn(catalog, each.assignment, other.assignment)) add(other);
    ordered.add(each);
  }

  for (const each of work) add(each);
  return [...ordered];
}
