"use client";
import { memo, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import type { TraceEvent } from "@/lib/sim";
import { WholeNames } from "@/lib/ui/primitives/whole-names";
import type { TraceLens } from "../lens";
import { causesOf, effectsOf } from "../model/causes";
import type { TraceModel } from "../model/trace-model";
import { ms, number } from "../words/format";
import { describeEvent } from "../words/describe-event";
import { Glyph } from "./glyph";
import { JsonView } from "./json-view";
import styles from "./parts.module.css";

const shownCauses = 4;
const shownEffects = 5;

interface EventCardProps {
  readonly model: TraceModel;
  readonly at: number;
  readonly locale: Locale;
  readonly lens: TraceLens | undefined;
  readonly focus: number | undefined;
  readonly focusIsEnd: boolean;
  readonly compact: boolean;
  /** False if the view has only opened at the end of a run. */
  readonly isChosen?: boolean;
  /** The sentence alone: without lanes, its mark, time and causes refer to nothing. */
  readonly plain?: boolean;
  /** Leaves out the causes, where there is little height. */
  readonly hidesCauses?: boolean;
  /** Virtual time that a running simulation has got to: nothing is told of what comes after it. */
  readonly until?: number;
  readonly onGo: (index: number) => void;
  readonly renderSource?: ((event: TraceEvent) => ReactNode) | undefined;
}

/** The chosen event: what happened, why, what came of it, and its detail as it was recorded. */
export const EventCard = memo(function EventCard({
  model,
  at,
  locale,
  lens,
  focus,
  focusIsEnd,
  compact,
  isChosen = true,
  plain = false,
  hidesCauses = plain,
  until = Infinity,
  onGo,
  renderSource,
}: EventCardProps) {
  const words = traceMessages[locale].event;
  const event = model.trace.events[at];
  if (event === undefined || !isChosen) {
    return (
      <div role="group" className={styles.card} aria-label={words.label}>
        <p className={styles.quiet}>{event ? words.unchosen : traceMessages[locale].none}</p>
      </div>
    );
  }

  const causes = hidesCauses ? [] : causesOf(model, at, shownCauses);
  const effects = effectsOf(model, at, shownEffects + 1).filter(
    (index) => model.time[index]! <= until,
  );
  const steps = (list: readonly number[]) =>
    list.map((index) => (
      <li key={index}>
        <button type="button" className={styles.step} onClick={() => onGo(index)}>
          <Glyph kind={model.trace.events[index]!.kind} />{" "}
          <span className={styles.stepTime}>{ms(model.time[index]!, locale)}</span>{" "}
          <span>{describeEvent(model, index, locale, lens, until)}</span>
        </button>
      </li>
    ));

  return (
    <div role="group" className={styles.card} aria-label={words.label}>
      {/* A violation's own sentence already says that a rule was broken. */}
      {at === focus && !focusIsEnd && !(plain && event.kind === "violation") && (
        <p className={styles.focusMark}>
          <Glyph kind="violation" /> {words.focus}
        </p>
      )}
      <p className={styles.what}>
        {!plain && <Glyph kind={event.kind} />}{" "}
        <span>
          {!plain && <span className={styles.when}>{ms(model.time[at]!, locale)}</span>}{" "}
          <WholeNames text={describeEvent(model, at, locale, lens, until)} />
        </span>
      </p>
      {renderSource?.(event)}
      {(!compact || causes.length > 0) && <p className={styles.heading}>{words.causedBy}</p>}
      {causes.length > 0 ? (
        <ol className={styles.steps} aria-label={words.causedBy}>
          {steps(compact ? causes.slice(0, 2) : causes)}
        </ol>
      ) : (
        !compact && <p className={styles.quiet}>{words.noCause}</p>
      )}
      {!compact && (
        <>
          <p className={styles.heading}>{words.causes}</p>
          {effects.length > 0 ? (
            <ol className={styles.steps} aria-label={words.causes}>
              {steps(effects.slice(0, shownEffects))}
            </ol>
          ) : (
            <p className={styles.quiet}>{words.noEffect}</p>
          )}
          {effects.length > shownEffects && (
            <p className={styles.quiet}>
              {words.more(number(effectsOf(model, at).length - shownEffects, locale))}
            </p>
          )}
          {event.detail !== null && (
            <details className={styles.raw}>
              <summary>{words.detail}</summary>
              <JsonView value={event.detail} locale={locale} />
            </details>
          )}
        </>
      )}
    </div>
  );
});
