/**
 * Archives and restores a class. Results are normally computed from the students' work. Archiving
 * stores them, so that they stay the same even if a later release changes the scoring rules.
 */
import * as z from "zod";
import { createNamer } from "../basics/namesakes";
import { type ClassSite, type Member, requireInstructor, type Scope } from "../model/access";
import type { Assignment } from "../model/assignments";
import { computeSittingClock, phaseOf, withSittingTerms } from "../model/exam-clock";
import { isExam, labIdOf } from "../model/kinds";
import { storeResults } from "../scoring/archived-results";
import { type Gradebook, loadGradebook, workOf } from "../scoring/gradebook";
import type { Result } from "../scoring/result";
import {
  type AffectedScore,
  formatScore,
  listAffectedScores,
  refuseChanges,
} from "../scoring/side-effects";
import { loadUndecided } from "../scoring/undecided";

export const archiveSchema = z.object({ archived: z.boolean(), askFirst: z.boolean().optional() });

/**
 * Archives or restores the class. With `askFirst`, it throws if archiving would interrupt
 * unfinished work, or if restoring would change a score, so that the instructor can confirm first.
 */
export async function setArchived(
  scope: Scope,
  { archived, askFirst }: z.infer<typeof archiveSchema>,
): Promise<void> {
  const classRow = await requireInstructor(scope);
  const wasArchived = classRow.archivedAt !== null;
  if (archived === wasArchived) return;
  const archivedAt = archived ? new Date() : null;
  const book = await loadGradebook(scope, { ...classRow, archivedAt });
  if (askFirst && archived) {
    const unfinished = await listUnfinishedWork(scope, book);
    refuseChanges(unfinished, "work-unfinished");
  }
  if (askFirst && !archived) {
    const archivedBook = await loadGradebook(scope, classRow);
    refuseChanges(listAffectedScores(archivedBook, book));
  }
  await scope.db.$transaction(async (tx) => {
    await tx.class.update({ where: { id: classRow.id }, data: { archivedAt } });
    await tx.archivedResults.deleteMany({ where: { member: { classId: classRow.id } } });
    if (archived) await storeResults(tx, scope.gradeKey, book);
  });
}

/**
 * Loads the exam sittings that are not over, including make-up exams. A sitting is one student's
 * try at an exam. Each is returned as `<member id> <assignment id>`.
 */
async function loadOpenSittings({ db }: ClassSite, book: Gradebook): Promise<Set<string>> {
  const sittings = await db.examSitting.findMany({
    where: { assignment: { classId: book.class.id }, handedInAt: null },
    include: withSittingTerms,
  });
  const open = sittings.filter((sitting) => {
    const phase = phaseOf(computeSittingClock(sitting), book.now);
    return phase !== "ended" && phase !== "missed";
  });
  return new Set(open.map(({ memberId, assignmentId }) => `${memberId} ${assignmentId}`));
}

/**
 * Lists the exams that students have not finished, and the work that still waits for its score.
 * Each entry has the score that archiving would store now.
 */
async function listUnfinishedWork(site: ClassSite, book: Gradebook): Promise<AffectedScore[]> {
  const undecided = await loadUndecided(site, book.class.id);
  const openSittings = await loadOpenSittings(site, book);

  function isUnfinished(student: Member, assignment: Assignment, result: Result): boolean {
    if (result.hold) return true;
    if (openSittings.has(`${student.id} ${assignment.id}`)) return true;
    if (isExam(assignment)) return result.attempts > 0 && result.basis === "pending";
    const submissions = undecided.get(`${student.userId} ${labIdOf(assignment)}`) ?? [];
    const isQueued = submissions.some(({ hold }) => hold === "verifying");
    return isQueued && !result.settled;
  }

  const nameOf = createNamer(book.rows.map(({ student }) => student));
  return book.rows.flatMap((row) =>
    workOf(book, row)
      .filter(({ assignment, result }) => isUnfinished(row.student, assignment, result))
      .map(({ assignment, result }) => ({
        student: nameOf(row.student),
        title: assignment.title,
        after: result.counts ? formatScore(result) : null,
      })),
  );
}
