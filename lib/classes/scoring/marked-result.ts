/** Computes the result in a column that is marked by hand. */
import { capToRubric, marksOf } from "../basics/rubric";
import { isPastDue } from "../basics/time";
import type { ManualAssignment } from "../model/assignments";
import { countsInTotal } from "./counting";
import { type ClassClock, dueAtOf, type Result } from "./result";

/** A score that the staff have entered for one student, or their decision to excuse the student. */
export interface AdjustmentEntry {
  readonly memberId: string;
  /** Null for an excuse. */
  readonly hundredths: number | null;
  readonly marks: string | null;
  readonly reason: string;
}

/**
 * A student's result in a column that is marked by hand. From its due date, no score is a zero.
 * @param entry the adjustment that applies now
 * @param extension the student's own due date
 */
export function markedResult(
  column: ManualAssignment,
  entry: AdjustmentEntry | undefined,
  extension: number | undefined,
  { now, isTermOver = false }: ClassClock,
): Result {
  const { points } = column;
  const dueAt = dueAtOf(column, extension);
  const isDue = isTermOver || isPastDue(now, dueAt);
  const isExcused = entry?.hundredths === null;
  const marks = entry && marksOf(entry);
  const score = capToRubric(column.manual.rubric, (entry?.hundredths ?? 0) / 100, marks);
  const counts = countsInTotal({ isDue, hasFullPoints: score >= points, isExcused });

  const unmarked: Result = {
    status: "unmarked",
    basis: counts ? "overdue" : "pending",
    counts,
    score: 0,
    maximum: points,
    earned: 0,
    // The student has nothing to hand in on this site.
    settled: true,
    dueAt,
    extended: dueAt !== column.dueAt,
    attempts: 0,
    stagesPassed: 0,
    stuck: false,
    mostlyReference: false,
    openedReference: false,
  };
  if (!entry) return unmarked;
  if (isExcused) return { ...unmarked, status: "excused", basis: "excused" };
  return {
    ...unmarked,
    status: "marked",
    basis: counts ? "work" : "pending",
    score,
    earned: score,
    marks,
    comment: entry.reason,
  };
}
