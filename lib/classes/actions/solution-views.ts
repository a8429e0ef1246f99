/** Finds the students who have seen a solution, and whom a later date would let hand it in. */
import { isPastDue } from "../basics/time";
import type { ClassSite, Member } from "../model/access";
import type { Assignment } from "../model/assignments";
import { labIdOf } from "../model/kinds";
import { type Gradebook, workOf } from "../scoring/gradebook";

/** @param until the new time up to which the student's work would earn points */
type HasSeenSolution = (assignment: Assignment, student: Member, until: number) => boolean;

const cellOf = (assignmentId: string, memberId: string): string => `${assignmentId} ${memberId}`;

/** @param book the scores of the students and assignments to ask about, before the change */
export async function loadSolutionViews(
  site: ClassSite,
  book: Gradebook,
): Promise<HasSeenSolution> {
  const answerViews = await loadAnswerViews(site, book);
  const referenceViews = await loadReferenceViews(site, book);
  return (assignment, student, until) => {
    const cell = cellOf(assignment.id, student.id);
    if (answerViews.has(cell)) return !isPastDue(book.now, until);
    // A date before the view credits only the work that was submitted without it.
    const openedAt = referenceViews.get(cell);
    return openedAt !== undefined && !isPastDue(openedAt, until);
  };
}

/** The problem sets whose answers a student has opened. */
async function loadAnswerViews({ db }: ClassSite, book: Gradebook): Promise<Set<string>> {
  const problemSets = book.assignments.filter(({ kind }) => kind === "problem-set");
  const sittings = await db.examSitting.findMany({
    where: { assignmentId: { in: problemSets.map(({ id }) => id) }, reviewedAt: { not: null } },
    select: { assignmentId: true, memberId: true },
  });
  return new Set(sittings.map(({ assignmentId, memberId }) => cellOf(assignmentId, memberId)));
}

/** When students opened a withheld reference, if that was after the due date and before they finished. */
async function loadReferenceViews(
  { db }: ClassSite,
  book: Gradebook,
): Promise<Map<string, number>> {
  const labs = book.assignments.flatMap((each) => labIdOf(each) ?? []);
  const views = await db.referenceView.findMany({
    where: { lab: { in: labs }, user: { memberships: { some: { classId: book.class.id } } } },
  });
  const times = new Map(views.map((view) => [`${view.userId} ${view.lab}`, view.openedAt]));

  const cells = new Map<string, number>();
  for (const row of book.rows) {
    for (const { assignment, result } of workOf(book, row)) {
      if (!assignment.withholdReference || !result.openedReference) continue;
      const openedAt = times.get(`${row.student.userId} ${labIdOf(assignment)}`)?.getTime();
      if (openedAt !== undefined && isPastDue(openedAt, assignment.dueAt))
        cells.set(cellOf(assignment.id, row.student.id), openedAt);
    }
  }
  return cells;
}
