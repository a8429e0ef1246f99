/** Judges an attempt by the stages that a class has assigned. Other stages don't count. */
import { judgeGoal } from "@/lib/contract/goal-verdict";
import { listAssignedStages } from "../model/assigned-stages";
import type { Assignment } from "../model/assignments";
import type { Catalog } from "../model/catalog";
import { findFirstFailure, type StageFailure } from "../scoring/failures";
import { computeAttemptStatus, listPassedStages } from "../scoring/passed-stages";
import { fulfills, isOpen } from "../scoring/result";
import type { Attempt } from "../scoring/summary";
import { listAssignedGoals } from "./assigned-goals";
import type { AssignedWork } from "./due-work";

export interface AttemptVerdict {
  readonly assignment: Assignment;
  /** `unfinished`: stages are left, and none of them is known to have a mistake. */
  readonly result: "complete" | "unfinished" | "failed";
  /** The ids of the assigned stages that the attempt passes. */
  readonly passed: readonly string[];
  /** Its first failure within the assigned stages, other than one for lack of code. */
  readonly failure?: StageFailure | undefined;
}

export function judgeAttempt(attempt: Attempt, assignment: Assignment): AttemptVerdict {
  const passed = listPassedStages(assignment.assignedStages, [attempt]);
  if (fulfills(attempt, assignment)) return { assignment, result: "complete", passed };
  const failure = findFirstFailure(attempt, listAssignedStages(assignment));
  return { assignment, result: failure?.isBegun ? "failed" : "unfinished", passed, failure };
}

/**
 * Finds the assignment that an attempt is about, by the same rule as the lab's page.
 * @param work the student's assignments of the attempt's lab, by due date. There is at least one
 */
export function chooseAssignment(
  catalog: Catalog,
  attempt: Attempt,
  work: readonly Omit<AssignedWork, "class">[],
  classRow: AssignedWork["class"],
): Assignment {
  const open = work.filter(({ assignment }) => isOpen(assignment, Date.now()));
  const listed = (open.length > 0 ? open : work).map((each) => ({ ...each, class: classRow }));
  const [first, ...others] = listAssignedGoals(catalog, listed);
  const status = computeAttemptStatus(catalog.labs.get(attempt.lab)?.groups ?? [], [attempt]);
  const facts = { faulty: attempt.faulty, submission: attempt.id };
  const { goal } = judgeGoal([first!, ...others], status, facts);
  return work.find(({ assignment }) => assignment.id === goal.assignment?.id)!.assignment;
}
