/** An instructor's decisions about an exam or a problem set that exists, and its copy for a new term. */
import * as z from "zod";
import { solutionPolicies } from "@/lib/contract/exam";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { reasonSchema } from "../history/entries";
import { addExamEntry } from "../history/exam-entries";
import { requireEditable, requireInstructor, type Scope } from "../model/access";
import { type Exam, lockExam, pointsOfTasks, requireExam } from "../model/exam";
import { newRoomSecret } from "../model/room-code";
import { recordSolutionsOut } from "../secrecy/exam-solutions";
import { type EarlierKeys, toCorrectedRows } from "./earlier-keys";

const id = z.string().max(200);

export const examIdSchema = z.object({ examId: id });
export const decisionSchema = examIdSchema.extend(reasonSchema.shape);
export const solutionsSchema = decisionSchema.extend({
  solutions: z.enum(solutionPolicies),
});
export const dropTaskSchema = decisionSchema.extend({
  taskId: id,
  dropped: z.union([z.boolean(), z.stringbool()]),
});

/** Takes a task out of every student's score and out of the maximum, or puts it back. */
export async function dropTask(
  scope: Scope,
  { examId, taskId, dropped, reason }: z.infer<typeof dropTaskSchema>,
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  await requireExam(scope.db, classId, examId);
  await scope.db.$transaction(async (tx) => {
    await lockExam(tx, examId);
    const where = { id: taskId, examId };
    const { count } = await tx.examTask.updateMany({ where, data: { isDropped: dropped } });
    if (count === 0) throw new Problem("not-found");
    const { tasks } = await requireExam(tx, classId, examId);
    const points = pointsOfTasks(tasks);
    if (points === 0) throw new Problem("exam-last-task");
    await tx.assignment.updateMany({ where: { examId }, data: { points } });
    const values = { task: String(tasks.findIndex((task) => task.id === taskId) + 1) };
    await addExamEntry(tx, scope, {
      examId,
      reason,
      kind: dropped ? "drop-task" : "restore-task",
      values,
    });
  });
}

/**
 * Sets when students may see the exam's solutions. This also works in an archived class, because an
 * instructor may want to hide the solutions before a later term reuses the questions.
 */
export async function setSolutionPolicy(
  scope: Scope,
  { examId, solutions, reason }: z.infer<typeof solutionsSchema>,
): Promise<void> {
  const { id: classId } = await requireInstructor(scope);
  const exam = await requireExam(scope.db, classId, examId);
  await recordSolutionsOut(scope.db, exam);
  // Without `holdsAllLateWork`, as in exams from before release 1.1, late work waits for a review
  // only if it would raise the score. A student who sees it waiting learns that the answer is
  // right. So any policy that can keep the solutions hidden after the exam closes turns the flag
  // on.
  const data = solutions === "after-close" ? { solutions } : { solutions, holdsAllLateWork: true };
  await scope.db.$transaction(async (tx) => {
    await tx.exam.update({ where: { id: examId }, data });
    await addExamEntry(tx, scope, { examId, reason, kind: `solutions-${solutions}` });
  });
}

/** Replaces the codes of all sections and make-ups. Students who have started are not affected. */
export async function replaceRoomCode(
  scope: Scope,
  { examId }: z.infer<typeof examIdSchema>,
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  const { kind } = await requireExam(scope.db, classId, examId);
  // An exam of a single mission can be started through the API for assigned missions, whose
  // requests have no field for a room code. So such an exam cannot have one.
  if (kind !== "exam") throw new Problem("not-found");
  await scope.db.exam.update({ where: { id: examId }, data: { roomSecret: newRoomSecret() } });
}

/**
 * Copies a class's exams without their dropped tasks, with new room codes and hidden solutions.
 * A problem set's solutions appear after its new due date. Returns each copy's id by the original's.
 */
export async function copyExams(
  tx: Queryable,
  exams: readonly Exam[],
  classId: string,
  keys: EarlierKeys,
): Promise<Map<string, string>> {
  const ids = new Map<string, string>();
  for (const exam of exams) {
    const tasks = exam.tasks.filter(({ isDropped }) => !isDropped);
    const copy = await tx.exam.create({
      data: {
        classId,
        title: exam.title,
        tries: exam.tries,
        solutions: exam.kind === "problem-set" ? "after-close" : "withheld",
        secretQuestions: JSON.stringify(exam.secretQuestions),
        roomSecret: exam.roomSecret === null ? null : newRoomSecret(),
        tasks: { create: toCorrectedRows(tasks, keys) },
      },
    });
    ids.set(exam.id, copy.id);
  }
  return ids;
}
