"use client";

import { trackSummaryPath, type Track } from "@/lib/contract/track";
import * as messages from "@/lib/i18n/messages/tracks";
import { chooseTrack } from "@/lib/progress/client/chosen-track";
import { Button } from "@/lib/ui/primitives/button";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { TrackEndingCard, TrackProgressBar, TrackSteps } from "@/lib/ui/tracks/track-steps";
import styles from "@/lib/ui/tracks/tracks.module.css";
import { ClassButton } from "../_progress/class-button.client";
import { isLedByClass, type StudyPlan } from "../_progress/next-step";
import { trackEnding } from "../_progress/on-track";
import { computeTrackStatus, findStepToOpen } from "../_progress/track-status";
import { useLearner } from "../_progress/use-learner";
import { TrackButton } from "./track-button";

interface Props {
  /** It comes from `planWithFormerSteps`. */
  readonly plan: StudyPlan;
  readonly track: Track;
  /** Puts the list of steps into a closed fold. */
  readonly isFolded?: boolean;
}

/** A track's steps, with buttons to start, continue or leave it. */
export function TrackView({ plan, track, isFolded = false }: Props) {
  const { locale } = plan;
  const text = messages[locale];
  const learner = useLearner();
  const isChosen = learner.track === track.id;
  const { isFinished, steps: statuses } = computeTrackStatus(plan, learner, track.id);
  const next = findStepToOpen(plan, learner, track.id);
  const ending = trackEnding(plan, { ...learner, track: track.id, classwork: undefined });
  const isClassFirst = isChosen && isLedByClass(learner);
  const steps = (
    <>
      <TrackSteps
        locale={locale}
        track={track}
        statuses={statuses}
        isChosen={isChosen}
        next={next}
      />
      {track.ending && (
        <TrackEndingCard locale={locale} ending={track.ending} isFinished={isFinished} />
      )}
      <p className={styles.toSummary}>
        <Link href={trackSummaryPath(locale, track.id)}>{text.toSummary}</Link>
      </p>
    </>
  );
  return (
    <>
      <div className={styles.actions}>
        {isClassFirst && <ClassButton plan={plan} />}
        {ending && (
          <NextButtons
            isMain={!isClassFirst}
            next={{ ...ending, finished: text.finished, ...(next && { other: undefined }) }}
          />
        )}
        <TrackButton
          plan={plan}
          learner={learner}
          id={track.id}
          isMain={!ending && !isClassFirst}
        />
        <LinkButton href={`/${locale}/course#tracks`}>{text.anotherTrack}</LinkButton>
        {isChosen && <Button onClick={() => chooseTrack("")}>{text.leave}</Button>}
      </div>
      <div className={styles.steps}>
        {statuses.includes("new") && <p>{text.finishedEarlier}</p>}
        <TrackProgressBar locale={locale} statuses={statuses} />
        {isFolded ? (
          <details>
            <summary>{text.allSteps}</summary>
            {steps}
          </details>
        ) : (
          steps
        )}
      </div>
    </>
  );
}
