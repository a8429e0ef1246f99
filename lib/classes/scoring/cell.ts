/** Computes one cell of the gradebook, by the rule for its kind of assignment. */
import type { Assignment, ExamAssignment } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { isLabWork, labIdOf } from "../model/kinds";
import { examResult } from "./exam-result";
import { toFormerResult } from "./former-rules";
import { type AdjustmentEntry, markedResult } from "./marked-result";
import { missionWork } from "./mission-runs";
import { problemSetResult } from "./problem-set-result";
import { type ClassClock, dueAtOf, type Result, resultOf } from "./result";
import { describeProgress } from "./stage-progress";
import type { StudentWork } from "./student-work";

/** Returns null if the assignment is for another section. */
export function computeCell(
  assignment: Assignment,
  work: StudentWork,
  clock: ClassClock,
  hasFormerRules: boolean,
): Result | null {
  const archived = work.archived?.[assignment.id];
  if (archived) return withProgress(archived, assignment, work, clock);
  if (!appliesTo(assignment, work.student)) return null;
  if (!hasFormerRules) return computeResult(assignment, work, clock);

  // By those rules, starting a make-up took the earlier sitting out of the total.
  const getExamWork = (exam: ExamAssignment) => ({ ...work.getExamWork(exam), earlier: undefined });
  const result = computeResult(
    assignment,
    { ...work, getExamWork },
    { ...clock, isTermOver: false },
  );
  return toFormerResult(assignment, result, clock.now);
}

function computeResult(assignment: Assignment, work: StudentWork, clock: ClassClock): Result {
  const entry = work.adjustments?.get(assignment.id);
  const adjustment = entry && scoreOrExcuse(entry);
  const extension = work.extensions?.get(assignment.id);
  const labId = labIdOf(assignment);
  const openedReferenceAt = labId === undefined ? undefined : work.findOpenedReferenceAt(labId);

  switch (assignment.kind) {
    case "lesson": {
      const readAt = work.findReadAt(assignment.lesson);
      return resultOf(assignment, { readAt, extension, adjustment }, clock);
    }
    case "lab":
    case "stage":
    case "break-it": {
      const lab = work.labs[assignment.lab];
      const undecided = work.findUndecided(assignment.lab);
      return resultOf(
        assignment,
        { lab, undecided, openedReferenceAt, extension, adjustment },
        clock,
      );
    }
    case "mission": {
      // A mission is scored from its runs, which are the student's attempts at the variant that was
      // assigned to them. Its submissions are not used, because they also include practice on
      // variants that the student chose.
      const runs = work.runs?.get(assignment.id) ?? [];
      const deadline = { dueAt: dueAtOf(assignment, extension), isExam: false };
      const { lab, undecided } = missionWork(runs, deadline, clock.now);
      return resultOf(
        assignment,
        { lab, undecided, openedReferenceAt, extension, adjustment },
        clock,
      );
    }
    case "exam":
    case "mission-exam":
      return examResult(
        assignment,
        work.getExamWork(assignment),
        { adjustment, openedReferenceAt },
        clock,
      );
    case "problem-set":
      return problemSetResult(assignment, work.getExamWork(assignment), adjustment, clock);
    case "manual":
      return markedResult(assignment, entry, extension, clock);
  }
}

/** An archived score is final, but its stages are counted as the lab has them today. */
function withProgress(
  archived: Result,
  assignment: Assignment,
  { labs }: StudentWork,
  clock: ClassClock,
): Result {
  if (!isLabWork(assignment)) return archived;
  const situation = { ...clock, settled: archived.settled, dueAt: archived.dueAt, isOpen: false };
  const progress = describeProgress(assignment, labs[assignment.lab], situation);
  return { ...archived, blocker: undefined, isBlocked: false, ...progress };
}

const scoreOrExcuse = ({ hundredths }: AdjustmentEntry): number | "excused" =>
  hundredths === null ? "excused" : hundredths / 100;
