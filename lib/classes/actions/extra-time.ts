/** Gives a student more time in an exam. */
import * as z from "zod";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { isPastDue, minuteMs } from "../basics/time";
import { addExamEntry } from "../history/exam-entries";
import { requireActive, requireStaff, requireStudent, type Scope } from "../model/access";
import { type Assignment, getAssignment } from "../model/assignments";
import { classifySittings, computeExamClock, getExamTiming } from "../model/exam-clock";
import { isExam } from "../model/kinds";
import { sittingKeySchema } from "./sittings";

export const extraTimeSchema = sittingKeySchema.extend({
  minutes: z.coerce.number().int().min(0).max(1440),
});

/** Sets a student's extra time, which is stored as a later due date. Zero minutes take it back. */
export async function giveExtraTime(
  scope: Scope,
  { minutes, reason, ...key }: z.infer<typeof extraTimeSchema>,
): Promise<void> {
  requireActive(await requireStaff(scope));
  const assignment = await getAssignment(scope, key.assignmentId);
  const { me } = await requireStudent(scope, { id: key.memberId });
  if (minutes > 0 && assignment.dueAt === null) throw new Problem("extension-early");
  const dueAt = new Date(Number(assignment.dueAt) + minutes * minuteMs);
  const where = { assignmentId_memberId: key };
  await scope.db.$transaction(async (tx) => {
    const before = (await tx.extension.findUnique({ where }))?.dueAt;
    if (me.role !== "instructor")
      await requireTimeLeft(tx, assignment, key.memberId, [before, dueAt]);
    if (minutes === 0) await tx.extension.deleteMany({ where: key });
    else await tx.extension.upsert({ where, create: { ...key, dueAt }, update: { dueAt } });
    if (!isExam(assignment)) return;
    const { extraMinutes } = computeExamClock(getExamTiming(assignment, undefined), before);
    await addExamEntry(tx, scope, {
      examId: assignment.exam,
      kind: "extra-time",
      reason,
      memberIds: [key.memberId],
      values: { minutes: [String(extraMinutes), String(minutes)] },
    });
  });
}

/**
 * A teaching assistant may change extra time, but must not thereby reopen a student's exam or end
 * it. So this throws unless the student has time left both before and after the change.
 * @param extensions the student's extended due dates before and after the change
 */
async function requireTimeLeft(
  tx: Queryable,
  assignment: Assignment,
  memberId: string,
  extensions: readonly (Date | undefined)[],
): Promise<void> {
  if (!isExam(assignment)) throw new Problem("forbidden");
  const exam = await tx.exam.findUnique({ where: { id: assignment.exam } });
  const terms = getExamTiming(assignment, exam);
  const sittings = await tx.examSitting.findMany({
    where: { assignmentId: assignment.id, memberId },
    orderBy: { round: "asc" },
  });
  const now = Date.now();
  for (const extension of extensions) {
    const { counted } = classifySittings(terms, extension, sittings, now);
    const { dueAt } = computeExamClock(terms, extension, counted);
    if (isPastDue(now, dueAt)) throw new Problem("extra-time-over");
  }
}
