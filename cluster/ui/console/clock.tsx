import type { ReactNode } from "react";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { clockText } from "@/cluster/session/timeline/clock-text";
import { timeLimitOf, warningOf } from "../attempts/limits";
import styles from "../common/console.module.css";
import { consoleWords } from "../common/words";
import type { PanelProps } from "../store/store";

/** The cluster's clock, and in a mission the time by which it has to be finished. */
export function Clock({ store, state: { status, failure }, locale }: PanelProps): ReactNode {
  const words = consoleWords[locale].clock;
  // The limit stays while the student looks at an earlier moment.
  const present = store.state();
  const limit = timeLimitOf(present);
  const hasStarted = failure !== undefined || status?.isBooting === false;
  // An exam's page also has the time left in the exam, and a completed mission's its time to recovery.
  const caption = store.isExam ? words.label : status?.grade?.verdict === "passed" && words.now;
  return (
    <div
      className={styles.clock}
      data-started={hasStarted}
      data-warns={warningOf(present) !== undefined}
    >
      {hasStarted && caption && <small className={styles.caption}>{caption}</small>}
      <span role="timer" aria-label={words.label}>
        {hasStarted ? clockText(status?.snapshot.now ?? 0) : words.booting}
      </span>
      {hasStarted && limit !== undefined && (
        <small title={words.limit}>
          <span aria-hidden>/ </span>
          <VisuallyHidden>{words.limit} </VisuallyHidden>
          {clockText(limit)}
        </small>
      )}
    </div>
  );
}
