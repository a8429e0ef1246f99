import { ArrowRight } from "lucide";
import { useCallback, useState } from "react";
import type { GeneratorListing } from "@/lib/contract/generated-question";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/daily-review";
import * as lessonMessages from "@/lib/i18n/messages/lesson";
import type { DailyReviewItem } from "@/lib/progress/client/daily-review/schedule";
import { GeneratedQuestion } from "@/lib/ui/question-generators/generated-question";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { loadItem } from "./lesson-questions";
import { PredictionAgain, QuizQuestionAgain } from "./questions";
import styles from "./daily-review.module.css";
import type { SessionStore } from "./session-store";
import { Step } from "./step";

interface Props {
  readonly locale: Locale;
  readonly item: DailyReviewItem;
  readonly generators: readonly GeneratorListing[];
  /** Such as "2 of 8". */
  readonly position: string;
  readonly store: SessionStore;
  readonly isAnswered: boolean;
  readonly isLast: boolean;
  readonly takesFocus: boolean;
}

/** An explanation can reach below the window. */
const bringIntoView = (element: HTMLElement | null): void =>
  element?.scrollIntoView({ block: "nearest", behavior: "instant" });

/** Asks one question, explains it, and then links to its section. Key it by the item. */
export function QuestionStep(props: Props) {
  const { locale, generators, position, store, isAnswered, isLast, takesFocus } = props;
  const words = messages[locale];
  const [item] = useState(props.item);
  const [seed] = useState(() => Math.floor(Math.random() * 2 ** 31));
  const { value: loaded, failure } = useLoaded(
    useCallback(() => loadItem(item, locale, generators), [item, locale, generators]),
  );
  const [hasGeneratorFailed, setGeneratorFailed] = useState(false);

  const asking = {
    locale,
    seed,
    onAnswer: (isRight: boolean) => store.answer(item, isRight ? "right" : "wrong"),
  };

  // The lesson is linked only after the answer, because its title may give that away.
  return (
    <Step title={position} takesFocus={takesFocus}>
      {loaded?.quiz && <QuizQuestionAgain {...asking} question={loaded.quiz} />}
      {loaded?.prediction && (
        <PredictionAgain {...asking} prediction={loaded.prediction} lang={loaded.lang} />
      )}
      {loaded?.generator && (
        <GeneratedQuestion
          {...asking}
          generator={loaded.generator}
          onError={() => setGeneratorFailed(true)}
        />
      )}
      {failure && (
        <Notice tone="fail" role="alert" title={words.questionNotLoaded}>
          {words.checkConnection}
        </Notice>
      )}
      {loaded === null && (
        <Notice tone="warn" role="alert" title={words.questionNotLoaded}>
          {lessonMessages[locale].quiz.withheld}
        </Notice>
      )}
      {(failure || loaded === null || hasGeneratorFailed) && !isAnswered && (
        <div className={styles.actions}>
          {failure && <Button onClick={failure.retry}>{words.retry}</Button>}
          <Button kind="quiet" onClick={() => void store.leaveOut(item)}>
            {words.leaveOut}
          </Button>
        </div>
      )}
      {loaded && isAnswered && (
        <div ref={bringIntoView} className={styles.after}>
          <Button kind="primary" onClick={() => void store.next()}>
            {isLast ? words.finish : words.next} <Icon of={ArrowRight} />
          </Button>
          <p>
            {words.reread}
            <Link href={loaded.path} target="_blank">
              <span lang={loaded.lang}>{loaded.sectionTitle ?? loaded.lessonTitle}</span>
              <VisuallyHidden> {words.newTab}</VisuallyHidden>
            </Link>
          </p>
        </div>
      )}
    </Step>
  );
}
