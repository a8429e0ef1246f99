/**
 * Loads the questions that students got in an exam, and decides which key (the set of right
 * options) is shown for each. A draw is the database row that stores the question or mission that
 * one student got for one task. Its `source` is the id of that question or mission.
 */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import type { Correction } from "@/lib/contract/exam";
import type { Generated, Solution } from "@/lib/contract/generated-question";
import { isSameKey } from "@/lib/contract/marking";
import type { Queryable } from "@/lib/db";
import { tryReading } from "@/lib/db/json-column";
import { readLargeRows } from "@/lib/db/large-rows";
import { splitIntoBatches } from "../basics/batches";
import { isStaff } from "./access";
import { findKey, isSameCase } from "./compare-questions";
import type { ExamContent } from "./exam-content";
import { readQuestion, readSolution } from "./json-columns";

/** A question as one student got it. `solution` is the key that the course had at that time. */
export interface DrawnQuestion extends Generated {
  /** The key that replaces `solution`, if an instructor has corrected the question. */
  readonly corrected: Solution | undefined;
}

type QuestionColumns = Record<"question" | "solution" | "correctedSolution", string | null>;

/** Returns undefined for the draw of a mission. */
export function parseDrawnQuestion(draw: QuestionColumns): DrawnQuestion | undefined {
  if (draw.question === null || draw.solution === null) return undefined;
  return {
    question: readQuestion(draw.question),
    solution: readSolution(draw.solution),
    corrected: draw.correctedSolution === null ? undefined : readSolution(draw.correctedSolution),
  };
}

/** Also returns undefined for a damaged draw. Only for reports: an action must not skip a student. */
export function tryParseDrawnQuestion(
  draw: QuestionColumns & { id: string },
): DrawnQuestion | undefined {
  return tryReading(`draw ${draw.id}`, () => parseDrawnQuestion(draw));
}

/**
 * A question in one wording and one order of its options, with all draws that are identical to it.
 */
export interface QuestionVariant extends DrawnQuestion {
  readonly source: string;
  readonly draws: {
    readonly id: string;
    readonly sittingId: string | null;
    readonly taskId: string | null;
    readonly isTrial: boolean;
  }[];
}

/**
 * Loads the draws of these questions in these tasks, and groups the identical ones. Even a large
 * class has only a few different variants.
 */
export async function loadVariants(
  db: Queryable,
  taskIds: readonly string[],
  sources: readonly string[],
  parse: typeof tryParseDrawnQuestion = parseDrawnQuestion,
): Promise<QuestionVariant[]> {
  const variants = new Map<string, QuestionVariant>();
  for (const batch of splitIntoBatches(taskIds, 10)) {
    const query = db.draw.findMany({
      where: { taskId: { in: batch }, source: { in: [...sources] } },
      select: {
        id: true,
        sittingId: true,
        taskId: true,
        source: true,
        question: true,
        solution: true,
        correctedSolution: true,
        member: { select: { role: true } },
      },
      orderBy: { id: "asc" },
    });
    for (const draw of await readLargeRows(query)) {
      const { id, sittingId, taskId, source, member } = draw;
      const text = [source, draw.question, draw.solution, draw.correctedSolution].join();
      if (!variants.has(text)) {
        const drawn = parse(draw);
        if (!drawn) continue;
        variants.set(text, { ...drawn, source, draws: [] });
      }
      const variant = variants.get(text)!;
      variant.draws.push({ id, sittingId, taskId, isTrial: isStaff(member) });
    }
    await yieldToRequests();
  }
  return [...variants.values()];
}

export const wasDrawnByStudent = ({ draws }: QuestionVariant): boolean =>
  draws.some(({ isTrial }) => !isTrial);

/**
 * Generates the question as the course has it today. It returns undefined if that fails, which can
 * happen when a generator has changed and cannot make a question from an old seed.
 */
export async function generateToday(
  content: ExamContent | undefined,
  source: string,
  seed = 0,
): Promise<Generated | undefined> {
  return content?.generate(source, seed).catch(() => undefined);
}

/**
 * Returns the key to show as the right answer. A key that an instructor has corrected comes first.
 *
 * If the instructor only gave everybody full credit, the original key is probably wrong, so it is
 * not shown. The course's current key is shown instead, if it differs from the original and answers
 * the same question. Otherwise the result is undefined.
 * @param today the question as the course has it now, which is needed only after full credit
 */
export function findShownSolution(
  { question, solution, corrected }: DrawnQuestion,
  source: string,
  correction: Correction | undefined,
  today: Generated | undefined,
): Solution | undefined {
  if (corrected) return corrected;
  if (correction !== "full-credit") return solution;
  // The key of a reworded prompt may not answer the one that the student read.
  if (!today || !isSameCase(question, today.question)) return undefined;
  const published = findKey(source, question, today);
  const isStillDrawnKey = isSameKey(published, solution);
  return isStillDrawnKey ? undefined : published;
}
