import { splitOptions } from "@/lib/contract/chosen-options";
import type { Generated } from "@/lib/contract/generated-question";
import type { Locale } from "@/lib/i18n/locales";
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
    options: question.options.map((option) => ({
      id: option.id,
      correct: splitOptions(solution.answer).includes(option.id),
      text: renderQuestionText(option.text, locale),
      explanation: renderQuestionText(solution.reasons[option.id], locale),
    })),
  };
}
