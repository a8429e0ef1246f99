import type { ReactNode } from "react";
import { fill } from "@/lib/i18n/fill";
import * as messages from "@/lib/i18n/messages/tracks";
import { chooseTrack } from "@/lib/progress/client/chosen-track";
import { noteTrackStart } from "@/lib/progress/client/track-start";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { isLedByClass, type Learner, type Step, type StudyPlan } from "../_progress/next-step";
import { computeTrackStatus, findStepToOpen } from "../_progress/track-status";

interface Props {
  readonly plan: StudyPlan;
  readonly learner: Learner;
  /** The id of the track. */
  readonly id: string;
  readonly startLabel?: string;
  readonly isMain?: boolean;
}

/** The button that starts or continues a track. */
export function TrackButton({ plan, learner, id, startLabel, isMain = true }: Props): ReactNode {
  const text = messages[plan.locale];
  const step = findStepToOpen(plan, learner, id);
  if (!step) return null;
  const isChosen = learner.track === id;
  const { isFinished } = computeTrackStatus(plan, learner, id);

  function chooseLabel({ name, title }: Step): string {
    if (isFinished) return fill(plan.words.newStep, { name: title });
    if (isChosen && isLedByClass(learner)) return fill(plan.words.ownTrack, { name });
    return isChosen ? text.continue(name) : (startLabel ?? text.start);
  }

  function start(): void {
    if (isChosen) return;
    noteTrackStart();
    chooseTrack(id);
  }

  return (
    <LinkButton
      kind={isMain ? "primary" : "secondary"}
      data-next-step={isMain ? "" : undefined}
      href={step.href}
      onClick={start}
    >
      {chooseLabel(step)}
    </LinkButton>
  );
}
