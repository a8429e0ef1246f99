/** Marks an answer to a question. An answer is the chosen options, or a number as it was typed. */
import { splitOptions } from "./chosen-options";
import type { Question, Solution } from "./generated-question";
import { formatNumber, roundOff } from "./number-key";
import { isWithin } from "./tolerance";
import { readAnswer } from "./numeric-answer";
import type { QuestionText } from "./rich-text";
import type { Text } from "./text";
import type { NumberProblem } from "./typed-number";

/** The part of a solution that decides a score. */
export type AnswerKey = Omit<Solution, "reasons">;

export function isRightAnswer(key: AnswerKey, answer: string | null | undefined): boolean {
  if (!answer) return false;
  if (!key.number)
    return key.acceptsAny ? splitOptions(key.answer).includes(answer) : answer === key.answer;

  const { value } = readAnswer(answer, key.number.unit);
  return value !== undefined && isWithin(value, Number(key.answer), key.number.tolerance);
}

/** Whether two answers say the same, as 0.5 and 1/2 do. */
export function isSameAnswer(
  { number }: Pick<Question, "number">,
  a: string | null | undefined,
  b: string | null | undefined,
): boolean {
  if (a === b) return true;
  if (!number || !a || !b) return false;

  const { value } = readAnswer(a, number.unit);
  const { value: other } = readAnswer(b, number.unit);
  return value !== undefined && other !== undefined && roundOff(value) === roundOff(other);
}

/** Why a typed number cannot be marked. Such an answer is saved, but earns nothing. */
export function answerProblem(
  { number }: Pick<Question, "number">,
  answer: string | null | undefined,
): NumberProblem | undefined {
  return number && answer ? readAnswer(answer, number.unit).problem : undefined;
}

export function isSameKey(a: AnswerKey | undefined, b: AnswerKey): boolean {
  return a?.answer === b.answer && a.number?.tolerance === b.number?.tolerance;
}

/** A numeric key with its tolerance and unit. */
export function describeNumberKey({ answer, number }: AnswerKey): Text {
  const describe = (unit?: string) => formatNumber(Number(answer), unit, number?.tolerance);
  return { en: describe(number?.unit?.en), zh: describe(number?.unit?.zh) };
}

/** The explanation of a wrong number, if the question's author foresaw it. */
export function explainMistake(solution: Solution, answer: string): QuestionText | undefined {
  if (isRightAnswer(solution, answer)) return undefined;
  const mistakes = Object.entries(solution.reasons);
  return mistakes.find(([value]) => isRightAnswer({ ...solution, answer: value }, answer))?.[1];
}
