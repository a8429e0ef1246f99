/** Archiving stores every result, so that not even a new release's rules for scoring can change one. */
import * as z from "zod";
import { createNamer } from "../basics/namesakes";
import { type ClassSite, requireInstructor, type Scope } from "../model/access";
import { clockOfSitting, phaseOf, withSittingTerms } from "../model/exam-clock";
import { isExam, labIdOf } from "../model/kinds";
import { storeResults } from "../scoring/archived-results";
import { type Gradebook, loadGradebook, workOf } from "../scoring/gradebook";
import {
  type AffectedScore,
  formatScore,
  listAffectedScores,
  refuseChanges,
} from "../scoring/side-effects";
import { loadUndecided } from "../scoring/undecided";

export const archiveSchema = z.object({ archived: z.boolean(), askFirst: z.boolean().optional() });

/** With `askFirst`, it refuses to cut work short by archiving, or to change a score by restoring. */
export async function setArchived(
  scope: Scope,
  { archived, askFirst }: z.infer<typeof archiveSchema>,
): Promise<void> {
  const classRow = await requireInstructor(scope);
  if (archived === (classRow.archivedAt !== null)) return;
  const archivedAt = archived ? new Date() : null;
  const book = await loadGradebook(scope, { ...classRow, archivedAt });
  if (askFirst && archived) refuseChanges(await listUnfinishedWork(scope, book), "work-unfinished");
  else if (askFirst) refuseChanges(listAffectedScores(await loadGradebook(scope, classRow), book));
  await scope.db.$transaction(async (tx) => {
    await tx.class.update({ where: { id: classRow.id }, data: { archivedAt } });
    await tx.archivedResults.deleteMany({ where: { member: { classId: classRow.id } } });
    if (archived) await storeResults(tx, scope.gradeKey, book);
  });
}

/** Open sittings and make-ups, and work that waits for its score, each with the score that would be stored. */
async function listUnfinishedWork(site: ClassSite, book: Gradebook): Promise<AffectedScore[]> {
  const classId = book.class.id;
  const undecided = await loadUndecided(site, classId);
  const sittings = await site.db.examSitting.findMany({
    where: { assignment: { classId }, handedInAt: null },
    include: withSittingTerms,
  });
  const open = new Set(
    sittings.flatMap((sitting) => {
      const phase = phaseOf(clockOfSitting(sitting), book.now);
      return phase === "ended" || phase === "missed"
        ? []
        : `${sitting.memberId} ${sitting.assignmentId}`;
    }),
  );
  const nameOf = createNamer(book.rows.map(({ student }) => student));
  return book.rows.flatMap((row) =>
    workOf(book, row).flatMap(({ assignment, result }) => {
      const { id, title } = assignment;
      const { student } = row;
      const isQueued = undecided
        .get(`${student.userId} ${labIdOf(assignment)}`)
        ?.some(({ hold }) => hold === "verifying");
      const awaitsScore = isExam(assignment)
        ? result.attempts > 0 && result.basis === "pending"
        : isQueued && !result.settled;
      if (!awaitsScore && !result.hold && !open.has(`${student.id} ${id}`)) return [];
      return { student: nameOf(student), title, after: result.counts ? formatScore(result) : null };
    }),
  );
}
