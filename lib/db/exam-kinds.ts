/** The column `Exam.isAllOrNothing` stores an exam's kind. Only this file reads it. */
import { sql } from "./sql";

/** An `exam` draws its tasks from pools. A `mission-exam` is one mission with a time limit. */
export type ExamKind = "exam" | "mission-exam";

interface KindColumn {
  readonly isAllOrNothing: boolean;
}

export function parseExamKind({ isAllOrNothing }: KindColumn): ExamKind {
  return isAllOrNothing ? "mission-exam" : "exam";
}

/** The stored form of a kind: data for a new exam, or a query filter for the exams of that kind. */
export function ofExamKind(kind: ExamKind): KindColumn {
  return { isAllOrNothing: kind === "mission-exam" };
}

/** The filter `ofExamKind("exam")` in SQL, for a query that names the table `exam`. */
export const isExamOfTasks = sql`NOT exam."isAllOrNothing"`;
