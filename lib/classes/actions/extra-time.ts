/** Gives a student more time in an exam. */
import * as z from "zod";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { isPastDue, minuteMs } from "../basics/time";
import { addExamEntry } from "../history/exam-entries";
import { requireActive, requireStaff, requireStudent, type Scope } from "../model/access";
import { type Assignment, getAssignment } from "../model/assignments";
import { appliesTo } from "../model/audience";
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
  const { me: caller, student } = await requireStudent(scope, { id: key.memberId });
  // A problem set has no clock, and is extended like other homework.
  if (!appliesTo(assignment, student) || assignment.kind === "problem-set")
    throw new Problem("not-found");
  if (minutes > 0 && assignment.dueAt === null) throw new Problem("extension-early");
  const dueAt = new Date(Number(assignment.dueAt) + minutes * minuteMs);
  const uniqueKey = { assignmentId_memberId: key };
  await scope.db.$transaction(async (tx) => {
    const earlierDueAt = (await tx.extension.findUnique({ where: uniqueKey }))?.dueAt;
    if (caller.role !== "instructor")
      await requireTimeLeft(tx, assignment, key.memberId, [earlierDueAt, dueAt]);
    if (earlierDueAt?.getTime() === (minutes === 0 ? undefined : dueAt.getTime())) return;
    if (minutes === 0) await tx.extension.deleteMany({ where: key });
    else
      await tx.extension.upsert({ where: uniqueKey, create: { ...key, dueAt }, update: { dueAt } });
    if (!isExam(assignment)) return;
    const { extraMinutes: earlierMinutes } = computeExamClock(
      getExamTiming(assignment, undefined),
      earlierDueAt,
    );
    await addExamEntry(tx, scope, {
      examId: assignment.exam,
      kind: "extra-time",
      reason,
      memberIds: [key.memberId],
      values: { minutes: [String(earlierMinutes), String(minutes)] },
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
  const timing = getExamTiming(assignment, exam);
  const sittings = await tx.examSitting.findMany({
    where: { assignmentId: assignment.id, memberId },
    orderBy: { round: "asc" },
  });
  const now = Date.now();
  for (const extension of extensions) {
    // Of the regular sitting and the make-ups, only the one that decides the score matters.
    const { counted: scoredSitting } = classifySittings(timing, extension, sittings, now);
    const { dueAt } = computeExamClock(timing, extension, scoredSitting);
    if (isPastDue(now, dueAt)) throw new Problem("extra-time-over");
  }
}
