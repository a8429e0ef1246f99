"use client";

import { fill } from "@/lib/i18n/fill";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { ClassButton } from "./class-button.client";
import { isLedByClass, nextStep, type StudyPlan } from "./next-step";
import { linkToOwnTrack, trackEnding } from "./on-track";
import { useLearner } from "./use-learner";

/** A button to the reader's next step, or their track's ending. It has `data-start` until they have begun. `plan` comes from `planWithFormerSteps(course, locale)`. */
export function Continue({ plan }: { readonly plan: StudyPlan }) {
  const learner = useLearner();
  if (isLedByClass(learner)) {
    const own = linkToOwnTrack(plan, learner);
    return (
      <>
        <ClassButton plan={plan} />
        {own && <LinkButton href={own.href}>{own.label}</LinkButton>}
      </>
    );
  }

  const ending = trackEnding(plan, learner);
  if (ending) return <NextButtons next={ending} />;
  const step = nextStep(plan, learner);
  if (!step) return null;
  const { lessons, evidence, lab, track } = learner;
  const isStart = lessons.length + Object.keys(evidence).length === 0 && !lab && !track;
  return (
    <LinkButton kind="primary" data-next-step="" data-start={isStart || undefined} href={step.href}>
      {isStart ? plan.words.start : fill(plan.words.continue, { name: step.name })}
    </LinkButton>
  );
}
