/**
 * Repairs a question or a mission for everybody who drew it in an exam, in whichever task. The
 * original keys stay, so a repair can be undone.
 */
import { group } from "d3-array";
import * as z from "zod";
import { corrections } from "@/lib/contract/exam";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { batches } from "../basics/batches";
import { keepPublicQuestion, keepQuestion, recordDifferences } from "../course/changed-questions";
import { addExamEntry } from "../history/exam-entries";
import { requireEditable, type Scope } from "../model/access";
import { findKey } from "../model/compare-questions";
import { findTasksWith, lockExam, requireExam, type Task } from "../model/exam";
import { readQuestion, readSolution } from "../model/json-columns";
import { findPrompt, nameQuestion } from "../model/question-names";
import { decisionSchema } from "./exams";

export const correctionSchema = decisionSchema.extend({
  /** Any task that has the entry. It tells a mission from a generator with the same id. */
  taskId: z.string().max(200).optional(),
  source: z.string().max(200),
  /** `none` undoes a repair. `keep` only ends the notice that the course's question has changed. */
  correction: z.enum([...corrections, "none", "keep"]),
  /** The notice that `keep` ends. */
  notice: z.enum(["edited", "public"]).default("edited"),
});
type CorrectionInput = z.infer<typeof correctionSchema>;

/** The tasks that have the entry. Throws `not-found` if there are none. */
async function requireTasks(
  db: Queryable,
  classId: string,
  { examId, taskId, source }: CorrectionInput,
): Promise<Task[]> {
  const { tasks } = await requireExam(db, classId, examId);
  const candidates = taskId === undefined ? tasks : tasks.filter(({ id }) => id === taskId);
  const named = candidates.find(({ pool }) => pool.includes(source));
  if (!named) throw new Problem("not-found");
  return findTasksWith(tasks, named.kind, source);
}

/** Generates each student's question again. Returns today's keys as JSON, by draw id. */
async function loadPublishedKeys(
  { db, examContent }: Scope,
  drawn: { taskId: { in: string[] }; source: string },
): Promise<Map<string, string>> {
  const draws = await db.draw.findMany({ where: { ...drawn, member: { role: "student" } } });
  const keys = new Map<string, string>();
  let hasNewAnswer = false;
  for (const draw of draws) {
    if (!draw.question || !draw.solution) throw new Problem("not-found");
    const generated = await examContent?.generate(draw.source, draw.seed);
    const solution = generated && findKey(draw.source, readQuestion(draw.question), generated);
    if (!solution) throw new Problem("key-other-question");
    for (const stored of [draw.solution, draw.correctedSolution ?? draw.solution])
      hasNewAnswer ||= solution.answer !== readSolution(stored).answer;
    keys.set(draw.id, JSON.stringify(solution));
  }
  if (!hasNewAnswer) throw new Problem("key-unchanged");
  return keys;
}

export async function correctEntry(scope: Scope, input: CorrectionInput): Promise<void> {
  const { examId, source, correction, reason } = input;
  const { id: classId } = await requireEditable(scope);
  const tasks = await requireTasks(scope.db, classId, input);
  const prompt = await findPrompt(scope.examContent, source);
  const labels = prompt && { entry: nameQuestion(source, prompt) };
  const change = { examId, reason, values: { entry: source }, labels };
  if (correction === "keep")
    return scope.db.$transaction(async (tx) => {
      await lockExam(tx, examId);
      const endNotice = input.notice === "public" ? keepPublicQuestion : keepQuestion;
      await endNotice({ ...scope, db: tx }, await requireExam(tx, classId, examId), source);
      await addExamEntry(tx, scope, { ...change, kind: "keep-question" });
    });

  const drawn = { taskId: { in: tasks.map(({ id }) => id) }, source };
  // Generators can be slow, so they run before the transaction.
  const keys = correction === "new-key" ? await loadPublishedKeys(scope, drawn) : [];
  const comparedWith = await scope.examContent?.version?.(source);
  await scope.db.$transaction(async (tx) => {
    await lockExam(tx, examId);
    for (const task of await requireTasks(tx, classId, input)) {
      const all = new Map(task.corrections);
      if (correction === "none") all.delete(source);
      else all.set(source, correction);
      const data = { corrections: JSON.stringify(Object.fromEntries(all)) };
      await tx.examTask.update({ where: { id: task.id }, data });
    }
    const original = { correctedSolution: null, comparedWith: null, difference: null };
    await tx.draw.updateMany({ where: drawn, data: original });
    for (const [correctedSolution, alike] of group(keys, ([, key]) => key)) {
      const data = { correctedSolution, comparedWith };
      const ids = alike.map(([id]) => id);
      for (const batch of batches(ids, 250))
        await tx.draw.updateMany({ where: { id: { in: batch } }, data });
    }
    const kind = correction === "none" ? "undo-correction" : correction;
    await addExamEntry(tx, scope, { ...change, kind });
  });
  if (correction === "none")
    await recordDifferences(scope, await requireExam(scope.db, classId, examId));
}
