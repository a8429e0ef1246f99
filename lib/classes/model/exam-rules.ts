/** The stored rules in which an exam of a single mission differs from other exams. */

export interface ExamRules {
  /** A mission asks the student to name its cause. */
  readonly asksDiagnosis: boolean;
  /** Students know the mission by name, so the other missions need not be withheld to hide it. */
  readonly showsTitle: boolean;
  /** A sitting that has started must wait again if the exam is moved to a later time. */
  readonly movesWithOpening: boolean;
}

export const singleMissionRules: ExamRules = {
  asksDiagnosis: false,
  showsTitle: true,
  movesWithOpening: true,
};

/** Copies only the rules from an exam or its row. */
export function rulesOf({ asksDiagnosis, showsTitle, movesWithOpening }: ExamRules): ExamRules {
  return { asksDiagnosis, showsTitle, movesWithOpening };
}
