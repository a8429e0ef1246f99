/**
 * Which work counted before release 2.0. A class that was archived by then keeps these rules for
 * the results that it has not stored. A running one leaves them in ../course/current-rules.ts.
 */
import { sum } from "d3-array";
import type { Assignment } from "../model/assignments";
import { isOpen, type Result, roundToHundredths } from "./result";

/** Turns a result into the one that those releases computed from the same work. */
export function toFormerResult(assignment: Assignment, result: Result, now: number): Result {
  const { basis, hold, marks, maximum } = result;
  const counted: Result = { ...result, basis: "work", counts: true };
  const pending: Result = { ...result, basis: "pending", counts: false };
  if (basis === "excused") return result;
  if (basis === "override") return { ...result, counts: true };

  if (assignment.kind === "manual") {
    if (result.status === "unmarked") return pending;
    const entered = marks?.length ? sum(marks, ({ score }) => score) : result.score;
    const score = Math.min(roundToHundredths(entered), maximum);
    return { ...counted, score, earned: score };
  }
  if (assignment.kind === "exam") {
    if (hold === "verifying") return { ...pending, score: 0, earned: 0 };
    return hold ? pending : result;
  }
  if (hold) return pending;
  if (basis === "overdue") return { ...result, counts: true };
  const hasWork = result.doneAt !== undefined || (result.dueAt === null && result.earned > 0);
  return hasWork && isOpen(assignment, now) ? counted : pending;
}
