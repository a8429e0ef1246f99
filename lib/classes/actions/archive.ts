/**
 * Archives and restores a class. Archiving ends the term, so all work becomes due. It also stores
 * the results, so that they stay the same even if a later release changes the scoring rules.
 */
import * as z from "zod";
import { Problem } from "@/lib/i18n/problem";
import { createNamer } from "../basics/namesakes";
import { adoptCurrentRules } from "../course/current-rules";
import { type ClassSite, requireInstructor, type Scope } from "../model/access";
import { computeSittingClock, phaseOf, withSittingTerms } from "../model/exam-clock";
import { columnOf, type Gradebook, loadGradebook } from "../scoring/gradebook";
import {
  type AffectedScore,
  formatScore,
  listAffectedScores,
  refuseChanges,
} from "../scoring/side-effects";

export const archiveSchema = z.object({ archived: z.boolean(), askFirst: z.boolean().optional() });

/**
 * Archives or restores the class. With `askFirst`, it throws if archiving would turn unfinished
 * work into scores, or if restoring would change a score, so that the instructor can confirm first.
 * The caller's transaction then rolls back. Otherwise the caller runs `freezeResults` after it.
 */
export async function setArchived(
  scope: Scope,
  { archived, askFirst }: z.infer<typeof archiveSchema>,
): Promise<void> {
  const classRow = await requireInstructor(scope);
  const wasArchived = classRow.archivedAt !== null;
  if (archived === wasArchived) return;
  const archivedAt = archived ? new Date() : null;
  const before = askFirst && (await loadGradebook(scope, classRow));
  if (classRow.hasFormerRules) await adoptCurrentRules(scope, classRow);
  if (before) {
    const book = await loadGradebook(scope, { ...classRow, archivedAt, hasFormerRules: false });
    const unfinished = archived ? await listUnfinishedWork(scope, before, book) : [];
    if (unfinished.length > 0)
      throw new Problem("work-unfinished", { count: unfinished.length, changes: unfinished });
    if (!archived) refuseChanges(listAffectedScores(before, book));
  }
  await scope.db.class.update({ where: { id: classRow.id }, data: { archivedAt } });
  await scope.db.archivedResults.deleteMany({ where: { member: { classId: classRow.id } } });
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
 * Lists the work that archiving adds to the totals with less than full points, the empty rows of
 * hand-marked columns, the open sittings, and the scores that are not final. Each entry has the
 * score that archiving would store now.
 */
async function listUnfinishedWork(
  site: ClassSite,
  running: Gradebook,
  archived: Gradebook,
): Promise<AffectedScore[]> {
  const openSittings = await loadOpenSittings(site, archived);
  const nameOf = createNamer(archived.rows.map(({ student }) => student));
  const runningRows = new Map(running.rows.map((row) => [row.student.id, row]));

  return archived.assignments.flatMap(({ id, title }) => {
    const index = running.assignments.findIndex((each) => each.id === id);
    return columnOf(archived, id).flatMap(({ student, result }) => {
      const countedBefore = runningRows.get(student.id)?.results[index]?.counts === true;
      const isNewLoss = !countedBefore && result.score < result.maximum;
      const isUndecided = result.hold !== undefined || openSittings.has(`${student.id} ${id}`);
      const isListed = result.counts && (isNewLoss || isUndecided || result.status === "unmarked");
      return isListed ? { student: nameOf(student), title, after: formatScore(result) } : [];
    });
  });
}
