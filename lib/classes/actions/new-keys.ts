/**
 * Works out the new keys (right answers) when an instructor repairs a question of an exam. A draw,
 * or paper, is the question as one student got it. Identical draws form a variant. The new key
 * comes from the course's current content, or from the options that the instructor ticked as right.
 */
import type { Generated, Solution } from "@/lib/contract/generated-question";
import { Problem } from "@/lib/i18n/problem";
import type { Scope } from "../model/access";
import { findKey } from "../model/compare-questions";
import {
  parseDrawnQuestion,
  type QuestionVariant,
  wasDrawnByStudent,
} from "../model/drawn-questions";
import {
  applyTickedKey,
  createTickedKey,
  parseOptionId,
  type TickedKey,
} from "../model/ticked-key";

/** Solutions by draw id. A draw that is not in the map has its original key. */
export type NewKeys = ReadonlyMap<string, Solution>;

/**
 * Generates each student's question again from its seed, to get the key that the course has today.
 * Throws if the course's question no longer matches a student's, or if no answer would change.
 */
export async function loadPublishedKeys(
  { db, examContent }: Scope,
  taskIds: string[],
  source: string,
): Promise<NewKeys> {
  const where = { taskId: { in: taskIds }, source, member: { role: "student" } };
  const keys = new Map<string, Solution>();
  let hasNewAnswer = false;
  for (const draw of await db.draw.findMany({ where })) {
    const drawn = parseDrawnQuestion(draw);
    if (!drawn) throw new Problem("not-found");
    const today = await examContent?.generate(source, draw.seed);
    const solution = today && findKey(source, drawn.question, today);
    if (!solution) throw new Problem("key-other-question");
    const current = drawn.corrected ?? drawn.solution;
    const differsFromOriginal = solution.answer !== drawn.solution.answer;
    const differsFromCurrent = solution.answer !== current.answer;
    if (differsFromOriginal || differsFromCurrent) hasNewAnswer = true;
    keys.set(draw.id, solution);
  }
  if (!hasNewAnswer) throw new Problem("key-unchanged");
  return keys;
}

/**
 * Turns the ticked options into a key. Throws if one of them is not an option of this question.
 * @param today the question as the course has it now, which students who start later will get
 */
export function parseTicks(
  optionIds: readonly string[],
  variants: readonly QuestionVariant[],
  today: Generated | undefined,
): TickedKey {
  const shown = [...variants.filter(wasDrawnByStudent), ...(today ? [today] : [])];
  const questions = shown.map(({ question }) => question);
  const ticked = optionIds.flatMap(parseOptionId);
  const key = createTickedKey(questions, ticked);
  if (!ticked.every((each) => key.right.includes(each))) throw new Problem("key-unknown-option");
  return key;
}

/** Throws if some student could not have answered correctly under the key. */
export function requireRightOption(key: TickedKey, variants: readonly QuestionVariant[]): void {
  const papers = variants.filter(wasDrawnByStudent);
  const missesPaper = papers.some((paper) => applyTickedKey(key, paper) === undefined);
  if (key.right.length === 0 || missesPaper) throw new Problem("key-without-option");
}

/** Throws if the key would change nothing, because all of these papers already have that answer. */
export function requireOtherKey(key: TickedKey, papers: readonly Generated[]): void {
  const differs = (paper: Generated): boolean => {
    const { answer } = applyTickedKey(key, paper) ?? paper.solution;
    return answer !== paper.solution.answer;
  };
  if (!papers.some(differs)) throw new Problem("key-already-counts");
}

export function applyToDraws(key: TickedKey, variants: readonly QuestionVariant[]): NewKeys {
  const keys = new Map<string, Solution>();
  for (const variant of variants) {
    const solution = applyTickedKey(key, variant);
    if (solution) for (const { id } of variant.draws) keys.set(id, solution);
  }
  return keys;
}
