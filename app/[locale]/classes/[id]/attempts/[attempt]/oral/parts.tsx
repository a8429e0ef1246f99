/** The pieces that questions and answers share. */
import type { NamedValue } from "@/lib/grader/oral/call-question";
import type { CodeLine } from "@/lib/grader/oral/examination";
import type { Locale } from "@/lib/i18n/locales";
import { Code } from "@/lib/ui/primitives/code";
import type { TraceLens } from "@/lib/ui/trace-viewer/lens";
import { field } from "@/lib/ui/trace-viewer/model/fields";
import type { TraceModel } from "@/lib/ui/trace-viewer/model/trace-model";
import { ms } from "@/lib/ui/trace-viewer/words/format";
import { describeEvent } from "@/lib/ui/trace-viewer/words/describe-event";
import code from "../../../../_parts/code.module.css";
import { detailText } from "./detail-text";
import styles from "./oral.module.css";

export interface Reading {
  readonly locale: Locale;
  readonly lens: TraceLens | undefined;
}

export function Excerpt({ file, lines }: { file: string; lines: readonly CodeLine[] }) {
  return (
    <figure className={styles.excerpt} translate="no">
      <figcaption>
        <Code>{file}</Code>
      </figcaption>
      <div className={code.lines}>
        {lines.map(({ number, sign, text }, index) => (
          <div key={index} className={code.line} data-sign={sign}>
            <span className={code.number}>{number}</span>
            <span className={styles.sign}>{sign}</span>
            <code>{text || " "}</code>
          </div>
        ))}
      </div>
    </figure>
  );
}

export function Values({ values }: { values: readonly NamedValue[] }) {
  return (
    <ul className={styles.values}>
      {values.map(({ name, value }) => (
        <li key={name}>
          <Code>{`${name} = ${value}`}</Code>
        </li>
      ))}
    </ul>
  );
}

interface EventTextProps extends Reading {
  readonly model: TraceModel;
  readonly index: number;
  /** The event at which the run is stopped. The text reveals nothing that happens later. */
  readonly stoppedAt?: number;
  readonly showsMessage?: boolean;
}

export function EventText({ model, index, stoppedAt, showsMessage, locale, lens }: EventTextProps) {
  const { events } = model.trace;
  const event = events[index];
  if (!event) return null;
  const until = stoppedAt === undefined ? undefined : events[stoppedAt]?.time;
  const message = showsMessage ? field(event.detail, "message") : undefined;
  return (
    <>
      <span className={styles.label}>{ms(event.time, locale)}</span>{" "}
      {describeEvent(model, index, locale, lens, until)}
      {message !== undefined && <Code className={styles.detail}>{detailText(message)}</Code>}
    </>
  );
}
