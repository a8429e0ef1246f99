import { createElement, type ReactNode } from "react";
import { splitOptions } from "@/lib/contract/chosen-options";
import type { Generated, Solution } from "@/lib/contract/generated-question";
import { explainMistake } from "@/lib/contract/marking";
import type { Locale } from "@/lib/i18n/locales";
import { numberView } from "../quiz/number-key";
import type { QuizQuestionView } from "../quiz/types";
import { renderQuestionText } from "./markup";

/** A generated question in the form that a quiz's `Question` shows. */
export function questionView(
  id: string,
  { question, solution }: Generated,
  locale: Locale,
): QuizQuestionView {
  return {
    id,
    several: question.several ?? false,
    prompt: renderQuestionText(question.prompt, locale),
    number:
      question.number &&
      numberView(solution, locale, (typed) => explainNumber(solution, typed, locale)),
    options: question.options.map((option) => ({
      id: option.id,
      correct: splitOptions(solution.answer).includes(option.id),
      text: renderQuestionText(option.text, locale),
      explanation: renderQuestionText(solution.reasons[option.id], locale),
    })),
  };
}

function explainNumber(solution: Solution, typed: string, locale: Locale): ReactNode {
  const reasons = [explainMistake(solution, typed), solution.reasons[solution.answer]];
  return reasons.map(
    (reason, key) => reason && createElement("div", { key }, renderQuestionText(reason, locale)),
  );
}
