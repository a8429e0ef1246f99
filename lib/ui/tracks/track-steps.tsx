import { Flag } from "lucide";
import { isStepDone, type Track, type TrackProgress } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";
import { inlineMarkup } from "../mdx/inline-markup";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";
import { ProgressBar } from "../primitives/progress-bar";
import { StatusMark } from "../primitives/status-mark";
import styles from "./tracks.module.css";

interface ProgressProps {
  locale: Locale;
  track: Track;
  progress: TrackProgress;
}

export function TrackProgressBar({ locale, track: { steps }, progress }: ProgressProps) {
  const text = messages[locale];
  const done = steps.filter((step) => isStepDone(step, progress)).length;
  return (
    <ProgressBar
      label={text.steps}
      value={done}
      max={steps.length}
      text={text.progress(done, steps.length)}
    />
  );
}

interface Props extends ProgressProps {
  /** The reader's next lesson, lab or mission. */
  next: { readonly kind: string; readonly id: string } | undefined;
}

/** A track's steps in order, with marks on those that are done and on the next one. Its finale follows them. */
export function TrackSteps({ locale, track, progress, next }: Props) {
  const text = messages[locale];
  const done = track.steps.filter((step) => isStepDone(step, progress));
  const current = track.steps.find(
    (step) => step.kind === next?.kind && step.id === next.id && !done.includes(step),
  );
  return (
    <>
      <ol>
        {track.steps.map((step, index) => {
          const numbers = step.stages?.map(({ number }) => number);
          return (
            <li key={index} aria-current={step === current ? "step" : undefined}>
              <span className={styles.number}>{index + 1}</span>{" "}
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
      {track.finale && (
        <div className={styles.finale}>
          <Icon of={Flag} size={15} /> <span className={styles.kind}>{text.finale.kind}</span>{" "}
          <div>
            <Link href={track.finale}>{text.finale.title}</Link>
            <p>{inlineMarkup(text.finale.summary)}</p>
          </div>
        </div>
      )}
    </>
  );
}
