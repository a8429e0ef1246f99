import type { Locale } from "@/lib/i18n/locales";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { clockText } from "@/cluster/session/timeline/clock-text";
import styles from "./assigned.module.css";
import { assignedWords } from "./words";

interface Props {
  /** The remaining time, in ms. */
  readonly left: number;
  readonly locale: Locale;
}

function durationText(ms: number, locale: Locale): string {
  const hours = Math.round(ms / 3_600_000);
  // Adding 999 ms rounds up to a whole second, so the countdown shows zero only at the end.
  if (hours < 3) return clockText(ms + 999);
  const [value, unit] = hours < 48 ? [hours, "hour"] : [Math.round(hours / 24), "day"];
  return value.toLocaleString(locale, { style: "unit", unit, unitDisplay: "long" });
}

export function OpensIn({ left, locale }: Props) {
  return (
    <p role="timer" className={styles.countdown}>
      {assignedWords[locale].opensIn} <strong>{durationText(left, locale)}</strong>
    </p>
  );
}

export function TimeLeft({ left, locale }: Props) {
  const words = assignedWords[locale];
  const warningMinutes = [1, 5].find((minutes) => left < minutes * 60_000);
  return (
    <>
      <span className={styles.countdown} data-urgent={warningMinutes !== undefined}>
        {words.timeLeft}{" "}
        <strong role="timer" aria-label={words.timeLeft}>
          {clockText(left + 999)}
        </strong>
      </span>
      <VisuallyHidden>
        <span role="status">{warningMinutes && words.minutesLeft(warningMinutes)}</span>
      </VisuallyHidden>
    </>
  );
}
