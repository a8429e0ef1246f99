import { Unplug } from "lucide";
import type { ReactNode } from "react";
import type { TourRecord } from "@/lib/contract/tour";
import { inlineMarkup } from "../mdx/inline-markup";
import { OutsideReaderView } from "../mdx/reader-view";
import { getScrollBoxProps } from "../mdx/scrollable";
import { Icon } from "../primitives/icon";
import { elapsedTime, type TourStrings } from "./stage";
import styles from "./tour.module.css";

interface RecordProps {
  readonly record: TourRecord;
  readonly strings: TourStrings;
  /** The part of a failure's output that matters. */
  readonly shows?: string | undefined;
  /** The author's explanation of a failure. */
  readonly children?: ReactNode;
}

/** Prints a step or a failure inside a tour's text. */
export function Recorded(props: RecordProps) {
  return props.record.action === undefined ? <StepRecord {...props} /> : <Break {...props} />;
}

/** Shows the result of one step of the run, unless a fault in this step or an earlier one is on. */
function StepRecord({ record: { say, details, time, transcript }, strings }: RecordProps) {
  return (
    <div className={styles.record} data-record>
      {time !== undefined && <span className={styles.time}>{elapsedTime(time)}</span>}
      <div className={styles.said}>
        <p>{inlineMarkup(say)}</p>
        {details.map((detail, index) => (
          <p key={index}>{inlineMarkup(detail)}</p>
        ))}
      </div>
      {transcript && <Transcript text={transcript} label={strings.output} />}
      <OutsideReaderView className={styles.prevented}>{strings.prevented}</OutsideReaderView>
    </div>
  );
}

/** The run in which a step was broken. The picture shows it from here on, while it is unfolded. */
function Break({ record, shows, strings, children }: RecordProps) {
  return (
    <details className={styles.break} data-break>
      <summary>
        <Icon of={Unplug} size={18} />
        <span>
          <strong>{strings.causeFault}</strong>
          {record.action}
        </span>
      </summary>
      <div className={styles.outcome}>
        {record.transcript && (
          <Transcript text={record.transcript} marked={shows} label={strings.output} />
        )}
        {children}
      </div>
    </details>
  );
}

interface TranscriptProps {
  readonly text: string;
  readonly label: string;
  readonly marked?: string | undefined;
}

/** Messages wrap. A table's rows keep their columns, and scroll. */
export function Transcript({ text, label, marked }: TranscriptProps) {
  const kindOf = (line: string) =>
    line.startsWith("$ ") ? "command" : / {3}/.test(line) ? "row" : "message";
  return (
    <pre className={styles.transcript} {...getScrollBoxProps(label)} translate="no">
      {text
        .trimEnd()
        .split("\n")
        .map((line, index) => (
          <span key={index} data-line={kindOf(line)}>
            {withMark(`${line}\n`, marked)}
          </span>
        ))}
    </pre>
  );
}

function withMark(line: string, marked: string | undefined): ReactNode {
  if (!marked || !line.includes(marked)) return line;
  const start = line.indexOf(marked);
  return (
    <>
      {line.slice(0, start)}
      <mark>{marked}</mark>
      {line.slice(start + marked.length)}
    </>
  );
}
