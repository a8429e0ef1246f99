/**
 * An adjustment overrides a student's score in an assignment, or excuses the student from it.
 * Adjustments are never edited: the newest one that has not been undone applies.
 */
import * as z from "zod";
import { visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { parseScore } from "../basics/rubric";
import {
  requireActive,
  requireEditable,
  requireMember,
  requireStaff,
  requireStudent,
  type Scope,
} from "../model/access";
import { getAssignment } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { entriesThatAre } from "../model/entry-status";
import { mayUndo } from "../model/marking-rights";

export const excuseSchema = z.object({
  assignmentId: z.string().max(200),
  memberId: z.string().max(200),
  reason: z.string().overwrite(visibleText),
});
export const overrideSchema = excuseSchema.extend({ score: z.union([z.number(), z.string()]) });

/** Overrides a student's score. If the input has no `score`, it excuses the student instead. */
export async function addAdjustment(
  scope: Scope,
  input: z.infer<typeof excuseSchema> & { score?: number | string },
): Promise<{ id: string }> {
  await requireEditable(scope);
  const assignment = await getAssignment(scope, input.assignmentId);
  const { student } = await requireStudent(scope, { id: input.memberId });
  if (!appliesTo(assignment, student)) throw new Problem("not-found");
  const { reason, score } = input;
  if (reason === "" || reason.length > 500) throw new Problem("reason-invalid");
  return scope.db.adjustment.create({
    data: {
      assignmentId: assignment.id,
      memberId: student.id,
      hundredths: score === undefined ? null : toHundredths(score, assignment.points),
      reason,
      authorId: scope.viewer.id,
    },
    select: { id: true },
  });
}

function toHundredths(score: number | string, maximum: number): number {
  const value = parseScore(score, maximum);
  if (value === undefined) throw new Problem("score-invalid");
  return Math.round(value * 100);
}

/** Marks an adjustment as undone. It stays in the history, and the previous one applies again. */
export async function undoAdjustment(scope: Scope, input: { adjustmentId: string }): Promise<void> {
  const { id: classId } = requireActive(await requireStaff(scope));
  const where = { id: input.adjustmentId, member: { classId, ...entriesThatAre.listed } };
  const entry = await scope.db.adjustment.findFirst({ where });
  if (!entry) throw new Problem("not-found");
  const assignment = await getAssignment(scope, entry.assignmentId);
  if (!mayUndo(await requireMember(scope), assignment, entry)) throw new Problem("forbidden");
  await scope.db.adjustment.updateMany({
    where: { ...where, undoneAt: null },
    data: { undoneAt: new Date(), undoneById: scope.viewer.id },
  });
}
