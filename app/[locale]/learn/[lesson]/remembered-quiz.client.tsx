"use client";

import { useCallback, useMemo } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { knownProgress, readerProgress } from "@/lib/progress/client/reader";
import { Quiz } from "@/lib/ui/quiz/quiz";
import type { AskedQuestion, QuizStore, QuizStrings } from "@/lib/ui/quiz/types";

/** The quiz, with its answers kept in the reader's progress. Answering every question marks the lesson as read. */
export function RememberedQuiz({
  lesson,
  locale,
  questions,
  strings,
}: {
  lesson: string;
  locale: Locale;
  questions: readonly AskedQuestion[];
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
      async save(question, options, correct) {
        const progress = await readerProgress();
        await progress.answerQuiz(lesson, { question, options, correct });
        const answers = await progress.quizAnswers(lesson);
        if (questions.every(({ id, isRepeat }) => isRepeat || answers.has(id)))
          await progress.markLessonRead(lesson);
        if ((await progress.storage()) === "memory") throw new Error("this browser keeps nothing");
      },
    }),
    [lesson, questions],
  );
  const loadKey = useCallback(async () => {
    const { loadQuizKey } = await import("./load-quiz-key");
    return loadQuizKey(locale, lesson);
    // oxlint-disable-next-line react/exhaustive-deps -- An edit in the preview changes the key with the questions.
  }, [locale, lesson, questions]);
  return <Quiz questions={questions} strings={strings} store={store} loadKey={loadKey} />;
}
