"use client";

import type { Track } from "@/lib/contract/track";
import * as messages from "@/lib/i18n/messages/tracks";
import { chooseTrack } from "@/lib/progress/client/chosen-track";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { TrackProgressBar, TrackSteps } from "@/lib/ui/tracks/track-steps";
import styles from "@/lib/ui/tracks/tracks.module.css";
import { nextOnTrack, type StudyPlan } from "../_progress/next-step";
import { trackEnding } from "../_progress/on-track";
import { useLearner } from "../_progress/use-learner";

interface Props {
  readonly plan: StudyPlan;
  readonly track: Track;
  /** Puts the list of steps into a closed fold. */
  readonly isFolded?: boolean;
}

/** A track's steps, with buttons to start, continue or leave it. */
export function TrackView({ plan, track, isFolded = false }: Props) {
  const { locale, words } = plan;
  const text = messages[locale];
  const learner = useLearner();
  const isChosen = learner.track === track.id;
  const follower = { ...learner, track: track.id };
  const next = nextOnTrack(plan, follower);
  const ending = trackEnding(plan, follower);
  const steps = <TrackSteps locale={locale} track={track} progress={learner} next={next} />;
  return (
    <>
      <div className={styles.actions}>
        {next && (
          <LinkButton
            kind="primary"
            data-next-step=""
            href={next.href}
            onClick={() => chooseTrack(track.id)}
          >
            {isChosen ? text.continue(next.name) : text.start}
          </LinkButton>
        )}
        {ending && <NextButtons next={{ ...ending, finished: text.finished, other: undefined }} />}
        {ending?.label !== words.anotherTrack && (
          <LinkButton href={`/${locale}/course#tracks`}>{words.anotherTrack}</LinkButton>
        )}
        {isChosen && <Button onClick={() => chooseTrack("")}>{text.leave}</Button>}
      </div>
      <div className={styles.steps}>
        <TrackProgressBar locale={locale} track={track} progress={learner} />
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
