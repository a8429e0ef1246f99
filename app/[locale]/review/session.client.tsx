"use client";

import { type ReactNode, useEffect, useMemo, useSyncExternalStore } from "react";
import type { GeneratorListing } from "@/lib/contract/generated-question";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/daily-review";
import { readerProgress } from "@/lib/progress/client/reader";
import { useViewer } from "@/lib/progress/client/use-reader";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { SessionEnd } from "./end";
import { lessonQuestions } from "./lesson-questions";
import { openDailyReview } from "./open-daily-review.client";
import { QuestionStep } from "./question-step";
import styles from "./daily-review.module.css";
import { SessionStore } from "./session-store";
import { Step } from "./step";
import { dailyReviewMissionPath } from "./urls";

interface Props {
  readonly locale: Locale;
  readonly generators: readonly GeneratorListing[];
  /** The button to the learner's next step, which is shown at the end. */
  readonly children: ReactNode;
}

/** Today's session, one item at a time. It starts again if the reader signs in or out. */
export function DailyReviewSession(props: Props) {
  return <Session key={useViewer()?.id} {...props} />;
}

function Session({ locale, generators, children }: Props) {
  const words = messages[locale];
  const store = useMemo(
    () => new SessionStore(async () => openDailyReview(await readerProgress(), locale, "all")),
    [locale],
  );
  const state = useSyncExternalStore(store.subscribe, store.state, store.state);
  useEffect(() => store.start(), [store]);
  const { today, hasFailed, hasMoved = false } = state;
  const [item, following] = today?.left ?? [];

  useEffect(() => {
    // The next question is then ready at once. If this fails, its own step tries again.
    if (following && following.kind !== "mission")
      lessonQuestions(locale, following.lesson).catch(() => undefined);
  }, [locale, following]);

  const number = (today?.done.length ?? 0) + 1;
  const total = number - 1 + (today?.left.length ?? 0);
  const position = words.position(number, total);

  return (
    <>
      <header className={styles.head}>
        <h1>{words.title}</h1>
        {item && (
          <div className={styles.marks} aria-hidden>
            {Array.from({ length: total }, (_, index) => (
              <span key={index} data-reached={index < number || undefined} />
            ))}
          </div>
        )}
      </header>
      {hasFailed ? (
        <>
          <Notice tone="fail" role="alert" title={words.notLoaded}>
            {words.checkConnection}
          </Notice>
          <div className={styles.actions}>
            <Button onClick={() => void store.load()}>{words.retry}</Button>
          </div>
        </>
      ) : !today ? (
        <p role="status" className={styles.quiet}>
          {words.loading}
        </p>
      ) : !item ? (
        <SessionEnd locale={locale} today={today} generators={generators} takesFocus={hasMoved}>
          {children}
        </SessionEnd>
      ) : item.kind === "mission" ? (
        <Step key={item.id} title={position} takesFocus={hasMoved}>
          <h3 className={styles.title}>{words.mission.title}</h3>
          <p>{words.mission.lead}</p>
          <p className={styles.quiet}>{words.mission.attempts}</p>
          <div className={styles.actions}>
            <LinkButton kind="primary" href={dailyReviewMissionPath(locale)}>
              {words.mission.start}
            </LinkButton>
            <Button
              onClick={() => {
                store.answer(item, "skipped");
                void store.next();
              }}
            >
              {words.mission.skip}
            </Button>
          </div>
        </Step>
      ) : (
        <QuestionStep
          key={item.id}
          locale={locale}
          item={item}
          position={position}
          store={store}
          generators={generators}
          isAnswered={state.isAnswered === true}
          isLast={!following}
          takesFocus={hasMoved}
        />
      )}
      {state.isUnsaved && (
        <Notice tone="warn" role="status" className={styles.unsaved}>
          {words.notKept}
        </Notice>
      )}
    </>
  );
}
