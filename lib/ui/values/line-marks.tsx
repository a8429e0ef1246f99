import { Fragment, type ReactNode } from "react";
import styles from "./line-marks.module.css";
import type { LineMarks } from "./use-inspector";

interface Props {
  readonly line: number;
  readonly marks: LineMarks | undefined;
}

/** A line's number beside a text area. The keyboard picks a line with the cursor instead. */
export function LineNumber({ line, marks }: Props): ReactNode {
  const covered = marks?.lines.get(line);
  return (
    <span
      aria-hidden
      className={styles.number}
      data-line={line}
      data-ran={covered && covered.visits !== undefined ? covered.visits > 0 : undefined}
      data-picked={marks?.picked === line || undefined}
      data-pickable={marks?.pick && ""}
      onClick={() => marks?.pick?.(line)}
    />
  );
}

/**
 * An invisible copy of a line, which puts its marks behind a text area. The text is in attributes,
 * so that a search in the page does not find it twice.
 */
export function LineBackdrop({ line, marks, text }: Props & { readonly text: string }): ReactNode {
  const ranges = marks?.lines.get(line)?.unreached ?? [];
  return (
    <span className={styles.backdrop} data-picked={marks?.picked === line || undefined}>
      {ranges.map(([start, end], index) => (
        <Fragment key={start}>
          <span data-text={text.slice(ranges[index - 1]?.[1] ?? 0, start)} />
          <span data-text={text.slice(start, end)} className={styles.unreached} />
        </Fragment>
      ))}
      <span data-text={text.slice(ranges.at(-1)?.[1] ?? 0) || " "} />
    </span>
  );
}
