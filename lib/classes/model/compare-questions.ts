/**
 * Compares the question that a student drew with the one that the course has today. A fixed
 * question is written in a quiz, and only the order of its options varies. A generator makes a new
 * question from each seed. The key is the set of right options, or a number with its tolerance.
 */
import { isDeepStrictEqual } from "node:util";
import { joinOptions, splitOptions } from "@/lib/contract/chosen-options";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import type { Generated, Question, Solution } from "@/lib/contract/generated-question";
import { explainMistake, isRightAnswer, isSameKey } from "@/lib/contract/marking";
import type { QuestionText } from "@/lib/contract/rich-text";
import { digestText } from "@/lib/contract/text-digest";
import { locales, type Locale } from "@/lib/i18n/locales";

/**
 * Returns a hash that identifies a text's wording. Formatted text is stored with such a digest. A
 * text without one is stored exactly as its author wrote it, so the digest can be computed here.
 */
export const getDigest = (text: QuestionText, locale: Locale): string =>
  text.digests?.[locale] ?? digestText(text[locale]);

/**
 * Whether two texts have the same wording. A match in one language is enough, because a translation
 * may have been added since the exam.
 */
export const isSameText = (a: QuestionText, b: QuestionText): boolean =>
  locales.some((locale) => getDigest(a, locale) === getDigest(b, locale));

/** Whether two questions ask the same thing: they have the same prompt and the same given data. */
export const isSameCase = (a: Question, b: Question): boolean =>
  isSameText(a.prompt, b.prompt) && isDeepStrictEqual(a.given, b.given);

/**
 * Returns today's solution, with the ids of the options that the student saw. It returns undefined
 * if today's question asks something else, or if the student could not have given today's answer.
 * @param source the id of the fixed question or of the generator
 */
export function findKey(source: string, asked: Question, today: Generated): Solution | undefined {
  // A fixed question stays the same question as long as it has the same id. So today's key also
  // applies to a student who saw an earlier wording of its prompt.
  const isSameQuestion = isFixedQuestion(source) || isSameCase(asked, today.question);
  if (!isSameQuestion) return undefined;
  if (asked.number) return hasSameUnit(asked, today.question) ? today.solution : undefined;
  return today.question.number ? matchNumber(asked, today.solution) : matchOptions(asked, today);
}

/** Whether both questions ask for a number, in the same unit. */
export function hasSameUnit({ number: a }: Question, { number: b }: Question): boolean {
  if (!a || !b) return false;
  return a.unit && b.unit ? isSameText(a.unit, b.unit) : a.unit === b.unit;
}

/** The course now asks for a number where the student had options. The one with that number is right. */
function matchNumber({ options }: Question, today: Solution): Solution | undefined {
  const [right, ...others] = options.filter(({ text }) => isRightAnswer(today, text.en));
  if (!right || others.length > 0) return undefined;

  const reasons: Record<string, QuestionText> = {};
  for (const { id, text } of options) {
    const reason = id === right.id ? today.reasons[today.answer] : explainMistake(today, text.en);
    if (reason) reasons[id] = reason;
  }
  return { answer: right.id, reasons };
}

/** Translates today's solution to the ids of the asked options, by matching their texts. */
function matchOptions(asked: Question, { question, solution }: Generated): Solution | undefined {
  const reasons: Record<string, QuestionText> = {};
  const key = splitOptions(solution.answer);
  const right: string[] = [];
  for (const { id, text } of asked.options) {
    const today = question.options.find((each) => isSameText(each.text, text));
    if (!today) continue;
    if (key.includes(today.id)) right.push(id);
    const reason = solution.reasons[today.id];
    if (reason) reasons[id] = reason;
  }
  const hadAllRightOptions = right.length === key.length;
  const allowedEnoughChoices = asked.several || right.length === 1;
  const couldBeChosen = hadAllRightOptions && allowedEnoughChoices;
  return couldBeChosen ? { answer: joinOptions(right), reasons } : undefined;
}

/**
 * The ways in which a question can have changed, most serious first: both its key and its prompt,
 * only its key, or only its text.
 */
export const differences = ["key-and-prompt", "key", "text"] as const;
export type Difference = (typeof differences)[number];

/** The texts of a question in one language, in an order that does not depend on the seed. */
function listWording({ prompt, options, several, number }: Question, locale: Locale): unknown[] {
  const texts = options.map(({ text }) => getDigest(text, locale));
  return [several, number?.unit?.[locale], getDigest(prompt, locale), ...texts.sort()];
}

function hasSameWording(asked: Question, today: Question): boolean {
  const isSameIn = (locale: Locale) =>
    isDeepStrictEqual(listWording(asked, locale), listWording(today, locale));
  // An untranslated question has one text for both languages. Translating it is no edit.
  const wasUntranslated = asked.prompt.en === asked.prompt.zh;
  return wasUntranslated ? locales.some(isSameIn) : locales.every(isSameIn);
}

/** How today's question differs from the one that was asked, or null if it does not. */
export function findDifference(
  source: string,
  asked: Generated,
  today: Generated,
): Difference | null {
  const key = findKey(source, asked.question, today);
  const asksTheSame = isSameCase(asked.question, today.question);
  const hasOtherKey = key !== undefined && !isSameKey(key, asked.solution);
  if (hasOtherKey) return asksTheSame ? "key" : "key-and-prompt";
  if (isFixedQuestion(source))
    return hasSameWording(asked.question, today.question) ? null : "text";
  // A generator's texts vary, so different wording alone is not a change. It counts as one only if
  // the question is the same, but the student's options did not allow today's right answer.
  const lackedRightOption = asksTheSame && key === undefined;
  return lackedRightOption ? "text" : null;
}
