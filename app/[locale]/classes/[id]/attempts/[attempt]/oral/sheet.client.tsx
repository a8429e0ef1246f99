"use client";

import { useCallback, useState } from "react";
import { lensOf } from "@/labs/views";
import type { LabMessage } from "@/lib/contract/lab";
import type { OralCheckSetup } from "@/lib/grader/browser/oral-check";
import type { Question } from "@/lib/grader/oral/sheet";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-oral";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import type { TraceLens } from "@/lib/ui/trace-viewer/lens";
import { AnswerText } from "./answer-text";
import styles from "./oral.module.css";
import { QuestionText } from "./question-text";

interface OralSheetProps {
  readonly locale: Locale;
  readonly setup: OralCheckSetup;
  /** The student, the lab and the set, for the printed page of answers. */
  readonly subject: string;
  /** The URL of the next set of questions. */
  readonly otherSet: string;
  readonly labMessages: readonly LabMessage[] | undefined;
}

interface Sheet {
  readonly questions: readonly Question[];
  readonly lens: TraceLens;
}

async function prepare(setup: OralCheckSetup, signal: AbortSignal): Promise<Sheet> {
  const [{ drawSheetInBrowser }, lens] = await Promise.all([
    import("@/lib/grader/browser/oral-check"),
    lensOf(setup.grader.lab.id),
  ]);
  return { questions: await drawSheetInBrowser(setup, signal), lens };
}

/** The answers start hidden, because the student may be looking. They are always printed. */
export function OralSheet({ locale, setup, subject, otherSet, labMessages }: OralSheetProps) {
  const words = messages[locale];
  const { value: sheet, failure } = useLoaded(
    useCallback((signal: AbortSignal) => prepare(setup, signal), [setup]),
  );
  const [showsAnswers, setShowsAnswers] = useState(false);

  if (failure) {
    return (
      <Notice tone="fail" role="alert">
        <p>{words.failed}</p>
        <Button size="small" onClick={failure.retry}>
          {words.retry}
        </Button>
      </Notice>
    );
  }
  const { questions = [], lens } = sheet ?? {};
  const isReady = questions.length > 0;
  const status = isReady ? words.ready(questions.length) : words.none;
  const { tests } = setup.grader.lab;

  return (
    <>
      <div className={styles.tools}>
        <p role="status">{sheet ? status : words.working}</p>
        <Button
          kind="primary"
          size="small"
          disabled={!isReady}
          onClick={() => setShowsAnswers(!showsAnswers)}
        >
          {showsAnswers ? words.hide : words.show}
        </Button>
        <Button size="small" disabled={!isReady} onClick={() => window.print()}>
          {words.print}
        </Button>
        <LinkButton size="small" href={otherSet}>
          {words.other}
        </LinkButton>
      </div>
      {isReady && (
        <div className={styles.sheet} data-answers={showsAnswers || undefined}>
          <section aria-label={words.questions}>
            <h3 className={styles.heading}>{words.questions}</h3>
            {questions.map((question, index) => (
              <article key={index} className={styles.item}>
                <h4>{words.question(index + 1)}</h4>
                <QuestionText question={question} locale={locale} lens={lens} />
              </article>
            ))}
          </section>
          <section aria-label={words.answers} className={styles.answers}>
            <h3 className={styles.heading}>
              {words.answers} <span className={styles.printOnly}>· {subject}</span>
            </h3>
            {questions.map((question, index) => (
              <article key={index} className={styles.item}>
                <h4>{words.answer(index + 1)}</h4>
                <AnswerText
                  question={question}
                  locale={locale}
                  lens={lens}
                  tests={tests}
                  labMessages={labMessages}
                />
              </article>
            ))}
          </section>
        </div>
      )}
    </>
  );
}
