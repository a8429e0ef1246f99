import { Children, type ReactNode } from "react";
import styles from "./slots.module.css";

interface SlotsProps {
  /** The bar shows empty slots until it has this many. */
  readonly count: number;
  /** A screen reader says this for a queue without items. */
  readonly emptyLabel: string;
  /** The queue's items, front first, as `<li>` elements. */
  readonly children: ReactNode;
}

/** The contents of a queue, as a slotted bar. */
export function Slots({ count, emptyLabel, children }: SlotsProps) {
  const filled = Children.count(children);
  const emptySlots = Array.from({ length: Math.max(0, count - filled) }, (_, slot) => (
    <li key={slot} data-empty aria-hidden />
  ));
  return (
    <ol className={styles.slots} aria-label={filled === 0 ? emptyLabel : undefined}>
      {children}
      {emptySlots}
    </ol>
  );
}
