import { useId, type ReactNode } from "react";
import styles from "./term.module.css";

/**
 * A word with its definition: a native popover, opened by click, tap or Enter and closed by Escape, and shown on hover where
 * the browser can place it. No script.
 *
 * A reader view drops buttons and ignores style sheets. So the button lies over the word instead of containing it, and the
 * definition has the attribute `hidden`, which the style sheet overrides.
 */
export function Term({
  term,
  definition,
  label,
  closing,
  children,
}: {
  term: string;
  definition: string;
  /** Names the button for screen readers. */
  label: string;
  /** Punctuation behind the word, which must not begin a line. */
  closing?: string;
  children: ReactNode;
}) {
  const id = useId();
  return (
    <span className={styles.wrap}>
      <span className={styles.term}>
        {children}
        <button type="button" popoverTarget={id} aria-label={label} />
      </span>
      <span hidden popover="auto" id={id} className={styles.definition}>
        <strong className={styles.name}>{term}</strong> {definition}
      </span>
      {closing}
    </span>
  );
}
