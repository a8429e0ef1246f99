import type { LessonQuestions, QuizQuestion } from "@/lib/content/model/types";
import type { Locale } from "@/lib/i18n/locales";
import type { OptionKey, QuizKey } from "@/lib/ui/quiz/types";
import { fetchJson } from "../../review/fetch-json";
import { questionsUrl } from "../../review/urls";
import { renderQuizText } from "./quiz-text";

function toOptionKeys(question: QuizQuestion, locale: Locale): Map<string, OptionKey> {
  return new Map(
    question.options.map(({ id, correct, explanation }) => [
      id,
      { correct, explanation: renderQuizText(question, explanation, locale) },
    ]),
  );
}

/** Returns null while an exam withholds the answers. */
export async function loadQuizKey(locale: Locale, lesson: string): Promise<QuizKey | null> {
  const { quiz, isQuizWithheld } = await fetchJson<LessonQuestions>(questionsUrl(locale, lesson));
  if (isQuizWithheld) return null;
  return new Map(quiz.map((question) => [question.id, toOptionKeys(question, locale)]));
}
