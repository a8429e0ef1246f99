/**
 * An instructor's decisions about students' sittings. A sitting is one student's try at an exam.
 * The regular sitting is round 0, and each make-up exam is a further round.
 */
import * as z from "zod";
import * as skips from "@/lib/i18n/messages/class-skips";
import { Problem } from "@/lib/i18n/problem";
import { splitIntoBatches } from "../basics/batches";
import { createNamer } from "../basics/namesakes";
import { parseScore } from "../basics/rubric";
import { reasonSchema } from "../history/entries";
import { addExamEntry, formatTimes } from "../history/exam-entries";
import { requireEditable, requireStudent, type Scope } from "../model/access";
import { getAssignment } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { lockExam, startedByStudents } from "../model/exam";
import { hasPaper } from "../model/kinds";
import type { WithSkipped } from "../model/skipped";
import { getExamOverview } from "../reports/exam-overview";
import { keepSolutionsOut } from "../secrecy/exam-solutions";
import { decisionSchema } from "./exam-decisions";
import { parseWindow, windowSchema } from "./exam-sections";

export const sittingKeySchema = reasonSchema.extend({
  assignmentId: z.string().max(200),
  memberId: z.string().max(200),
});
export const makeUpSchema = sittingKeySchema.extend(windowSchema.shape);

async function requireExaminee(scope: Scope, input: z.infer<typeof sittingKeySchema>) {
  const { timeZone } = await requireEditable(scope);
  const assignment = await getAssignment(scope, input.assignmentId);
  const { student } = await requireStudent(scope, { id: input.memberId });
  if (!hasPaper(assignment) || !appliesTo(assignment, student)) throw new Problem("not-found");
  const { exam: examId, timeLimit } = assignment;
  const key = { assignmentId: assignment.id, memberId: student.id };
  return { key, assignment, student, examId, timeLimit, timeZone };
}

/**
 * Gives a student another sitting, at its own time and with other variants. A make-up that has not
 * started is moved, or cancelled if `opens` is empty.
 */
export async function scheduleMakeUp(
  scope: Scope,
  input: z.infer<typeof makeUpSchema>,
): Promise<void> {
  const { key, student, examId, timeLimit, timeZone } = await requireExaminee(scope, input);
  // A problem set is extended instead.
  if (timeLimit === null) throw new Problem("not-found");

  const change = { examId, reason: input.reason, memberIds: [student.id] };
  const notStarted = { ...key, startedAt: null };
  if (input.opens === "") {
    await scope.db.$transaction(async (tx) => {
      await lockExam(tx, examId);
      const { count } = await tx.examSitting.deleteMany({ where: notStarted });
      if (count > 0) await addExamEntry(tx, scope, { ...change, kind: "cancel-make-up" });
    });
    return;
  }

  const window = parseWindow(input, timeLimit, timeZone);
  if (window.dueAt.getTime() <= Date.now()) throw new Problem("make-up-past");
  // A student who has not joined yet has no account. When they join, their roster entry may be
  // merged with another, and that merge assumes that an entry without an account has no sittings.
  if (student.userId === null) throw new Problem("make-up-not-joined");
  await scope.db.$transaction(async (tx) => {
    await lockExam(tx, examId);
    await keepSolutionsOut(tx, examId);
    await tx.examSitting.deleteMany({ where: notStarted });
    const values = { times: formatTimes([window], timeZone) };
    await addExamEntry(tx, scope, { ...change, kind: "make-up", values });
    const { _max: last } = await tx.examSitting.aggregate({ where: key, _max: { round: true } });
    await tx.examSitting.create({
      data: {
        ...key,
        round: (last.round ?? 0) + 1,
        opensAt: window.opensAt,
        closesAt: window.dueAt,
      },
    });
  });
}

/** Counts all of the student's work that has arrived so far as on time. */
export async function acceptLateWork(
  scope: Scope,
  input: z.infer<typeof sittingKeySchema>,
): Promise<WithSkipped> {
  const { examId, student } = await requireExaminee(scope, input);
  return acceptAllLateWork(scope, { examId, memberIds: [student.id], reason: input.reason });
}

export const lateWorkSchema = decisionSchema.extend({
  memberIds: z.array(z.string().max(200)).max(10_000),
});

/** Does {@link acceptLateWork} for several students, as after an outage. It names those who have none. */
export async function acceptAllLateWork(
  scope: Scope,
  { examId, memberIds, reason }: z.infer<typeof lateWorkSchema>,
): Promise<WithSkipped> {
  const { id: classId } = await requireEditable(scope);
  const { rows } = await getExamOverview(scope, examId);
  const chosen = new Set(memberIds);
  const accepted = rows
    .filter(({ student, tasks }) => chosen.has(student.id) && tasks.some(isLate))
    .map(({ student }) => student.id);

  const data = { acceptedUntil: new Date() };
  await scope.db.$transaction(async (tx) => {
    for (const batch of splitIntoBatches(accepted, 250)) {
      const where = { ...startedByStudents(examId), memberId: { in: batch } };
      await tx.examSitting.updateMany({ where, data });
      await addExamEntry(tx, scope, { examId, reason, kind: "late-work", memberIds: batch });
    }
  });

  for (const id of accepted) chosen.delete(id);
  if (chosen.size === 0) return { skipped: [] };
  const members = await scope.db.classMember.findMany({ where: { classId } });
  const names = members.filter(({ id }) => chosen.has(id)).map(createNamer(members));
  if (names.length < chosen.size) throw new Problem("not-found");
  return { skipped: [{ en: skips.en.noLateWork(names), zh: skips.zh.noLateWork(names) }] };
}

const isLate = ({ state }: { state: string }): boolean => state === "offline";

export const taskScoreSchema = sittingKeySchema.extend({
  taskId: z.string().max(200),
  /** An empty score removes the instructor's score, so the task is graded automatically again. */
  score: z.union([z.number(), z.string()]),
});

/** Returns a typed score in hundredths of a point, or null if the field is empty. */
function parseTaskScore(typed: number | string, maximum: number): number | null {
  if (String(typed).trim() === "") return null;
  const score = parseScore(typed, maximum);
  if (score === undefined) throw new Problem("score-invalid");
  return Math.round(score * 100);
}

/** Sets a student's score in one task, in the latest sitting in which they got that task. */
export async function setTaskScore(
  scope: Scope,
  { taskId, score: typed, ...input }: z.infer<typeof taskScoreSchema>,
): Promise<void> {
  const { key, examId } = await requireExaminee(scope, input);
  await scope.db.$transaction(async (tx) => {
    await lockExam(tx, examId);
    const draw = await tx.draw.findFirst({
      where: { ...key, taskId },
      orderBy: { sitting: { round: "desc" } },
      select: { id: true, hundredths: true, task: true },
    });
    if (!draw?.task) throw new Problem("not-found");
    const hundredths = parseTaskScore(typed, draw.task.points);
    await tx.draw.update({ where: { id: draw.id }, data: { hundredths } });
    const formatScore = (value: number | null) => (value === null ? "" : String(value / 100));
    await addExamEntry(tx, scope, {
      examId,
      kind: "task-score",
      reason: input.reason,
      memberIds: [key.memberId],
      values: {
        task: String(draw.task.position + 1),
        score: [formatScore(draw.hundredths), formatScore(hundredths)],
      },
    });
  });
}
