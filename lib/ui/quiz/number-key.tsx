/** Marks and explains a typed number. A lesson loads this with the quiz's key. */
import type { ReactNode } from "react";
import { type AnswerKey, describeNumberKey, isRightAnswer } from "@/lib/contract/marking";
import { formatNumber, roundOff } from "@/lib/contract/number-key";
import { readAnswer } from "@/lib/contract/numeric-answer";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/number-field";
import type { NumberView } from "./types";

/** Says why a text cannot be marked, and what to type. Undefined if it can. */
export function explainNumberProblem(
  typed: string,
  unit: Text | undefined,
  locale: Locale,
): string | undefined {
  const { problem } = readAnswer(typed, unit);
  const words = messages[locale];
  if (!problem) return undefined;
  if (problem.kind === "empty") return words.empty;
  if (problem.kind !== "ambiguous") return words.notAnAnswer(typed.trim(), unit?.[locale]);
  const [first, second] = problem.readings;
  return words.ambiguous(typed.trim(), roundOff(first), roundOff(second));
}

/** Says how an answer is read, or that it cannot be. */
export function describeReading(typed: string, unit: Text | undefined, locale: Locale): string {
  const { value } = readAnswer(typed, unit);
  const words = messages[locale];
  return value === undefined
    ? words.notMarked(typed.trim())
    : words.readAs(formatNumber(value, unit?.[locale]));
}

/** @param explain returns the explanations that apply to an answer */
export function numberView(
  key: AnswerKey,
  locale: Locale,
  explain: (typed: string) => ReactNode,
): NumberView {
  const unit = key.number?.unit;
  return {
    unit: unit?.[locale],
    mark: (typed) => ({
      problem: explainNumberProblem(typed, unit, locale),
      isRight: isRightAnswer(key, typed),
      reading: typed && typed !== key.answer ? describeReading(typed, unit, locale) : undefined,
      key: messages[locale].key(describeNumberKey(key)[locale]),
      explanation: explain(typed),
    }),
  };
}
