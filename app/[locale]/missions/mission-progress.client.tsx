"use client";

import { isMissionDone } from "@/lib/contract/mission";
import * as messages from "@/lib/i18n/messages/missions";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { ProgressBar } from "@/lib/ui/primitives/progress-bar";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { isLedByClass, nextOwnStep, nextStep, type StudyPlan } from "../_progress/next-step";
import { trackEnding } from "../_progress/on-track";
import { stepLink } from "../_progress/step-link";
import { useLearner } from "../_progress/use-learner";
import styles from "./missions.module.css";

interface Props {
  readonly plan: StudyPlan;
  /** The ids of all missions. */
  readonly missions: readonly string[];
}

/** The number of missions that the reader has completed, their next step, and a mission to try if that step is not one. */
export function MissionProgress({ plan, missions }: Props) {
  const { locale } = plan;
  const text = messages[locale];
  const learner = useLearner();
  const done = missions.filter((id) => isMissionDone(id, learner)).length;
  // A new visitor has come here for a mission, and not for the course's first lesson.
  const hasBegun = learner.doneAt > 0 || learner.lab !== "" || isLedByClass(learner);
  const step = hasBegun ? nextStep(plan, learner) : undefined;
  const next = trackEnding(plan, learner) ?? stepLink(plan, step);
  const mission =
    step?.kind === "mission"
      ? undefined
      : stepLink(
          plan,
          nextOwnStep(plan, learner, "mission"),
          done > 0 ? "anotherMission" : "tryMission",
        );
  return (
    <div className={styles.progress}>
      <ProgressBar
        value={done}
        max={missions.length}
        label={text.progress}
        text={text.count(done, missions.length)}
      />
      <div>
        {done === missions.length && <StatusMark status="passed">{text.finished}</StatusMark>}
        {next && <NextButtons next={next} />}
        {mission && (
          <LinkButton
            kind={next || isLedByClass(learner) ? "secondary" : "primary"}
            href={mission.href}
          >
            {mission.label}
          </LinkButton>
        )}
        <LinkButton href={`/${locale}/labs/cluster`}>{text.cluster}</LinkButton>
      </div>
    </div>
  );
}
