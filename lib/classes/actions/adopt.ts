/**
 * An assignment stores, in `given`, the stages and files that its lab had when it was assigned.
 * When the course later changes the lab, an instructor either adopts the new stages or keeps the
 * old ones.
 */
import * as z from "zod";
import { Problem } from "@/lib/i18n/problem";
import { requireEditable, type Scope } from "../model/access";
import { getAssignment } from "../model/assignments";
import { findItem } from "../model/catalog";
import {
  describeOutline,
  type AssignedVersion,
  givenOf,
  readGiven,
  serializeGiven,
} from "../model/given";
import { loadGradebookWith } from "../scoring/gradebook";
import { listAffectedScores, refuseChanges } from "../scoring/side-effects";

export const adoptSchema = z.object({
  assignmentId: z.string().max(200),
  askFirst: z.boolean().optional(),
});

/**
 * Gives an assignment the stages and files that its lab has now. With `askFirst`, it throws if that
 * would change a score, so that the instructor can confirm first.
 */
export async function adoptLab(
  scope: Scope,
  { assignmentId, askFirst }: z.infer<typeof adoptSchema>,
): Promise<void> {
  const classRow = await requireEditable(scope);
  const current = await getAssignment(scope, assignmentId);
  const item = findItem(scope.catalog, current.item);
  if (!item) throw new Problem("not-found");
  if (askFirst) {
    const adopted = { ...current, ...givenOf(item), upgradedAt: undefined };
    const before = await loadGradebookWith(scope, classRow, [current]);
    refuseChanges(listAffectedScores(before, await loadGradebookWith(scope, classRow, [adopted])));
  }
  await scope.db.assignment.updateMany({
    where: { id: current.id },
    data: { given: serializeGiven({ ...item, title: current.columnTitle }) },
  });
}

/** Ends the warning about a changed lab, until its stages or files change again. */
export async function keepStages(scope: Scope, input: { assignmentId: string }): Promise<void> {
  await requireEditable(scope);
  const { id, item: itemId } = await getAssignment(scope, input.assignmentId);
  const item = findItem(scope.catalog, itemId);
  const { given } = await scope.db.assignment.findUniqueOrThrow({ where: { id } });
  if (!item || !given) throw new Problem("not-found");
  const kept: AssignedVersion = {
    ...readGiven(given),
    declinedOutline: describeOutline(givenOf(item)),
  };
  // Another instructor may have adopted the lab in the meantime.
  const where = { id, given };
  await scope.db.assignment.updateMany({ where, data: { given: JSON.stringify(kept) } });
}
