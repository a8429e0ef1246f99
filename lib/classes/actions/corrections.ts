/**
 * Repairs a faulty question or mission of an exam, for every student who got it.
 *
 * Each task of an exam has a pool of entries (questions or missions), and `source` is an entry's
 * id. A draw is the entry that one student got for one task, and a key is a question's right
 * answer. A repair gives full credit or a new key. Draws also keep their original key, so a repair
 * can be undone.
 */
import { group } from "d3-array";
import * as z from "zod";
import { corrections } from "@/lib/contract/exam";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import type { Generated } from "@/lib/contract/generated-question";
import type { Text } from "@/lib/contract/text";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { splitIntoBatches } from "../basics/batches";
import { keepPublicQuestion, keepQuestion, recordDifferences } from "../course/changed-questions";
import { addExamEntry, type ExamChangeKind } from "../history/exam-entries";
import { requireEditable, type Scope } from "../model/access";
import {
  generateToday,
  loadVariants,
  type QuestionVariant,
  wasDrawnByStudent,
} from "../model/drawn-questions";
import { findTasksWith, findTickedKey, lockExam, requireExam, type Task } from "../model/exam";
import { findPrompt, nameKeys, nameQuestion } from "../model/question-names";
import { type Repair, serializeRepairs } from "../model/repairs";
import { decisionSchema } from "./exam-decisions";
import {
  applyToDraws,
  isEmptyKey,
  loadPublishedKeys,
  type NewKeys,
  parseTicks,
  requireOtherKey,
  requireRightOption,
} from "./new-keys";

export const correctionSchema = decisionSchema.extend({
  /**
   * The id of any task whose pool has the entry. A mission and a question generator can have the
   * same id, and the task's kind then says which of them `source` means.
   */
  taskId: z.string().max(200).optional(),
  source: z.string().max(200),
  /**
   * - `ticked-key`: the `options` that the instructor ticked become the question's key
   * - `new-key`: the course's current key replaces the one that students drew
   * - `full-credit`: everybody gets the points. Students see the `options` as right
   * - `none`: undoes a repair
   * - `keep`: changes no score, and only dismisses the notice that the question has changed
   */
  correction: z.enum([...corrections, "ticked-key", "none", "keep"]),
  /**
   * The ids of the options that the instructor ticked as right. If a `full-credit` request leaves
   * this out, the options that were ticked in an earlier repair stay.
   */
  options: z.array(z.string().max(100)).max(200).optional(),
  /** Takes the place of `options` for a numeric question. */
  number: z
    .object({ answer: z.string().max(200), tolerance: z.string().max(200).optional() })
    .optional(),
  /** The notice that `keep` dismisses: the question has been edited, or has become public. */
  notice: z.enum(["edited", "public"]).default("edited"),
});
export type CorrectionInput = z.infer<typeof correctionSchema>;
export type NamedEntry = Pick<CorrectionInput, "examId" | "taskId" | "source">;

/** The tasks that have the entry. Throws `not-found` if there are none. */
export async function requireTasks(
  db: Queryable,
  classId: string,
  { examId, taskId, source }: NamedEntry,
): Promise<Task[]> {
  const { tasks } = await requireExam(db, classId, examId);
  const candidates = taskId === undefined ? tasks : tasks.filter(({ id }) => id === taskId);
  const named = candidates.find(({ pool }) => pool.includes(source));
  if (!named) throw new Problem("not-found");
  return findTasksWith(tasks, named.kind, source);
}

export async function correctEntry(scope: Scope, input: CorrectionInput): Promise<void> {
  const { examId, source, correction } = input;
  const { id: classId } = await requireEditable(scope);
  const taskIds = (await requireTasks(scope.db, classId, input)).map(({ id }) => id);
  if (correction === "keep") return endNotice(scope, input);
  // A fixed question comes from a quiz, and has the same options for everybody. A generated
  // question differs between students, so an instructor cannot tick one key for all of them.
  const hasOptions = isFixedQuestion(source);
  if (correction === "ticked-key" && !hasOptions) throw new Problem("key-unknown-option");

  // Generators can be slow, so they run before the transaction.
  const published =
    correction === "new-key" ? await loadPublishedKeys(scope, taskIds, source) : new Map();
  const currentQuestion = hasOptions ? await generateToday(scope.examContent, source) : undefined;
  const version = await scope.examContent?.version?.(source);
  await scope.db.$transaction(async (tx) => {
    await lockExam(tx, examId);
    const tasks = await requireTasks(tx, classId, input);
    const variants = hasOptions ? await loadVariants(tx, taskIds, [source]) : [];
    const repair = decideRepair(input, tasks, variants, currentQuestion);
    const keys = repair?.tickedKey ? applyToDraws(repair.tickedKey, variants) : published;
    await storeRepair(tx, tasks, source, repair);
    await storeKeys(tx, { taskId: { in: taskIds }, source }, keys, version);

    // Full credit without ticked options sets no key, so the history entry quotes none.
    const isCreditOnly = repair?.correction === "full-credit" && repair.tickedKey === undefined;
    const keyChange = isCreditOnly ? {} : describeKeyChange(variants, keys);
    await addRepairEntry(tx, scope, input, repair?.correction ?? "undo-correction", keyChange);
  });
  if (correction === "none") {
    // The draws have their original keys again. If those differ from the course's current keys, the
    // instructor must get a notice about it.
    const exam = await requireExam(scope.db, classId, examId);
    await recordDifferences(scope, exam);
  }
}

