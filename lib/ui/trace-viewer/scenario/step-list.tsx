import styles from "./scenario.module.css";
import type { Step } from "./steps";

/** A longer list shows only this many steps, around the current one. */
const mostSteps = 6;

interface StepListProps {
  readonly label: string;
  readonly steps: readonly Step[];
  readonly current: number;
  /** Once the reader follows the steps, a narrow figure shows only the current one, right below its picture. */
  readonly isFollowed: boolean;
}

/** The steps of a story as numbered sentences. The one that the picture shows is marked. */
export function StepList({ label, steps, current, isFollowed }: StepListProps) {
  const first = Math.max(0, Math.min(current - mostSteps / 2, steps.length - mostSteps));
  return (
    <ol className={styles.steps} aria-label={label} data-followed={isFollowed}>
      {steps.slice(first, first + mostSteps).map((step, offset) => (
        <li key={first + offset} aria-current={first + offset === current ? "step" : undefined}>
          <span className={styles.number}>{first + offset + 1}</span> <span>{step.text}</span>
        </li>
      ))}
    </ol>
  );
}
