import { History, Lightbulb, Pencil, TriangleAlert } from "lucide";
import type { ReactNode } from "react";
import { classNames } from "../primitives/class-names";
import { Icon } from "../primitives/icon";
import styles from "./callout.module.css";

const icons = { note: Pencil, tip: Lightbulb, warning: TriangleAlert, changed: History };

/** A remark beside the main line. The title says in words what the icon and colour say. */
export function Callout({
  kind,
  title,
  children,
}: {
  kind: keyof typeof icons;
  title: string;
  children: ReactNode;
}) {
  return (
    <div role="note" aria-label={title} className={classNames(styles.callout, styles[kind])}>
      <p className={styles.title}>
        <Icon of={icons[kind]} size={16} />
        {title}
      </p>
      <div className={styles.body}>{children}</div>
    </div>
  );
}

/** Version history: folded, so that it stays out of the line of thought. */
export function FoldedCallout({
  kind,
  title,
  about,
  children,
}: {
  kind: keyof typeof icons;
  title: string;
  about?: string;
  children: ReactNode;
}) {
  return (
    <details className={classNames(styles.callout, styles.folded, styles[kind])}>
      <summary className={styles.title}>
        <Icon of={icons[kind]} size={16} />
        <span>
          {title}
          {about && <span className={styles.about}> · {about}</span>}
        </span>
      </summary>
      <div className={styles.body}>{children}</div>
    </details>
  );
}
