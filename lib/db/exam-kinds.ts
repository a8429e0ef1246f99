/** The values of `Assignment.kind` that have an exam, for queries. */
import { sql } from "./sql";

/**
 * An `exam` draws its tasks from pools. A `mission-exam` is one mission with a time limit. A
 * `problem-set` draws questions like an exam, but it is homework and has no clock.
 */
export type ExamKind = TimedExamKind | "problem-set";
export type TimedExamKind = "exam" | "mission-exam";

/** A query filter for the assignments of exams with a clock. */
export const timedExams = { kind: { in: ["exam", "mission-exam"] } };

/** A query filter for the assignments of exams and problem sets that draw their tasks from pools. */
export const examsOfTasks = { kind: { in: ["exam", "problem-set"] } };

/** The same filter in SQL, for a query that names the table `assigned`. */
export const isExamOfTasks = sql`assigned."kind" IN ('exam', 'problem-set')`;
