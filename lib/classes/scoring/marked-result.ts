/** Computes the result in a column that is marked by hand. */
import { marksOf } from "../basics/rubric";
import type { Assignment } from "../model/assignments";
import type { Result } from "./result";

/** A score that the staff have entered for one student, or their decision to excuse the student. */
export interface AdjustmentEntry {
  readonly memberId: string;
  /** Null for an excuse. */
  readonly hundredths: number | null;
  readonly marks: string | null;
  readonly reason: string;
}

/**
 * A student's result in a column that is marked by hand. A missing score never turns into a zero.
 * @param entry the adjustment that applies now
 */
export function markedResult({ points }: Assignment, entry: AdjustmentEntry | undefined): Result {
  const unmarked: Result = {
    status: "unmarked",
    basis: "pending",
    counts: false,
    score: 0,
    maximum: points,
    earned: 0,
    // The student has nothing to hand in on this site.
    settled: true,
    dueAt: null,
    extended: false,
    attempts: 0,
    stagesPassed: 0,
    stuck: false,
    mostlyReference: false,
    openedReference: false,
  };
  if (!entry) return unmarked;
  if (entry.hundredths === null) return { ...unmarked, status: "excused", basis: "excused" };
  // The column's maximum may have been lowered since the score was entered.
  const score = Math.min(entry.hundredths / 100, points);
  return {
    ...unmarked,
    status: "marked",
    basis: "work",
    counts: true,
    score,
    earned: score,
    marks: marksOf(entry),
    comment: entry.reason,
  };
}
