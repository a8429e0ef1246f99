import { useId, type ReactNode } from "react";
import styles from "./table.module.css";
import { getScrollBoxProps } from "./scrollable";

export interface TableProps {
  readonly caption?: string;
  /** Names a table without a caption for screen readers. */
  readonly label: string;
  readonly children: ReactNode;
}

/** A table in a frame that scrolls sideways. The Markdown table stands inside. */
export function Table({ caption, label, children }: TableProps) {
  const id = useId();
  if (caption === undefined) {
    return (
      <div className={`${styles.frame} ${styles.scroll}`} {...getScrollBoxProps(label)}>
        {children}
      </div>
    );
  }
  return (
    <figure className={styles.frame} aria-labelledby={id}>
      <figcaption id={id} className={styles.caption}>
        {caption}
      </figcaption>
      <div className={styles.scroll} {...getScrollBoxProps(caption)}>
        {children}
      </div>
    </figure>
  );
}
