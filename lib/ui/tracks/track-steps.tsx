import { isStepDone, type Track, type TrackProgress } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";
import { Link } from "../primitives/link";
import { ProgressBar } from "../primitives/progress-bar";
import { StatusMark } from "../primitives/status-mark";
import styles from "./tracks.module.css";

interface Props {
  locale: Locale;
  track: Track;
  progress: TrackProgress;
  /** The reader's next lesson, lab or mission. */
  next: { readonly kind: string; readonly id: string } | undefined;
}

/** A track's steps in order, with marks on those that are done and on the next one. */
export function TrackSteps({ locale, track, progress, next }: Props) {
  const text = messages[locale];
  const done = track.steps.filter((step) => isStepDone(step, progress));
  const current = track.steps.find(
    (step) => step.kind === next?.kind && step.id === next.id && !done.includes(step),
  );
  return (
    <div className={styles.steps}>
      <ProgressBar
        label={text.steps}
        value={done.length}
        max={track.steps.length}
        text={text.progress(done.length, track.steps.length)}
      />
      <ol>
        {track.steps.map((step, index) => {
          const numbers = step.stages?.map(({ number }) => number);
          return (
            <li key={index} aria-current={step === current ? "step" : undefined}>
              <span className={styles.kind}>{text.kinds[step.kind]}</span>{" "}
              <span>
                <Link href={step.href} lang={step.lang}>
                  {step.title}
                </Link>{" "}
                <small>
                  {numbers && `${text.stages(numbers)} · `}
                  {text.minutes(step.minutes)}
                </small>
              </span>{" "}
              {done.includes(step) && <StatusMark status="passed">{text.done}</StatusMark>}
              {step === current && <StatusMark status="open">{text.next}</StatusMark>}
            </li>
          );
        })}
      </ol>
    </div>
  );
}
