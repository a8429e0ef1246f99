import styles from "./figure.module.css";

export interface StepButtonsProps {
  readonly words: { readonly back: string; readonly next: string; readonly restart: string };
  /** Says in words where the story is. */
  readonly position: string;
  /** Index of the step that is shown. */
  readonly at: number;
  readonly count: number;
  /** Also called with an index beyond either end, since the buttons stay focusable there. */
  readonly onGo: (to: number) => void;
  readonly onRestart: () => void;
  /** Set while the figure shows a later step as its opening picture. The main button then has this label, and restarts. */
  readonly beginLabel?: string | undefined;
}

/** Leads through the steps of a figure's story. A lecture's clicker presses the `data-go` buttons. */
export function StepButtons(props: StepButtonsProps) {
  const { words, position, at, count, onGo, onRestart, beginLabel } = props;
  const hasBegun = beginLabel === undefined;
  return (
    <div className={styles.steps} role="group" aria-label={position}>
      {hasBegun && (
        <button
          type="button"
          className={styles.button}
          data-go="back"
          aria-disabled={at === 0}
          onClick={() => onGo(at - 1)}
        >
          {words.back}
        </button>
      )}
      <button
        type="button"
        className={styles.main}
        data-go="next"
        aria-disabled={hasBegun && at >= count - 1}
        onClick={hasBegun ? () => onGo(at + 1) : onRestart}
      >
        {beginLabel ?? words.next}
      </button>
      {hasBegun && (
        <button type="button" className={styles.button} onClick={onRestart}>
          {words.restart}
        </button>
      )}
      <span className={styles.count} aria-hidden>
        {position}
      </span>
    </div>
  );
}
