"use client";

import type { ReactNode } from "react";
import * as messages from "@/lib/i18n/messages/tracks";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { roughHours } from "@/lib/ui/tracks/hours";
import type { StudyPlan } from "../_progress/next-step";
import { computeTrackStatus } from "../_progress/track-status";
import { useLearner } from "../_progress/use-learner";

interface Props {
  readonly plan: StudyPlan;
  readonly id: string;
}

/** Marks a track that the reader has finished, or follows. */
export function TrackMark({ plan, id }: Props): ReactNode {
  const text = messages[plan.locale];
  const learner = useLearner();
  if (computeTrackStatus(plan, learner, id).isFinished)
    return <StatusMark status="passed">{text.finishedMark}</StatusMark>;
  return learner.track === id && <StatusMark status="open">{text.yours}</StatusMark>;
}

/** The hours that the reader has left on a track. They are its full hours if nothing or all of it is done. */
export function TrackHours({ plan, id }: Props): ReactNode {
  const text = messages[plan.locale];
  const { isFinished, minutes, minutesLeft } = computeTrackStatus(plan, useLearner(), id);
  if (minutesLeft === 0 || minutesLeft === minutes) return text.hours(roughHours(minutes));
  const hours = roughHours(minutesLeft);
  return isFinished ? text.hoursOfNew(hours) : text.hoursLeft(hours);
}
