/** Finds the students who have seen a solution, and to whom new terms would give more credit. */
import { resolveLateRule } from "@/lib/contract/late-rule";
import { dayMs, isPastDue } from "../basics/time";
import type { ClassSite, Member } from "../model/access";
import type { Assignment } from "../model/assignments";
import { labIdOf } from "../model/kinds";
import { type Gradebook, workOf } from "../scoring/gradebook";

/** One student's terms. Work without a due date has `Infinity`. */
interface LateTerms {
  readonly dueAt: number;
  readonly latePenalty: number;
}

type ReopensSolvedWork = (assignment: Assignment, student: Member, terms: LateTerms) => boolean;

const cellOf = (assignmentId: string, memberId: string): string => `${assignmentId} ${memberId}`;

/** Whether a submission at `openedAt`, or later, earns more under the new terms. */
function creditsCopy(openedAt: number, before: LateTerms, after: LateTerms): boolean {
  const hasMoreTime = after.dueAt > before.dueAt && before.latePenalty > 0;
  if (!hasMoreTime && after.latePenalty >= before.latePenalty) return false;
  const { lateDays } = resolveLateRule({ lateDays: Infinity, latePenalty: after.latePenalty });
  return !isPastDue(openedAt, after.dueAt + lateDays * dayMs);
}

/** @param book the scores of the students and assignments to ask about, before the change */
export async function loadSolutionViews(
  site: ClassSite,
  book: Gradebook,
): Promise<ReopensSolvedWork> {
  const answerViews = await loadAnswerViews(site, book);
  const referenceViews = await loadReferenceViews(site, book);
  const rows = new Map(book.rows.map((row) => [row.student.id, row]));

  return (assignment, student, after) => {
    const cell = cellOf(assignment.id, student.id);
    const openedAt = referenceViews.get(cell);
    if (openedAt === undefined && !answerViews.has(cell)) return false;

    const work = workOf(book, rows.get(student.id));
    const dueAt = work.find((each) => each.assignment.id === assignment.id)?.result.dueAt;
    const before = { dueAt: dueAt ?? Infinity, latePenalty: assignment.latePenalty };
    if (openedAt !== undefined) return creditsCopy(openedAt, before, after);
    return after.dueAt > before.dueAt && !isPastDue(book.now, after.dueAt);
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

/** When students opened a withheld reference, if that was after it was assigned and before they finished. */
async function loadReferenceViews(
  { db }: ClassSite,
  book: Gradebook,
): Promise<Map<string, number>> {
  const classId = book.class.id;
  const labs = book.assignments.flatMap((each) => labIdOf(each) ?? []);
  const views = await db.referenceView.findMany({
    where: { lab: { in: labs }, user: { memberships: { some: { classId } } } },
  });
  const times = new Map(
    views.map((view) => [`${view.userId} ${view.lab}`, view.openedAt.getTime()]),
  );

  const cells = new Map<string, number>();
  for (const row of book.rows) {
    for (const { assignment, result } of workOf(book, row)) {
      if (!assignment.withholdReference || !result.openedReference) continue;
      const since = assignment.createdAt;
      // The views of a deleted account are gone, so take the earliest time that counts.
      const openedAt = times.get(`${row.student.userId} ${labIdOf(assignment)}`) ?? since;
      if (openedAt >= since) cells.set(cellOf(assignment.id, row.student.id), openedAt);
    }
  }
  return cells;
}
