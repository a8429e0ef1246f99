import type { ReactNode } from "react";
import styles from "./fold.module.css";
import { inlineMarkup } from "./inline-markup";

export interface FoldProps {
  readonly id: string;
  readonly title: string;
  readonly open?: boolean;
  readonly children: ReactNode;
}

/** An optional section. The id is on the hidden part, because a browser opens a <details> when a link leads inside it. */
export function Fold({ id, title, open, children }: FoldProps) {
  return (
    <details className={styles.fold} open={open}>
      <summary>{inlineMarkup(title)}</summary>
      <div id={id} className={styles.body} data-fold>
        {children}
      </div>
    </details>
  );
}
