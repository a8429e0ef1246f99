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

/** A drawing in the course's grammar; its parts are in parts.tsx. Scrolls sideways where it would become too small to read. */
export function Diagram({ width, height, alt, caption, label, children }: DiagramProps) {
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
            className={styles.drawing}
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
