import { ArrowLeft, CircleHelp, History, Waypoints } from "lucide";
import { useEffect, useId, useRef, useState, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import type { Explanation, Question } from "@/cluster/tools/why/explanation";
import { questionLine } from "@/cluster/tools/why/words";
import { clockText } from "@/cluster/session/timeline/clock-text";
import { Chart } from "./chart";
import styles from "./picture.module.css";
import type { RunCode } from "./source-text";
import { StepItem, withCode, type Chain } from "./step-item";
import { questionAbout, type Page, type WhyTrail } from "../store/trail";
import { pictureWords } from "./words";

export interface PictureProps {
  readonly trail: WhyTrail;
  /** The trail's pages. There is at least one. */
  readonly pages: readonly Page[];
  readonly code: RunCode;
  /** The answers are for a moment that is selected on the timeline. */
  readonly isPast?: boolean;
  readonly locale: Locale;
}

/** An answer of `why` as a chart and a list of steps. */
export function Picture({ trail, pages, code, isPast, locale }: PictureProps): ReactNode {
  const words = pictureWords[locale];
  const { question, result } = pages.at(-1)!;
  const explanation =
    typeof result === "object" && !result.refusal ? result.explanation : undefined;
  const top = useRef<HTMLDivElement>(null);
  // The control that led to this page has gone with the previous one.
  useEffect(() => top.current?.focus(), [pages.length]);

  const { object, time } = explanation ?? {};
  const isHistory = question.about === "object" && Boolean(question.isHistory);

  return (
    <Dialog
      open
      full
      title={<code translate="no">{questionLine(question)}</code>}
      closeLabel={words.close}
      onOpenChange={() => trail.close()}
    >
      <div className={styles.page}>
        <div ref={top} tabIndex={-1} className={styles.bar}>
          {pages.length > 1 && (
            <Button size="small" kind="quiet" onClick={() => trail.back()}>
              <Icon of={ArrowLeft} /> {words.back}
            </Button>
          )}
          {object && (
            <div role="group" aria-label={words.views} className={styles.views}>
              {[false, true].map((isOfHistory) => (
                <button
                  key={String(isOfHistory)}
                  type="button"
                  aria-pressed={isOfHistory === isHistory}
                  onClick={() => {
                    if (isOfHistory !== isHistory)
                      void trail.follow(questionAbout(object, isOfHistory));
                  }}
                >
                  <Icon of={isOfHistory ? History : Waypoints} size={14} />
                  {isOfHistory ? words.history : words.causes}
                </button>
              ))}
            </div>
          )}
          {time !== undefined && (
            <p className={styles.asOf} data-past={isPast}>
              {(isPast ? words.asOfMoment : words.asOf)(clockText(time))}
            </p>
          )}
        </div>
        <div role="status">
          {result === undefined ? (
            <StatusMark status="running">{isPast ? words.replaying : words.asking}</StatusMark>
          ) : result === "stopped" ? (
            <Notice tone="fail" title={words.stopped} />
          ) : result.refusal ? (
            <Notice tone="info" title={result.text[locale]} />
          ) : (
            <Summary explanation={result.explanation} locale={locale} />
          )}
        </div>
        {explanation && (
          <Steps
            key={pages.length}
            explanation={explanation}
            question={question}
            isHistory={isHistory}
            trail={trail}
            code={code}
            locale={locale}
          />
        )}
      </div>
    </Dialog>
  );
}

function Summary({ explanation, locale }: Pick<Chain, "explanation" | "locale">): ReactNode {
  const [headline, ...reasons] = explanation.summary;
  return (
    <div className={styles.summary}>
      <p className={styles.headline}>{headline && withCode(headline[locale])}</p>
      {reasons.map((reason, i) => (
        <p key={i}>{withCode(reason[locale])}</p>
      ))}
      {!explanation.isComplete && (
        <p className={styles.incomplete}>
          <Icon of={CircleHelp} size={14} /> {pictureWords[locale].incomplete}
        </p>
      )}
    </div>
  );
}

interface StepsProps extends Pick<PictureProps, "trail" | "code" | "locale"> {
  readonly explanation: Explanation;
  readonly question: Question;
  readonly isHistory: boolean;
}

function Steps({ trail, ...props }: StepsProps): ReactNode {
  const { explanation, isHistory, locale } = props;
  const words = pictureWords[locale];
  const headingId = useId();
  const list = useRef<HTMLOListElement>(null);
  const [selected, select] = useState<number>();
  const chain: Chain = {
    ...props,
    selected,
    ask: (question) => void trail.follow(question),
    goTo(number) {
      select(number);
      const item = list.current?.children[number - 1] as HTMLElement | undefined;
      item?.focus({ preventScroll: true });
      item?.scrollIntoView({ block: "nearest", behavior: "auto" });
    },
  };
  return (
    <>
      <Chart chain={chain} />
      <h3 id={headingId} className={styles.heading}>
        {isHistory ? words.versions : words.steps}
      </h3>
      <ol ref={list} className={styles.steps} aria-labelledby={headingId}>
        {explanation.steps.map((step) => (
          <StepItem key={step.number} step={step} chain={chain} />
        ))}
      </ol>
    </>
  );
}
