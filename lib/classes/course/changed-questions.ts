/**
 * Finds the questions of an exam that the course has changed since students got them.
 *
 * A draw is the database row that stores one student's copy of a question, or "paper". Its `source`
 * is the question's id, and a key is the set of right options. Comparing every draw on each page
 * load would be too slow, so a draw stores the result until the question's version changes.
 */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import { group } from "d3-array";
import type { Generated } from "@/lib/contract/generated-question";
import { isSameKey } from "@/lib/contract/marking";
import type { Queryable } from "@/lib/db";
import { splitIntoBatches } from "../basics/batches";
import { type ClassSite, listedStudents } from "../model/access";
import { type Difference, differences, findDifference, findKey } from "../model/compare-questions";
import { type DrawnQuestion, generateToday, tryParseDrawnQuestion } from "../model/drawn-questions";
import { type Exam, findTasksWith, findTickedKey, listEntries, loadExams } from "../model/exam";
import { listExposedQuestions, listSecretQuestions } from "../secrecy/secret-questions";

type Context = Pick<ClassSite, "examContent"> & { readonly db: Queryable };

export interface ChangedQuestion {
  readonly source: string;
  /** `public` means that it is no longer for exams only. */
  readonly change: Difference | "public";
}

interface Comparison {
  readonly source: string;
  readonly comparedWith: string;
  readonly draws: { readonly id: string; readonly difference: string | null }[];
}

/** A query filter for the draws whose stored result is outdated. */
const notComparedWith = (version: string) => ({
  OR: [{ comparedWith: null }, { comparedWith: { not: version } }],
});

/** The tasks in which the answer to this question still decides a score. */
function findScoredTasks({ tasks }: Exam, source: string): string[] {
  return findTasksWith(tasks, "question", source)
    .filter((task) => !task.isDropped && task.repairs.get(source)?.correction !== "full-credit")
    .map(({ id }) => id);
}

function compareDraw(
  exam: Exam,
  source: string,
  { question, solution, corrected }: DrawnQuestion,
  today: Generated,
): Difference | null {
  // An instructor who has corrected the key by ticking options knows that it differs from the
  // course's. So nothing is reported while the course still has the key that the student drew.
  // Otherwise the course's key is compared with the corrected one, if there is one.
  const isTicked = findTickedKey(exam.tasks, source) !== undefined;
  const hasDrawnKey = isSameKey(findKey(source, question, today), solution);
  const expected = isTicked && hasDrawnKey ? solution : (corrected ?? solution);
  return findDifference(source, { question, solution: expected }, today);
}

async function compareDraws(
  { db, examContent }: Context,
  exam: Exam,
  source: string,
  comparedWith: string,
): Promise<Comparison> {
  const where = {
    source,
    taskId: { in: findScoredTasks(exam, source) },
    member: listedStudents,
  };
  const knownToDiffer = await db.draw.findMany({
    where: { ...where, comparedWith, difference: { not: null } },
    select: { id: true, difference: true },
  });
  const notYetCompared = await db.draw.findMany({
    where: { ...where, ...notComparedWith(comparedWith) },
  });
  const draws: Comparison["draws"] = [...knownToDiffer];
  for (const draw of notYetCompared) {
    const drawn = tryParseDrawnQuestion(draw);
    if (!drawn) continue;
    const today = await generateToday(examContent, source, draw.seed);
    const difference = today ? compareDraw(exam, source, drawn, today) : null;
    draws.push({ id: draw.id, difference });
    await yieldToRequests();
  }
  return { source, comparedWith, draws };
}

/** Compares each drawn question that is not known to match the course. It stores nothing. */
async function* compareQuestions(context: Context, exam: Exam): AsyncGenerator<Comparison> {
  const taskIds = exam.tasks.filter(({ kind }) => kind === "question").map(({ id }) => id);
  const stored = await context.db.draw.groupBy({
    by: ["source", "comparedWith", "difference"],
    where: { taskId: { in: taskIds }, member: listedStudents },
    orderBy: { source: "asc" },
  });
  for (const [source, states] of group(stored, (each) => each.source)) {
    const version = await context.examContent?.version?.(source);
    // A question that the course no longer has cannot be compared.
    if (version === undefined) continue;
    const isKnownToMatch = states.every(
      (each) => each.comparedWith === version && !each.difference,
    );
    if (!isKnownToMatch) yield compareDraws(context, exam, source, version);
  }
}

export async function findChangedQuestions(
  context: Context,
  exam: Exam,
): Promise<ChangedQuestion[]> {
  const changed: ChangedQuestion[] = [];
  for await (const { source, draws } of compareQuestions(context, exam)) {
    // Of the differences that the papers have, the one that needs the most care is reported.
    const found = new Set(draws.map(({ difference }) => difference));
    const change = differences.find((each) => found.has(each));
    if (change) changed.push({ source, change });
  }
  // Once the solutions are out, a question that becomes public gives nothing more away.
  if (exam.wereSolutionsOut) return changed;
  for (const source of await listExposedQuestions(context.examContent, exam))
    if (findScoredTasks(exam, source).length > 0) changed.push({ source, change: "public" });
  return changed;
}

export async function recordDifferences(context: Context, exam: Exam): Promise<void> {
  for await (const { comparedWith, draws } of compareQuestions(context, exam)) {
    // An instructor may have corrected the question since the comparison. Those draws already have
    // this version and a newer result, which must not be overwritten.
    const outdated = notComparedWith(comparedWith);
    for (const [difference, alike] of group(draws, (draw) => draw.difference)) {
      for (const batch of splitIntoBatches(alike, 250)) {
        await context.db.draw.updateMany({
          where: { id: { in: batch.map(({ id }) => id) }, ...outdated },
          data: { comparedWith, difference },
        });
      }
    }
  }
}

/** Stores how the exams of a class relate to the course that has just been published. */
export async function recordQuestions(context: Context, classId: string): Promise<void> {
  for (const exam of await loadExams(context.db, classId)) {
    if (listEntries(exam.tasks, "question").length === 0) continue;
    const secret = await listSecretQuestions(context.examContent, exam.tasks, exam.secretQuestions);
    await storeSecretQuestions(context, exam, secret);
    await recordDifferences(context, exam);
  }
}

/**
 * Dismisses the staff's notice that a question's text or key has changed, until it changes again.
 */
export async function keepQuestion(context: Context, exam: Exam, source: string): Promise<void> {
  const comparedWith = await context.examContent?.version?.(source);
  await context.db.draw.updateMany({
    where: { source, task: { examId: exam.id } },
    data: { comparedWith, difference: null },
  });
}

/** Ends the notice that a question is no longer for exams only. */
export async function keepPublicQuestion(
  context: Context,
  exam: Exam,
  source: string,
): Promise<void> {
  const others = exam.secretQuestions.filter((id) => id !== source);
  const secret = await listSecretQuestions(context.examContent, exam.tasks, others);
  await storeSecretQuestions(context, exam, secret);
}

/** Stores the list, unless somebody has changed it since the exam was loaded. */
async function storeSecretQuestions(
  { db }: Context,
  exam: Exam,
  ids: readonly string[],
): Promise<void> {
  await db.exam.updateMany({
    where: { id: exam.id, secretQuestions: JSON.stringify(exam.secretQuestions) },
    data: { secretQuestions: JSON.stringify(ids) },
  });
}
