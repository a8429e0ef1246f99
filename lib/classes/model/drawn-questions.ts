/** Loads the questions that were drawn in an exam, and decides which key is shown for each. */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import type { Correction } from "@/lib/contract/exam";
import type { Generated, Solution } from "@/lib/contract/generated-question";
import type { Queryable } from "@/lib/db";
import { batches } from "../basics/batches";
import { isStaff } from "./access";
import { findKey, isSameCase } from "./compare-questions";
import type { ExamContent } from "./exam-content";
import { readQuestion, readSolution } from "./json-columns";

/** A question as one student got it. `solution` is the key that the course had at that time. */
export interface DrawnQuestion extends Generated {
  /** The key that replaces it after a repair. */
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

/** A question in one wording and one order of its options, with all draws that have it so. */
export interface QuestionVariant extends DrawnQuestion {
  readonly source: string;
  readonly draws: {
    readonly id: string;
    readonly sittingId: string | null;
    readonly taskId: string | null;
    readonly isTrial: boolean;
  }[];
}

/** The variants in which these tasks have asked these questions. A large class shares only a few. */
export async function loadVariants(
  db: Queryable,
  taskIds: readonly string[],
  sources: readonly string[],
): Promise<QuestionVariant[]> {
  const variants = new Map<string, QuestionVariant>();
  for (const batch of batches(taskIds, 10)) {
    const draws = await db.draw.findMany({
      where: { taskId: { in: batch }, source: { in: [...sources] } },
      include: { member: { select: { role: true } } },
      orderBy: { id: "asc" },
    });
    for (const draw of draws) {
      const { id, sittingId, taskId, source, member } = draw;
      const text = [source, draw.question, draw.solution, draw.correctedSolution].join();
      const variant = variants.get(text) ?? { ...parseDrawnQuestion(draw)!, source, draws: [] };
      variants.set(text, variant);
      variant.draws.push({ id, sittingId, taskId, isTrial: isStaff(member) });
    }
    await yieldToRequests();
  }
  return [...variants.values()];
}

export const wasDrawnByStudent = ({ draws }: QuestionVariant): boolean =>
  draws.some(({ isTrial }) => !isTrial);

/** The question as the course has it today. A changed generator may find no case for an old seed. */
export async function generateToday(
  content: ExamContent | undefined,
  source: string,
  seed = 0,
): Promise<Generated | undefined> {
  return content?.generate(source, seed).catch(() => undefined);
}

/**
 * The key to show as right. Full credit suggests that the drawn key is wrong, so it is then shown
 * only if an instructor has ticked it. Returns undefined if the course has no better one either.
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
  const isStillDrawnKey = published?.answer === solution.answer;
  return isStillDrawnKey ? undefined : published;
}
