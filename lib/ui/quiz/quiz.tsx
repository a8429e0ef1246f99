"use client";

import { useEffect, useRef, useState } from "react";
import { useRestoreCount } from "../loading/use-restore-count";
import { fill } from "@/lib/i18n/fill";
import { isCorrect, stillOffered } from "./grade";
import { Question } from "./question";
import styles from "./quiz.module.css";
import type { QuizQuestionView, QuizStore, QuizStrings } from "./types";

/** Questions with explanations; answers are remembered through `store`, which should stay the same object between renders. */
export function Quiz({
  questions,
  strings,
  store,
}: {
  questions: readonly QuizQuestionView[];
  strings: QuizStrings;
  store: QuizStore;
}) {
  const [answers, setAnswers] = useState<ReadonlyMap<string, ReadonlySet<string>>>(new Map());
  const [shownRepeats, showRepeats] = useState<readonly string[]>([]);
  const [hasStorageFailed, setStorageFailed] = useState(false);
  const restoreCount = useRestoreCount();
  /** The ids of the questions that the reader has answered or reopened since loading began. */
  const changedIds = useRef(new Set<string>());

  useEffect(() => {
    let isStale = false;
    changedIds.current.clear();
    store.load().then(
      (stored) => {
        if (isStale) return;
        showRepeats(
          questions.flatMap(({ id, isRepeat }) => (isRepeat && stored.has(id) ? id : [])),
        );
        const unchanged = questions.filter(({ id }) => !changedIds.current.has(id));
        setAnswers((current) => {
          const known = unchanged.flatMap((question) => {
            const offered = stillOffered(question.options, stored.get(question.id) ?? []);
            return offered.size > 0 ? [[question.id, offered] as const] : [];
          });
          return new Map([...current, ...known]);
        });
      },
      () => setStorageFailed(true),
    );
    return () => {
      isStale = true;
    };
  }, [questions, store, restoreCount]);

  const answer = (question: string, chosen: ReadonlySet<string>, correct: boolean) => {
    changedIds.current.add(question);
    setAnswers((current) => new Map(current).set(question, chosen));
    store.save(question, [...chosen], correct).catch(() => setStorageFailed(true));
  };

  const retry = (question: string) => {
    changedIds.current.add(question);
    setAnswers((current) => {
      const next = new Map(current);
      next.delete(question);
      return next;
    });
  };

  const shown = questions.filter(({ id, isRepeat }) => !isRepeat || shownRepeats.includes(id));
  const correct = shown.filter(({ id, options }) =>
    isCorrect(options, answers.get(id) ?? new Set()),
  ).length;

  return (
    <div className={styles.quiz}>
      {shown.map((question, index) => (
        <Question
          key={question.id}
          question={question}
          strings={strings}
          answered={answers.get(question.id) ?? null}
          number={fill(strings.number, { number: index + 1, total: shown.length })}
          onAnswer={(chosen, right) => answer(question.id, chosen, right)}
          onRetry={() => retry(question.id)}
        />
      ))}
      <p role="status" className={styles.score}>
        {answers.size === shown.length ? fill(strings.score, { correct, total: shown.length }) : ""}
      </p>
      {hasStorageFailed && <p className={styles.notKept}>{strings.notKept}</p>}
    </div>
  );
}
