/**
 * Works out the new keys (right answers) when an instructor repairs a question of an exam. A draw,
 * or paper, is the question as one student got it. Identical draws form a variant. The new key
 * comes from the course's current content, or from the options that the instructor ticked as right.
 */
import type { Generated, Solution } from "@/lib/contract/generated-question";
import { isSameKey } from "@/lib/contract/marking";
import { readNumberKey, type WrittenKey } from "@/lib/contract/numeric-answer";
import { Problem } from "@/lib/i18n/problem";
import type { Scope } from "../model/access";
import { findKey, hasSameUnit } from "../model/compare-questions";
import {
  parseDrawnQuestion,
  type QuestionVariant,
  wasDrawnByStudent,
} from "../model/drawn-questions";
import {
  applyTickedKey,
  createTickedKey,
  fingerprintNumber,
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
    const differsFromOriginal = !isSameKey(solution, drawn.solution);
    const differsFromCurrent = !isSameKey(solution, current);
    if (differsFromOriginal || differsFromCurrent) hasNewAnswer = true;
    keys.set(draw.id, solution);
  }
  if (!hasNewAnswer) throw new Problem("key-unchanged");
  return keys;
}

/**
 * Turns the ticked options, or the typed number, into a key. Throws if they do not fit the question.
 * @param today the question as the course has it now, which students who start later will get
 */
export function parseTicks(
  { options: optionIds = [], number }: { options?: readonly string[]; number?: WrittenKey },
  variants: readonly QuestionVariant[],
  today: Generated | undefined,
): TickedKey {
  const shown = [...variants.filter(wasDrawnByStudent), ...(today ? [today] : [])];
  const questions = shown.map(({ question }) => question);
  const ticked = optionIds.flatMap(parseOptionId);
  const key = createTickedKey(questions, ticked);
  if (!ticked.every((each) => key.right.includes(each))) throw new Problem("key-unknown-option");
  if (!number?.answer.trim()) return key;

  const numeric = questions.filter((question) => question.number);
  const [first] = numeric;
  if (!first) throw new Problem("key-unknown-option");
  const typed = readNumberKey(number, first.number?.unit);
  if (typeof typed === "string") throw new Problem("key-not-a-number");
  // A wording with another unit keeps its own key.
  const alike = numeric.filter((question) => hasSameUnit(question, first));
  return { ...key, number: { ...typed, wordings: [...new Set(alike.flatMap(fingerprintNumber))] } };
}

export const isEmptyKey = ({ right, number }: TickedKey): boolean => right.length === 0 && !number;

/** Throws if some student could not have answered correctly under the key. */
export function requireRightOption(key: TickedKey, variants: readonly QuestionVariant[]): void {
  const papers = variants.filter(wasDrawnByStudent);
  const missesPaper = papers.some(
    (paper) => !(paper.question.number && key.number) && applyTickedKey(key, paper) === undefined,
  );
  if (!missesPaper && !isEmptyKey(key)) return;
  const isNumeric = papers.some(({ question }) => question.number);
  throw new Problem(isNumeric && !key.number ? "key-not-a-number" : "key-without-option");
}

/** Throws if the key would change nothing, because all of these papers already have that answer. */
export function requireOtherKey(key: TickedKey, papers: readonly Generated[]): void {
  const differs = (paper: Generated): boolean =>
    !isSameKey(applyTickedKey(key, paper) ?? paper.solution, paper.solution);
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
