import { Flag } from "lucide";
import type { ReactNode } from "react";
import type { StepStatus, Track, TrackEnding, TrackStep } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";
import { inlineMarkup } from "../mdx/inline-markup";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";
import { ProgressBar } from "../primitives/progress-bar";
import { StatusMark } from "../primitives/status-mark";
import styles from "./tracks.module.css";

const marks = { done: "passed", new: "open", withheld: "planned", skipped: "planned" } as const;

interface ProgressProps {
  readonly locale: Locale;
  /** The status of each of the track's steps. */
  readonly statuses: readonly StepStatus[];
}

/** Counts only the steps that the track waits for, so a finished track has a full bar. */
export function TrackProgressBar({ locale, statuses }: ProgressProps): ReactNode {
  const text = messages[locale];
  const count = (status: StepStatus) => statuses.filter((each) => each === status).length;
  const done = count("done");
  const all = done + count("open");
  const news = count("new") > 0 ? ` · ${text.newSteps(count("new"))}` : "";
  return (
    <ProgressBar label={text.steps} value={done} max={all} text={text.progress(done, all) + news} />
  );
}

interface Props extends ProgressProps {
  readonly track: Track;
  /** Whether the reader follows this track. */
  readonly isChosen: boolean;
  /** The reader's next step. */
  readonly next?: { readonly kind: string; readonly id: string } | undefined;
  /** Lists only the steps with one of these statuses. */
  readonly only?: readonly StepStatus[];
}

/** A track's steps in order, with marks on those that are done and on the next one. */
export function TrackSteps({ locale, track, statuses, isChosen, next, only }: Props): ReactNode {
  const text = messages[locale];
  const current = track.steps.find(
    (step, index) => step.kind === next?.kind && step.id === next.id && statuses[index] === "open",
  );
  return (
    <ol>
      {track.steps.map((step, index) => {
        const numbers = step.stages?.map(({ number }) => number);
        const status = statuses[index] ?? "open";
        if (only && !only.includes(status)) return null;
        return (
          <li key={index} aria-current={step === current ? "step" : undefined}>
            <span className={styles.number}>{index + 1}</span>{" "}
            <span className={styles.kind}>{text.kinds[step.kind]}</span>{" "}
            <span>
              <Link href={isChosen ? step.href : linkToFirstStage(step)} lang={step.lang}>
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
  );
}

/** A lab opens at a track's stages only for a reader who follows that track. Others need this link. */
function linkToFirstStage({ href, stages }: TrackStep): string {
  const first = stages?.[0];
  return first && first.number > 1 ? `${href}#stage-${first.id}` : href;
}

interface EndingProps {
  readonly locale: Locale;
  readonly ending: TrackEnding;
  /** A reader who has finished the track needs no introduction to its ending. */
  readonly isFinished: boolean;
}

export function TrackEndingCard({ locale, ending, isFinished }: EndingProps): ReactNode {
  const text = messages[locale];
  const about =
    ending.kind === "finale"
      ? text.aboutFinale[ending.chapter ?? ending.id]
      : text.aboutEnding[ending.kind];
  return (
    <div className={styles.ending}>
      <Icon of={Flag} size={15} /> <span className={styles.kind}>{text.endings[ending.kind]}</span>{" "}
      <div>
        <Link href={ending.href}>{ending.title}</Link>
        {!(isFinished && ending.kind === "mission") && (
          <p>
            {inlineMarkup(about)}
            {!isFinished && ending.kind !== "mission" && text.aboutEnding.anyTime}
          </p>
        )}
      </div>
    </div>
  );
}
