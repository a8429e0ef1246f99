/**
 * An instructor can correct the key (the right answer) of a quiz's question in one exam, by ticking
 * the options that count as right. A paper is one student's copy of the question. Each paper has
 * the options in its own order and under its own ids, so the ticks are stored by wording.
 *
 * A tick applies to one wording of the option and of the prompt. If the course later rewords
 * either, the tick does not apply to papers with the new wording, and the course's key decides
 * there.
 */
import { joinOptions, splitOptions } from "@/lib/contract/chosen-options";
import type { Generated, Question, Solution } from "@/lib/contract/generated-question";
import type { QuestionText } from "@/lib/contract/rich-text";
import { digestText } from "@/lib/contract/text-digest";
import { locales } from "@/lib/i18n/locales";
import { getDigest } from "./compare-questions";

/** The fingerprints of the options that were ticked, and of those that were not. */
export interface TickedKey {
  readonly right: readonly string[];
  readonly wrong: readonly string[];
  /** The key of a numeric question, and the fingerprints of the wordings that it applies to. */
  readonly number?: TypedKey & { readonly wordings: readonly string[] };
}

/** The number that an instructor types, where there are no options to tick. */
export interface TypedKey {
  readonly answer: number;
  readonly tolerance: number;
}

/**
 * Returns an option's fingerprints: for each language, a hash of the prompt and the option's text.
 * Two options are the same if they share any fingerprint, because a translation may have been added
 * after some students took the exam.
 */
export function fingerprintOption(prompt: QuestionText, option: QuestionText): string[] {
  const wordings = locales.map((each) => `${getDigest(prompt, each)} ${getDigest(option, each)}`);
  return [...new Set(wordings)].map((wording) => digestText(wording).slice(0, 12));
}

/** A number depends on its question's prompt and unit. */
export const fingerprintNumber = ({ prompt, number }: Question): string[] =>
  fingerprintOption(prompt, number?.unit ?? { en: "", zh: "" });

/** In the instructor's form, an option's id is its fingerprints, joined by dots. */
export const toOptionId = (fingerprints: readonly string[]): string => fingerprints.join(".");
export const parseOptionId = (id: string): string[] => id.split(".");

export const sharesFingerprint = (a: readonly string[], b: readonly string[]): boolean =>
  a.some((fingerprint) => b.includes(fingerprint));

/**
 * @param questions the question in each form that the instructor was shown
 * @param ticked the fingerprints of the options that count
 */
export function createTickedKey(
  questions: readonly Question[],
  ticked: readonly string[],
): TickedKey {
  const options = questions.flatMap(({ prompt, options: ofPaper }) =>
    ofPaper.map(({ text }) => fingerprintOption(prompt, text)),
  );
  const right = options.filter((fingerprints) => sharesFingerprint(fingerprints, ticked));
  const wrong = options.filter((fingerprints) => !sharesFingerprint(fingerprints, ticked));
  return { right: [...new Set(right.flat())], wrong: [...new Set(wrong.flat())] };
}

/** The key that a question has now, in a form that can be compared with any paper's. */
export function toTickedKey({ question, solution }: Generated): TickedKey {
  if (question.number) {
    const typed = { answer: Number(solution.answer), tolerance: solution.number?.tolerance ?? 0 };
    return { right: [], wrong: [], number: { ...typed, wordings: fingerprintNumber(question) } };
  }
  const right = question.options.filter(({ id }) => splitOptions(solution.answer).includes(id));
  const ticked = right.flatMap(({ text }) => fingerprintOption(question.prompt, text));
  return createTickedKey([question], ticked);
}

/**
 * One paper's solution under a ticked key. It is undefined if the key knows none of the paper's
 * options, or would leave it without a right one.
 */
export function applyTickedKey(
  key: TickedKey,
  { question, solution }: Generated,
): Solution | undefined {
  if (question.number) return applyTypedKey(key, { question, solution });

  const drawnKey = splitOptions(solution.answer);
  const right: string[] = [];
  const reasons: Record<string, QuestionText> = {};
  let knowsAnOption = false;
  for (const { id, text } of question.options) {
    const verdict = findVerdict(key, fingerprintOption(question.prompt, text));
    const wasRight = drawnKey.includes(id);
    const isRight = verdict ?? wasRight;
    if (verdict !== undefined) knowsAnOption = true;
    if (isRight) right.push(id);
    // If the correction turns an option from right to wrong or back, its explanation is dropped,
    // because it would still argue for the old key.
    const reason = solution.reasons[id];
    if (reason && isRight === wasRight) reasons[id] = reason;
  }
  if (!knowsAnOption || right.length === 0) return undefined;
  const acceptsAny = !question.several && right.length > 1;
  return { answer: joinOptions(right), ...(acceptsAny && { acceptsAny }), reasons };
}

function applyTypedKey({ number: key }: TickedKey, drawn: Generated): Solution | undefined {
  if (!key || !sharesFingerprint(key.wordings, fingerprintNumber(drawn.question))) return undefined;
  const answer = `${key.answer}`;
  return {
    answer,
    number: { ...drawn.question.number, tolerance: key.tolerance },
    // The explanation of another number would still argue for the old key.
    reasons: answer === drawn.solution.answer ? drawn.solution.reasons : {},
  };
}

/** Whether an option was ticked. Undefined if the instructor did not see it. */
function findVerdict(key: TickedKey, fingerprints: readonly string[]): boolean | undefined {
  if (sharesFingerprint(fingerprints, key.right)) return true;
  return sharesFingerprint(fingerprints, key.wrong) ? false : undefined;
}
