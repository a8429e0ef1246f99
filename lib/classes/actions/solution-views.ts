/** Finds the students who have seen a solution, and whom an extension would let hand it in. */
import { group } from "d3-array";
import { isPastDue } from "../basics/time";
import { loadScores } from "../history/scores";
import type { Member, Scope } from "../model/access";
import type { Assignment } from "../model/assignments";
import { labIdOf } from "../model/kinds";
import { workOf } from "../scoring/gradebook";

/** @param until the student's new due date */
type HasSeenSolution = (assignment: Assignment, student: Member, until: Date) => boolean;

const cellOf = (assignmentId: string, memberId: string): string => `${assignmentId} ${memberId}`;

export async function loadSolutionViews(
  scope: Scope,
  assignments: readonly Assignment[],
  students: readonly Member[],
): Promise<HasSeenSolution> {
  const answerViews = await loadAnswerViews(scope, assignments);
  const referenceViews = await loadReferenceViews(scope, assignments, students);
  return (assignment, student, until) => {
    const cell = cellOf(assignment.id, student.id);
    if (answerViews.has(cell)) return !isPastDue(Date.now(), until.getTime());
    // A date before the view credits only the work that was submitted without it.
    const openedAt = referenceViews.get(cell);
    return openedAt !== undefined && !isPastDue(openedAt, until.getTime());
  };
}

/** The problem sets whose answers a student has opened. */
async function loadAnswerViews(
  { db, classId }: Scope,
  assignments: readonly Assignment[],
): Promise<Set<string>> {
  const items = assignments.map(({ item }) => item);
  const sittings = await db.examSitting.findMany({
    where: {
      assignment: { classId, item: { in: items }, lateDays: { not: null } },
      reviewedAt: { not: null },
    },
    select: { assignmentId: true, memberId: true },
  });
  return new Set(sittings.map(({ assignmentId, memberId }) => cellOf(assignmentId, memberId)));
}

/** When students opened a withheld reference, if that was after the due date and before they finished. */
async function loadReferenceViews(
  scope: Scope,
  assignments: readonly Assignment[],
  students: readonly Member[],
): Promise<Map<string, number>> {
  const { db, classId } = scope;
  const withholding = assignments.filter(({ withholdReference }) => withholdReference);
  const labs = withholding.flatMap((each) => labIdOf(each) ?? []);
  const views = await db.referenceView.findMany({
    where: { lab: { in: labs }, user: { memberships: { some: { classId } } } },
  });
  const viewsByUser = group(views, ({ userId }) => userId);
  const viewers = students.filter(({ userId }) => userId !== null && viewsByUser.has(userId));
  const cells = new Map<string, number>();
  if (viewers.length === 0) return cells;

  const memberIds = viewers.map(({ id }) => id);
  const items = withholding.map(({ item }) => item);
  const book = await loadScores(scope, { classId, memberIds, items }, Date.now());
  for (const row of book.rows) {
    const own = viewsByUser.get(row.student.userId ?? "") ?? [];
    for (const { assignment, result } of workOf(book, row)) {
      if (!assignment.withholdReference || !result.openedReference) continue;
      const openedAt = own.find(({ lab }) => lab === labIdOf(assignment))?.openedAt.getTime();
      if (openedAt !== undefined && isPastDue(openedAt, assignment.dueAt))
        cells.set(cellOf(assignment.id, row.student.id), openedAt);
    }
  }
  return cells;
}
