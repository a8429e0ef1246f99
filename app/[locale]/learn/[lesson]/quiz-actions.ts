/** The code that a lesson's quiz loads once the reader has come near it. It is outside the lesson's script budget. */
import type { LessonQuestions, QuizQuestion } from "@/lib/content/model/types";
import type { Locale } from "@/lib/i18n/locales";
import { readerProgress } from "@/lib/progress/client/reader";
import { numberView } from "@/lib/ui/quiz/number-key";
import type { KeyedQuiz, QuizQuestionView, QuizStore } from "@/lib/ui/quiz/types";
import { fetchJson } from "../../review/fetch-json";
import { questionsUrl } from "../../review/urls";
import { renderQuizText } from "./quiz-text";

function withKey(asked: QuizQuestionView, keyed: QuizQuestion, locale: Locale): QuizQuestionView {
  if (keyed.key) {
    const explanation = keyed.explanation && renderQuizText(keyed, keyed.explanation, locale);
    return { ...asked, number: numberView(keyed.key, locale, () => explanation) };
  }

  const options = asked.options.flatMap((option) => {
    const known = keyed.options.find(({ id }) => id === option.id);
    if (!known) return [];
    const explanation = renderQuizText(keyed, known.explanation, locale);
    return { ...option, correct: known.correct, explanation };
  });
  return { ...asked, options };
}

/** It leaves out what the course has lost since the page was opened. */
export async function loadKey(
  locale: Locale,
  lesson: string,
  questions: readonly QuizQuestionView[],
): Promise<KeyedQuiz> {
  const { quiz, isQuizWithheld } = await fetchJson<LessonQuestions>(questionsUrl(locale, lesson));
  if (isQuizWithheld) return "withheld";
  return questions.flatMap((asked) => {
    const keyed = quiz.find(({ id }) => id === asked.id);
    const isSameKind = Boolean(keyed?.key) === Boolean(asked.number);
    return keyed && isSameKind ? withKey(asked, keyed, locale) : [];
  });
}

/** Answering every question marks the lesson as read. */
export async function saveAnswer(
  lesson: string,
  questions: readonly QuizQuestionView[],
  ...[question, options, correct]: Parameters<QuizStore["save"]>
): Promise<void> {
  const progress = await readerProgress();
  await progress.answerQuiz(lesson, { question, options, correct });
  const answers = await progress.quizAnswers(lesson);
  if (questions.every(({ id, isRepeat }) => isRepeat || answers.has(id)))
    await progress.markLessonRead(lesson);
  if ((await progress.storage()) === "memory") throw new Error("this browser keeps nothing");
}
