import type { CSSProperties, ReactNode } from "react";
import { classNames } from "../primitives/class-names";
import styles from "./figure-frame.module.css";
import { OutsideReaderView } from "./reader-view";

export interface FigureFrameProps {
  /** Its name in labs/views.ts. */
  readonly name: string;
  readonly caption: string;
  /** The figure's text alternative. `textLabel` is its heading. */
  readonly text: ReactNode;
  readonly textLabel: string;
  /** `waiting` and `failed`: the words are shown; `running`: they can be unfolded. */
  readonly state: "waiting" | "running" | "failed";
  /** Why there is no figure (yet). */
  readonly note: ReactNode;
  /** Height that the running figure takes, in pixels at the usual size of text, one for each of `roomSteps` (room-steps.ts). */
  readonly room: readonly number[] | undefined;
  readonly children: ReactNode;
}

/**
 * The frame of every interactive figure, with its caption and text alternative. It reserves the
 * figure's height before that loads, so that the text below does not move.
 */
export function FigureFrame({
  name,
  caption,
  text,
  textLabel,
  state,
  note,
  room,
  children,
}: FigureFrameProps) {
  const heights = Object.fromEntries(
    (room ?? []).map((height, step) => [`--room-${step}`, `${height / 16}rem`]),
  );
  return (
    <figure className={styles.frame} data-figure={name}>
      <figcaption className={styles.caption}>{caption}</figcaption>
      <div className={styles.body} data-state={state} style={heights as CSSProperties}>
        {state === "running" ? (
          <OutsideReaderView translate="no" className={classNames("notranslate", styles.figure)}>
            {children}
          </OutsideReaderView>
        ) : (
          <OutsideReaderView className={styles.note}>{note}</OutsideReaderView>
        )}
        <details className={styles.words} open={state !== "running"}>
          <summary>{textLabel}</summary>
          <div>{text}</div>
        </details>
      </div>
    </figure>
  );
}
