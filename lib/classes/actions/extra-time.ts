/** Gives a student more time in an exam. */
import * as z from "zod";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { isPastDue, minuteMs } from "../basics/time";
import { addExamEntry } from "../history/exam-entries";
import { requireActive, requireStaff, requireStudent, type Scope } from "../model/access";
import { getAssignment, type TimedExamAssignment } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { classifySittings, computeExamClock, phaseOf } from "../model/exam-clock";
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
    const change = { memberId: key.memberId, before: earlierDueAt, after: dueAt };
    const isAssistant = caller.role !== "instructor";
    if (isExam(assignment)) await adjustSitting(tx, assignment, change, isAssistant);
    else if (isAssistant) throw new Problem("forbidden");

    if (earlierDueAt?.getTime() === (minutes === 0 ? undefined : dueAt.getTime())) return;
    if (minutes === 0) await tx.extension.deleteMany({ where: key });
    else
      await tx.extension.upsert({ where: uniqueKey, create: { ...key, dueAt }, update: { dueAt } });
    if (!isExam(assignment)) return;
    const { extraMinutes: earlierMinutes } = computeExamClock(assignment, earlierDueAt);
    await addExamEntry(tx, scope, {
      examId: assignment.exam,
      kind: "extra-time",
      reason,
      memberIds: [key.memberId],
      values: { minutes: [String(earlierMinutes), String(minutes)] },
    });
  });
}

/** A student's extended due date, before and after a change. */
interface Change {
  readonly memberId: string;
  readonly before: Date | undefined;
  readonly after: Date;
}

/**
 * Makes sure that the student can use the added minutes. It takes back a hand-in, and if their time
 * is over, the minutes start now. Throws if they cannot work on, or if an assistant would reopen or
 * end their exam.
 */
async function adjustSitting(
  tx: Queryable,
  assignment: TimedExamAssignment,
  { memberId, before, after }: Change,
  isAssistant: boolean,
): Promise<void> {
  const sittings = await tx.examSitting.findMany({
    where: { assignmentId: assignment.id, memberId },
    orderBy: { round: "asc" },
  });
  const now = Date.now();
  const { current: sitting } = classifySittings(assignment, before, sittings, now);
  const earlierClock = computeExamClock(assignment, before, sitting);
  const clock = computeExamClock(assignment, after, sitting);
  if (isAssistant && isPastDue(now, Math.min(earlierClock.dueAt, clock.dueAt)))
    throw new Problem("extra-time-over");
  if (clock.extraMinutes <= earlierClock.extraMinutes) return;

  if (sitting?.reviewedAt || phaseOf(clock, now) === "missed")
    throw new Problem("extra-time-unusable");
  if (!sitting?.startedAt) return;

  const timeUpAt = computeExamClock(assignment, before, { ...sitting, handedInAt: null }).dueAt;
  const increment = Math.max(0, Math.ceil((now - timeUpAt) / 1000));
  await tx.examSitting.update({
    where: { id: sitting.id },
    data: { handedInAt: null, pausedSeconds: { increment } },
  });
}
