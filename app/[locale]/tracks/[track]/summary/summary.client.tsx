"use client";

import type { ReactNode } from "react";
import type { Track } from "@/lib/contract/track";
import * as messages from "@/lib/i18n/messages/track-summary";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import { chooseTrack } from "@/lib/progress/client/chosen-track";
import { Link } from "@/lib/ui/primitives/link";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { TrackEndingCard, TrackSteps } from "@/lib/ui/tracks/track-steps";
import trackStyles from "@/lib/ui/tracks/tracks.module.css";
import { ClassButton } from "../../../_progress/class-button.client";
import {
  isLedByClass,
  nextOwnStep,
  type Learner,
  type StudyPlan,
} from "../../../_progress/next-step";
import { computeTrackStatus, findStepToOpen, suggestTrack } from "../../../_progress/track-status";
import { useLearner } from "../../../_progress/use-learner";
import { TrackButton } from "../../../_tracks/track-button";
import { selectDoneWork, type TrackWork } from "./done-work";
import styles from "./summary.module.css";
import { Totals, WorkSections } from "./work-sections";

interface Props {
  /** It comes from `planWithFormerSteps`. */
  readonly plan: StudyPlan;
  readonly track: Track;
  readonly work: TrackWork;
  /** A reader who finished an earlier version sees this instead. */
  readonly workOfAllVersions: TrackWork;
  readonly afterFinale: ReactNode;
  /** The card of each track, by its id. */
  readonly cards: Readonly<Record<string, ReactNode>>;
}

/** Shows the reader's work on a track, the steps that are left, and their next track. */
export function TrackSummary({
  plan,
  track,
  work,
  workOfAllVersions,
  afterFinale,
  cards,
}: Props): ReactNode {
  const { locale } = plan;
  const text = messages[locale];
  const learner = useLearner();
  const { isFinished, firstLeft, steps: statuses } = computeTrackStatus(plan, learner, track.id);
  const next = findStepToOpen(plan, learner, track.id);
  const done = selectDoneWork(isFinished && firstLeft ? workOfAllVersions : work, learner);
  const hasBegun = done.lessons.length + done.labs.length + done.problems.length > 0;
  const isChosen = learner.track === track.id;
  // The server doesn't know the reader, so its version of this page would be wrong.
  if (!useHydrated()) return <div className={styles.pending} />;

  return (
    <div className={styles.summary}>
      <div className={styles.status}>
        {isFinished ? (
          <p>
            <StatusMark status="passed" wrap>
              {text.finished}
            </StatusMark>{" "}
            {firstLeft && trackMessages[locale].finishedEarlier}
          </p>
        ) : (
          <p>{hasBegun ? text.unfinished : text.notBegun}</p>
        )}
        <Totals locale={locale} done={done} />
        <ClassButton plan={plan} />
        {!isFinished && (
          <TrackButton
            plan={plan}
            learner={learner}
            id={track.id}
            isMain={!isLedByClass(learner)}
          />
        )}
      </div>
      <div className={styles.work}>
        <WorkSections locale={locale} done={done} />
        {firstLeft && (
          <section className={trackStyles.steps} aria-labelledby="left">
            <h2 id="left">{isFinished ? text.added : text.left}</h2>
            <TrackSteps
              locale={locale}
              track={track}
              statuses={statuses}
              isChosen={isChosen}
              next={next}
              only={["open", "new"]}
            />
          </section>
        )}
        {track.ending && (
          <section aria-labelledby="ending">
            <h2 id="ending">{text.ending}</h2>
            <TrackEndingCard locale={locale} ending={track.ending} isFinished={isFinished} />
            {afterFinale}
          </section>
        )}
      </div>
      <NextTrack
        plan={plan}
        learner={learner}
        cards={cards}
        current={track.id}
        isMain={isFinished && !isLedByClass(learner)}
      />
    </div>
  );
}

interface NextProps extends Pick<Props, "plan" | "cards"> {
  readonly learner: Learner;
  readonly current: string;
  readonly isMain: boolean;
}

function NextTrack({ plan, learner, cards, current, isMain }: NextProps): ReactNode {
  const { locale, tracks } = plan;
  const text = messages[locale];
  const id = suggestTrack(plan, learner, current);
  const inCourse = nextOwnStep(plan, { ...learner, track: "" });
  return (
    <section className={styles.next} aria-labelledby="next">
      <h2 id="next">{text.next}</h2>
      {id === undefined ? (
        <p>{text.noneLeft}</p>
      ) : (
        <>
          {cards[id]}
          <TrackButton
            plan={plan}
            learner={learner}
            id={id}
            isMain={isMain}
            startLabel={text.start(tracks[id]?.title ?? id)}
          />
        </>
      )}
      <p className={styles.others}>
        <Link href={`/${locale}/course#tracks`}>{text.allTracks}</Link>
        {inCourse && (
          <Link href={inCourse.href} onClick={() => chooseTrack("")}>
            {text.wholeCourse}
          </Link>
        )}
      </p>
    </section>
  );
}