/** Returns the repair to store, or undefined to undo one. Throws if the ticks cannot be a key. */
function decideRepair(
  { correction, source, ...ticks }: CorrectionInput,
  tasks: readonly Task[],
  variants: readonly QuestionVariant[],
  currentQuestion: Generated | undefined,
): Repair | undefined {
  switch (correction) {
    case "ticked-key": {
      const tickedKey = parseTicks(ticks, variants, currentQuestion);
      requireRightOption(tickedKey, variants);
      // Ticking the original key is refused as pointless, unless it replaces an earlier repair.
      const isRepaired = tasks.some(({ repairs }) => repairs.has(source));
      const papers = currentQuestion ? [...variants, currentQuestion] : variants;
      if (!isRepaired) requireOtherKey(tickedKey, papers);
      return { correction: "new-key", tickedKey };
    }
    case "full-credit": {
      if (!ticks.options && !ticks.number)
        return { correction, tickedKey: findTickedKey(tasks, source) };
      const tickedKey = parseTicks(ticks, variants, currentQuestion);
      return isEmptyKey(tickedKey) ? { correction } : { correction, tickedKey };
    }
    case "new-key":
      return { correction };
    case "none":
    case "keep":
      return undefined;
  }
}

async function storeRepair(
  tx: Queryable,
  tasks: readonly Task[],
  source: string,
  repair: Repair | undefined,
): Promise<void> {
  for (const task of tasks) {
    const repairs = new Map(task.repairs);
    if (repair) repairs.set(source, repair);
    else repairs.delete(source);
    const data = { corrections: serializeRepairs(repairs) };
    await tx.examTask.update({ where: { id: task.id }, data });
  }
}

/**
 * Resets the draws to their original keys, and then stores the new ones.
 * @param version the current version of the question in the course. A draw that gets a new key is
 * marked as compared with this version, so it causes no notice that the question has changed
 */
async function storeKeys(
  tx: Queryable,
  drawn: { taskId: { in: string[] }; source: string },
  keys: NewKeys,
  version: string | undefined,
): Promise<void> {
  const original = { correctedSolution: null, comparedWith: null, difference: null };
  await tx.draw.updateMany({ where: drawn, data: original });
  const drawsByKey = group(keys, ([, key]) => JSON.stringify(key));
  for (const [correctedSolution, alike] of drawsByKey) {
    const data = { correctedSolution, comparedWith: version };
    const ids = alike.map(([id]) => id);
    for (const batch of splitIntoBatches(ids, 250))
      await tx.draw.updateMany({ where: { id: { in: batch } }, data });
  }
}

type KeyChange = Partial<Record<"oldKey" | "key", Text>>;

/** Quotes the right options on the students' papers, before and after they get the new keys. */
function describeKeyChange(variants: readonly QuestionVariant[], keys: NewKeys): KeyChange {
  const before: Generated[] = [];
  const after: Generated[] = [];
  for (const { question, solution, corrected, draws } of variants.filter(wasDrawnByStudent)) {
    const { id } = draws.find(({ isTrial }) => !isTrial)!;
    before.push({ question, solution: corrected ?? solution });
    after.push({ question, solution: keys.get(id) ?? solution });
  }
  if (after.length === 0) return {};
  const oldKey = nameKeys(before);
  const key = nameKeys(after);
  return oldKey.en === key.en ? { key } : { oldKey, key };
}

async function addRepairEntry(
  tx: Queryable,
  scope: Scope,
  { examId, source, reason }: CorrectionInput,
  kind: ExamChangeKind,
  { oldKey, key }: KeyChange = {},
): Promise<void> {
  const prompt = await findPrompt(scope.examContent, source);
  const labels = { entry: prompt && nameQuestion(source, prompt), oldKey, key };
  const values = {
    entry: source,
    ...(oldKey && { oldKey: oldKey.en }),
    ...(key && { key: key.en }),
  };
  await addExamEntry(tx, scope, { examId, reason, kind, values, labels });
}

function endNotice(scope: Scope, input: CorrectionInput): Promise<void> {
  const { examId, source, notice } = input;
  return scope.db.$transaction(async (tx) => {
    await lockExam(tx, examId);
    const exam = await requireExam(tx, scope.classId, examId);
    const keep = notice === "public" ? keepPublicQuestion : keepQuestion;
    await keep({ ...scope, db: tx }, exam, source);
    await addRepairEntry(tx, scope, input, "keep-question");
  });
}
