/** The columns `Exam.isAllOrNothing` and `Exam.tries` store an exam's kind. Only this file decides it. */
import { sql } from "./sql";

/**
 * An `exam` draws its tasks from pools. A `mission-exam` is one mission with a time limit. A
 * `problem-set` draws questions like an exam, but it is homework and has no clock.
 */
export type ExamKind = TimedExamKind | "problem-set";
export type TimedExamKind = "exam" | "mission-exam";

interface KindColumns {
  readonly isAllOrNothing: boolean;
  readonly tries: number | null;
}

export function parseExamKind({ isAllOrNothing, tries }: KindColumns): ExamKind {
  if (tries !== null) return "problem-set";
  return isAllOrNothing ? "mission-exam" : "exam";
}

/** The stored form of a kind: data for a new exam, or a query filter for the exams of that kind. */
export function ofExamKind(kind: TimedExamKind): KindColumns {
  return { isAllOrNothing: kind === "mission-exam", tries: null };
}

/** A query filter for the exams with a clock. */
export const timedExams = { tries: null } as const;

/** A query filter for the exams and problem sets that draw their tasks from pools. */
export const examsOfTasks = { isAllOrNothing: false } as const;

/** The same filter in SQL, for a query that names the table `exam`. */
export const isExamOfTasks = sql`NOT exam."isAllOrNothing"`;
