/**
 * There are two kinds of exam: a list of tasks, and a single mission (a troubleshooting exercise)
 * with a time limit. Each exam stores these rules, in which the two kinds differ.
 */

export interface ExamRules {
  /** Besides fixing a mission's fault, the student must name its cause. */
  readonly asksDiagnosis: boolean;
  /**
   * Students are told which mission the exam uses. If they are not, the hints of all missions must
   * be withheld during the exam, because withholding only some would reveal which ones it uses.
   */
  readonly showsTitle: boolean;
  /** If the exam is postponed, a student who has already started must wait for the new opening. */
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
