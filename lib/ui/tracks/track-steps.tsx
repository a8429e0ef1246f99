import { Flag } from "lucide";
import { listStepStatuses, type Track, type TrackProgress } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";
import { inlineMarkup } from "../mdx/inline-markup";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";
import { ProgressBar } from "../primitives/progress-bar";
import { StatusMark } from "../primitives/status-mark";
import styles from "./tracks.module.css";

const marks = { done: "passed", new: "open", withheld: "planned" } as const;

interface ProgressProps {
  locale: Locale;
  track: Track;
  progress: TrackProgress;
}

/** Counts only the steps that the track waits for, so a finished track has a full bar. */
export function TrackProgressBar({ locale, track: { steps }, progress }: ProgressProps) {
  const text = messages[locale];
  const statuses = listStepStatuses(steps, progress);
  const count = (status: string) => statuses.filter((each) => each === status).length;
  const done = count("done");
  const all = done + count("open");
  const news = count("new") > 0 ? ` · ${text.newSteps(count("new"))}` : "";
  return (
    <ProgressBar label={text.steps} value={done} max={all} text={text.progress(done, all) + news} />
  );
}

interface Props extends ProgressProps {
  /** The reader's next step. */
  next: { readonly kind: string; readonly id: string } | undefined;
}

/** A track's steps in order, with marks on those that are done and on the next one. Its finale follows them. */
export function TrackSteps({ locale, track, progress, next }: Props) {
  const text = messages[locale];
  const statuses = listStepStatuses(track.steps, progress);
  const current = track.steps.find(
    (step, index) => step.kind === next?.kind && step.id === next.id && statuses[index] === "open",
  );
  return (
    <>
      <ol>
        {track.steps.map((step, index) => {
          const numbers = step.stages?.map(({ number }) => number);
          const status = statuses[index] ?? "open";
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
              {status !== "open" && <StatusMark status={marks[status]}>{text[status]}</StatusMark>}
              {step === current && <StatusMark status="open">{text.next}</StatusMark>}
            </li>
          );
        })}
      </ol>
      {track.ending?.kind === "finale" && (
        <div className={styles.finale}>
          <Icon of={Flag} size={15} /> <span className={styles.kind}>{text.finale.kind}</span>{" "}
          <div>
            <Link href={track.ending.href}>{text.finale.title}</Link>
            <p>{inlineMarkup(text.finale.summary)}</p>
          </div>
        </div>
      )}
    </>
  );
}
