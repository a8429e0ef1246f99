"use client";

import { useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useIsNear } from "../loading/use-is-near";
import { useRestoreCount } from "../loading/use-restore-count";
import { toStoredOptions } from "@/lib/contract/prediction";
import { fill } from "@/lib/i18n/fill";
import { isAnsweredRight, restoreAnswer, typedIn } from "./grade";
import { Question } from "./question";
import styles from "./quiz.module.css";
import type { KeyedQuiz, QuizQuestionView, QuizStore, QuizStrings } from "./types";

/**
 * Questions with explanations. `store` remembers the reader's answers, and `loadKey` gets the right
 * ones when the reader comes near. Both should stay the same between renders.
 */
export function Quiz({
  questions,
  strings,
  store,
  loadKey,
}: {
  questions: readonly QuizQuestionView[];
  loadKey: () => Promise<KeyedQuiz>;
  strings: QuizStrings;
  store: QuizStore;
}) {
  const [answers, setAnswers] = useState<ReadonlyMap<string, ReadonlySet<string>>>(new Map());
  const [shownRepeats, showRepeats] = useState<readonly string[]>([]);
  const [hasStorageFailed, setStorageFailed] = useState(false);
  const restoreCount = useRestoreCount();
  /** The ids of the questions that the reader has answered or reopened since loading began. */
  const changedIds = useRef(new Set<string>());
  const [lastChecked, setLastChecked] = useState<string>();
  const [keyResult, setKeyResult] = useState<KeyedQuiz>();
  const keyed = typeof keyResult === "string" ? undefined : keyResult;
  const problem = typeof keyResult === "string" ? strings[keyResult] : undefined;
  const root = useRef<HTMLDivElement>(null);
  const needsKey = useIsNear(root, "100%") || answers.size > 0;

  useEffect(() => {
    if (needsKey) void loadKey().then(setKeyResult);
  }, [needsKey, loadKey]);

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
            const offered = restoreAnswer(question, stored.get(question.id) ?? []);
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

  const answer = async (id: string, chosen: ReadonlySet<string>) => {
    setLastChecked(id);
    const loaded = keyed ?? (await loadKey());
    setKeyResult(loaded);
    const question = typeof loaded !== "string" && loaded.find((each) => each.id === id);
    if (!question || question.number?.mark?.(typedIn(chosen)).problem) return;

    changedIds.current.add(id);
    // The question then moves the focus to its verdict, which must exist by then.
    flushSync(() => setAnswers((current) => new Map(current).set(id, chosen)));
    const stored = question.number ? toStoredOptions(typedIn(chosen)) : [...chosen];
    store.save(id, stored, isAnsweredRight(question, chosen)).catch(() => setStorageFailed(true));
  };

  const retry = (question: string) => {
    changedIds.current.add(question);
    setAnswers((current) => {
      const next = new Map(current);
      next.delete(question);
      return next;
    });
  };

  const shown = (keyed ?? questions).filter(
    ({ id, isRepeat }) => !isRepeat || shownRepeats.includes(id),
  );
  const correct = shown.filter((question) =>
    isAnsweredRight(question, answers.get(question.id) ?? new Set()),
  ).length;

  return (
    <div ref={root} className={styles.quiz}>
      {problem && <p className={styles.notKept}>{problem}</p>}
      {shown.map((question, index) => (
        <Question
          key={question.id}
          question={question}
          strings={strings}
          answered={answers.get(question.id) ?? null}
          number={fill(strings.number, { number: index + 1, total: shown.length })}
          hidesKey={!keyed}
          problem={question.id === lastChecked ? problem : undefined}
          onAnswer={(chosen) => answer(question.id, chosen)}
          onRetry={() => retry(question.id)}
        />
      ))}
      <p role="status" className={styles.score}>
        {keyed && answers.size === shown.length
          ? fill(strings.score, { correct, total: shown.length })
          : ""}
      </p>
      {hasStorageFailed && <p className={styles.notKept}>{strings.notKept}</p>}
    </div>
  );
}
