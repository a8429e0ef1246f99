import type { ExamKind } from "./kinds";

/** The stored rules in which an exam of a single mission differs from other exams. */
export interface ExamRules {
  /** The mission earns all points or none. As in homework, the student sees the verdict at once. */
  readonly isAllOrNothing: boolean;
  readonly asksDiagnosis: boolean;
  /** Students know the mission by name, so the other missions need not be withheld to hide it. */
  readonly showsTitle: boolean;
  /** A sitting that has started must wait again if the exam is moved to a later time. */
  readonly movesWithOpening: boolean;
}

export const singleMissionRules: ExamRules = {
  isAllOrNothing: true,
  asksDiagnosis: false,
  showsTitle: true,
  movesWithOpening: true,
};

export function rulesOf(row: ExamRules): ExamRules {
  const { isAllOrNothing, asksDiagnosis, showsTitle, movesWithOpening } = row;
  return { isAllOrNothing, asksDiagnosis, showsTitle, movesWithOpening };
}

/** The stored form of an exam's kind is its rule `isAllOrNothing`. */
export function kindOfExam({ isAllOrNothing }: Pick<ExamRules, "isAllOrNothing">): ExamKind {
  return isAllOrNothing ? "mission-exam" : "exam";
}

/** A query filter for the exams of one kind. */
export const examsOfKind = (kind: ExamKind) => ({ isAllOrNothing: kind === "mission-exam" });
