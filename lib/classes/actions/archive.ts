/** Archiving stores every result, so that not even a new release's rules for scoring can change one. */
import * as z from "zod";
import type { Queryable } from "@/lib/db";
import { listedStudents, requireInstructor, type Scope, type Site } from "../model/access";
import { loadAssignments } from "./assignments";
import { seal } from "../scoring/seal";
import { batches } from "../basics/batches";
import { clockOfSitting, phaseOf, sittingTerms } from "../model/exam-clock";
import { type Gradebook, gradebookWith, loadGradebook, workOf } from "../scoring/gradebook";
import { refuseChanges, type ScoreChange, scoreChanges, shown } from "../scoring/side-effects";
import { loadUndecided } from "../scoring/undecided";

export const archiveSchema = z.object({ archived: z.boolean(), askFirst: z.boolean().optional() });

/** With `askFirst`, it refuses to cut work short by archiving, or to change a score by restoring. */
export async function setArchived(
  scope: Scope,
  { archived, askFirst }: z.infer<typeof archiveSchema>,
): Promise<void> {
  const of = await requireInstructor(scope);
  if (archived === (of.archivedAt !== null)) return;
  const archivedAt = archived ? new Date() : null;
  const book = await loadGradebook(scope, { ...of, archivedAt });
  if (askFirst && archived) refuseChanges(await unfinishedWork(scope, book), "work-unfinished");
  else if (askFirst) refuseChanges(scoreChanges(await loadGradebook(scope, of), book));
  await scope.db.$transaction(async (tx) => {
    await tx.class.update({ where: { id: of.id }, data: { archivedAt } });
    await tx.archivedResults.deleteMany({ where: { member: { classId: of.id } } });
    if (archived) await storeResults(tx, scope.gradeKey, book);
  });
}

/** Stores the results of the classes that an earlier release archived. */
export async function storeEarlierArchives(site: Site): Promise<void> {
  const members = { some: listedStudents, every: { archivedResults: null } };
  for (const of of await site.db.class.findMany({
    where: { archivedAt: { not: null }, members },
  })) {
    // Those releases gave the same result to work that the course no longer has.
    const assignments = (await loadAssignments(site, of.id)).map((each) => ({
      ...each,
      leftOut: false,
    }));
    const book = await gradebookWith(site, of, assignments);
    await site.db.$transaction(async (tx) => {
      const where = { id: of.id, archivedAt: of.archivedAt };
      // This locks the class, which another process may be storing or restoring.
      await tx.class.updateMany({ where, data: where });
      if (await tx.class.count({ where: { ...where, members } }))
        await storeResults(tx, site.gradeKey, book);
    });
  }
}

async function storeResults(tx: Queryable, gradeKey: string, book: Gradebook): Promise<void> {
  const rows = book.rows.map((row) => {
    const memberId = row.student.id;
    // Work that is on hold only until the server has verified it still gets its score.
    const final = workOf(book, row).filter(({ result }) => result.hold !== "verifying");
    const results = Object.fromEntries(
      final.map(({ assignment, result }) => [assignment.id, result]),
    );
    return { memberId, results: seal(gradeKey, memberId, "archived", results) };
  });
  for (const data of batches(rows, 100)) await tx.archivedResults.createMany({ data });
}

/** Open sittings and make-ups, and work that waits for its score, each with the score that would be stored. */
async function unfinishedWork(site: Site, book: Gradebook): Promise<ScoreChange[]> {
  const classId = book.class.id;
  const undecided = await loadUndecided(site, classId);
  const sittings = await site.db.examSitting.findMany({
    where: { assignment: { classId }, handedInAt: null },
    include: sittingTerms,
  });
  const open = new Set(
    sittings.flatMap((sitting) => {
      const phase = phaseOf(clockOfSitting(sitting), book.now);
      return phase === "ended" || phase === "missed"
        ? []
        : `${sitting.memberId} ${sitting.assignmentId}`;
    }),
  );
  return book.rows.flatMap((row) =>
    workOf(book, row).flatMap(({ assignment: { id, lab, exam, title }, result }) => {
      const { student } = row;
      const isQueued = undecided
        .get(`${student.userId} ${lab}`)
        ?.some(({ hold }) => hold === "verifying");
      const awaitsScore = exam
        ? result.attempts > 0 && result.basis === "pending"
        : isQueued && !result.settled;
      if (!awaitsScore && !result.hold && !open.has(`${student.id} ${id}`)) return [];
      return { student: student.name, title, after: result.counts ? shown(result) : null };
    }),
  );
}
