"use client";

import { useCallback, useMemo } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { knownProgress } from "@/lib/progress/client/reader";
import { Quiz } from "@/lib/ui/quiz/quiz";
import type { QuizQuestionView, QuizStore, QuizStrings } from "@/lib/ui/quiz/types";

const loadActions = () => import("./quiz-actions");

/** The quiz, with its answers kept in the reader's progress. */
export function RememberedQuiz({
  lesson,
  locale,
  questions,
  strings,
}: {
  lesson: string;
  locale: Locale;
  questions: readonly QuizQuestionView[];
  strings: QuizStrings;
}) {
  const store = useMemo<QuizStore>(
    () => ({
      async load() {
        const progress = await knownProgress();
        if (!progress) return new Map();
        if ((await progress.storage()) === "memory") throw new Error("this browser keeps nothing");
        const answers = await progress.quizAnswers(lesson);
        return new Map([...answers].map(([question, { options }]) => [question, options]));
      },
      save: async (...answer) => (await loadActions()).saveAnswer(lesson, questions, ...answer),
    }),
    [lesson, questions],
  );
  const loadKey = useCallback(
    () =>
      loadActions()
        .then((actions) => actions.loadKey(locale, lesson, questions))
        .catch(() => "notLoaded" as const),
    [locale, lesson, questions],
  );
  return <Quiz questions={questions} strings={strings} store={store} loadKey={loadKey} />;
}
