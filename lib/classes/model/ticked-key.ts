/**
 * An instructor can correct a quiz's question in one exam, by ticking the options that count. Each
 * paper has the options in its own order and under its own ids, so the ticks are stored by wording.
 *
 * A tick says that one text answers one prompt. If the course later rewords either, the papers with
 * the new wording keep the course's key for that part.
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
}

/**
 * Identifies an option with its prompt, once for each language. One equal fingerprint makes two
 * options the same, because a translation may have been added between two sittings.
 */
export function fingerprintOption(prompt: QuestionText, option: QuestionText): string[] {
  const wordings = locales.map((each) => `${getDigest(prompt, each)} ${getDigest(option, each)}`);
  return [...new Set(wordings)].map((wording) => digestText(wording).slice(0, 12));
}

/** A page and its request name an option by its fingerprints. */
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

/**
 * One paper's solution under a ticked key. It is undefined if the key knows none of the paper's
 * options, or would leave it without a right one.
 */
export function applyTickedKey(
  key: TickedKey,
  { question, solution }: Generated,
): Solution | undefined {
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
    // The explanation of an option that has changed sides would argue for the old key.
    const reason = solution.reasons[id];
    if (reason && isRight === wasRight) reasons[id] = reason;
  }
  if (!knowsAnOption || right.length === 0) return undefined;
  const acceptsAny = !question.several && right.length > 1;
  return { answer: joinOptions(right), ...(acceptsAny && { acceptsAny }), reasons };
}

/** Whether an option was ticked. Undefined if the instructor did not see it. */
function findVerdict(key: TickedKey, fingerprints: readonly string[]): boolean | undefined {
  if (sharesFingerprint(fingerprints, key.right)) return true;
  return sharesFingerprint(fingerprints, key.wrong) ? false : undefined;
}
