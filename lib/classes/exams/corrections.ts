/** Repairs one entry of a pool for everybody who drew it. The original keys stay, so it can be undone. */
import { isDeepStrictEqual } from "node:util";
import * as z from "zod";
import { digestText } from "@/lib/contract/text-digest";
import { corrections } from "@/lib/contract/exam";
import type { Generated, Question, Solution } from "@/lib/contract/generated-question";
import type { QuestionText } from "@/lib/contract/rich-text";
import type { Queryable } from "@/lib/db";
import { locales, type Locale } from "@/lib/i18n/locales";
import { Problem } from "@/lib/i18n/problem";
import { requireEditable, type Scope } from "../access";
import { unlessScoresChange } from "../gradebook/side-effects";
import { recordChange } from "./changes";
import { decisionSchema, lockExam } from "./exams";
import { requireExam } from "./pools";

export const correctionSchema = decisionSchema.extend({
  taskId: z.string().max(200),
  source: z.string().max(200),
  correction: z.enum([...corrections, "none"]),
  /** Refuses a correction that would lower a score. */
  askFirst: z.boolean().optional(),
});

/** A text without a digest is stored as it was written, as are all texts in papers from 1.1. */
const getDigest = (text: QuestionText, locale: Locale): string =>
  text.digests?.[locale] ?? digestText(text[locale]);

/** A translation may have been added since the exam. */
const isSameText = (a: QuestionText, b: QuestionText): boolean =>
  locales.some((locale) => getDigest(a, locale) === getDigest(b, locale));

/** Today's solution with the ids of the options that the student saw. Undefined if it answers another question. */
export function solutionFor(
  asked: Question,
  { question, solution }: Generated,
): Solution | undefined {
  if (!isSameText(asked.prompt, question.prompt) || !isDeepStrictEqual(asked.given, question.given))
    return undefined;
  const reasons: Record<string, QuestionText> = {};
  const right: string[] = [];
  for (const { id, text } of asked.options) {
    const today = question.options.find((each) => isSameText(each.text, text))?.id ?? "";
    if (today === solution.answer) right.push(id);
    if (solution.reasons[today]) reasons[id] = solution.reasons[today];
  }
  return right.length === 1 ? { answer: right[0]!, reasons } : undefined;
}

/** Asks the published course for each student's question again. Returns the solutions as JSON, by draw id. */
async function publishedKeys(
  { db, examContent }: Scope,
  taskId: string,
  source: string,
): Promise<Map<string, string>> {
  const draws = await db.draw.findMany({ where: { taskId, source, member: { role: "student" } } });
  const keys = new Map<string, string>();
  let hasNewAnswer = false;
  for (const draw of draws) {
    if (!draw.question || !draw.solution) throw new Problem("not-found");
    const generated = await examContent?.generate(source, draw.seed);
    const solution = generated && solutionFor(JSON.parse(draw.question) as Question, generated);
    if (!solution) throw new Problem("key-other-question");
    hasNewAnswer ||= solution.answer !== (JSON.parse(draw.solution) as Solution).answer;
    keys.set(draw.id, JSON.stringify(solution));
  }
  if (!hasNewAnswer) throw new Problem("key-unchanged");
  return keys;
}

export async function correctEntry(
  scope: Scope,
  { examId, taskId, source, correction, reason, askFirst }: z.infer<typeof correctionSchema>,
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  async function requireTask(db: Queryable) {
    const { tasks } = await requireExam(db, classId, examId);
    const task = tasks.find(({ id, pool }) => id === taskId && pool.includes(source));
    if (!task) throw new Problem("not-found");
    return { ...task, number: tasks.indexOf(task) + 1 };
  }
  const values = { task: String((await requireTask(scope.db)).number), entry: source };
  // Generators can be slow, so they run before the transaction.
  const keys = correction === "new-key" ? await publishedKeys(scope, taskId, source) : [];
  const store = ({ db }: Scope) =>
    db.$transaction(async (tx) => {
      await lockExam(tx, examId);
      const all = new Map((await requireTask(tx)).corrections);
      if (correction === "none") all.delete(source);
      else all.set(source, correction);
      const data = { corrections: JSON.stringify(Object.fromEntries(all)) };
      await tx.examTask.update({ where: { id: taskId }, data });
      await tx.draw.updateMany({ where: { taskId, source }, data: { correctedSolution: null } });
      for (const [id, correctedSolution] of keys)
        await tx.draw.updateMany({ where: { id }, data: { correctedSolution } });
      const kind = correction === "none" ? "undo-correction" : correction;
      await recordChange(tx, scope, { examId, kind, reason, values });
    });
  await (askFirst ? unlessScoresChange(scope, undefined, store) : store(scope));
}
