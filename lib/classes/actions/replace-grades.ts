/**
 * Lets a finished re-grade lower scores, as after a weak test was repaired. The old grades then
 * earn nothing in this class. They stay stored, so each student keeps their own pass on the site,
 * and the decision can be undone.
 */
import * as z from "zod";
import { splitIntoBatches } from "../basics/batches";
import { addEntry, checkReason, nameAssignment, reasonSchema } from "../history/entries";
import { recordScores } from "../history/record";
import { requireEditable, type Scope } from "../model/access";
import { getRegrades } from "../reports/regrades";
import type { Gradebook } from "../scoring/gradebook";
import { listAffectedScores, refuseChanges } from "../scoring/side-effects";

export const replaceGradesSchema = reasonSchema.extend({
  assignmentId: z.string().max(200),
  /** False lets the old grades count again. */
  replaced: z.boolean(),
  askFirst: z.boolean().optional(),
});

const preview = (_site: unknown, before: Gradebook, after: Gradebook): void =>
  refuseChanges(listAffectedScores(before, after));

export async function replaceGrades(
  scope: Scope,
  { assignmentId, replaced, askFirst, reason }: z.infer<typeof replaceGradesSchema>,
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  checkReason(reason);
  // Other assignments of the same lab are scored from the same grades, so all scores are compared.
  await recordScores(scope, { classId, check: askFirst ? preview : undefined }, async (inside) => {
    const { db } = inside;
    const { assignment, rows, replacedIds } = await getRegrades(inside, assignmentId);
    const outdated = replaced ? await listOutdatedGrades(inside, rows) : [];
    const known = new Set(replacedIds);
    const changed = replaced ? outdated.filter((id) => !known.has(id)) : replacedIds;
    if (changed.length === 0) return;

    for (const batch of splitIntoBatches(changed, 250)) {
      const data = batch.map((submissionId) => ({ classId, submissionId }));
      if (replaced) await db.replacedGrade.createMany({ data });
      else await db.replacedGrade.deleteMany({ where: { classId, submissionId: { in: batch } } });
    }
    const kind = replaced ? "replace-grades" : "restore-grades";
    await addEntry(db, scope, { kind, reason, titles: [nameAssignment(assignment)] });
  });
}

/**
 * The ids of the attempts whose code has a grade from the lab's current version, and of their
 * re-grades by earlier versions.
 */
async function listOutdatedGrades(
  { db, classId }: Scope,
  rows: Awaited<ReturnType<typeof getRegrades>>["rows"],
): Promise<string[]> {
  const regraded = rows.filter(({ after }) => after !== undefined);
  const ids = new Set(regraded.map(({ before }) => before.id));
  const currentIds = new Set(regraded.map(({ after }) => after?.id));
  const copies = await db.regrade.findMany({ where: { classId, copied: true } });
  const earlier = copies.filter((it) => ids.has(it.originalId) && !currentIds.has(it.rerunId));
  return [...new Set([...ids, ...earlier.map(({ rerunId }) => rerunId)])];
}
