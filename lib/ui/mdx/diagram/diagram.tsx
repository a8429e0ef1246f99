import type { ReactNode } from "react";
import { classNames } from "../../primitives/class-names";
import { OutsideReaderView } from "../reader-view";
import { getScrollBoxProps } from "../scrollable";
import styles from "./diagram.module.css";

export interface DiagramProps {
  readonly width: string;
  readonly height: string;
  readonly alt: string;
  readonly caption?: string;
  readonly label: string;
  readonly children: ReactNode;
}

/** A drawing up to this width can be read on a phone. */
const phoneWidth = 440;
/** On a wider screen, such a drawing is enlarged only until its text matches the lesson's. */
const enlargement = 1.15;

/** A drawing in the course's grammar; its parts are in parts.tsx. Scrolls sideways where it would become too small to read. */
export function Diagram({ width, height, alt, caption, label, children }: DiagramProps) {
  const isNarrow = Number(width) <= phoneWidth;

  return (
    <figure className={styles.figure}>
      <OutsideReaderView>
        <div
          translate="no"
          className={classNames("notranslate", styles.scroll)}
          {...getScrollBoxProps(caption ?? label)}
        >
          <svg
            role="img"
            aria-label={alt}
            viewBox={`0 0 ${width} ${height}`}
            width={isNarrow ? Math.round(Number(width) * enlargement) : undefined}
            className={classNames(styles.drawing, isNarrow ? styles.narrow : styles.wide)}
          >
            {children}
          </svg>
        </div>
      </OutsideReaderView>
      <p className={styles.alternative}>{alt}</p>
      {caption && <figcaption className={styles.caption}>{caption}</figcaption>}
    </figure>
  );
}
