"use client";

import type { ReactNode } from "react";
import { isSamePage, nextStep } from "../../_progress/next-step";
import { useLearner } from "../../_progress/use-learner";
import { markReadOnLeaving } from "./mark-read.client";
import { NextCard, type NextCardProps } from "./next-card";

export function LiveNextCard(props: Omit<NextCardProps, "learner">): ReactNode {
  const { plan, lesson } = props;
  const learner = useLearner();
  if (learner.classwork === "pending") return <p role="status">{plan.words.pending}</p>;

  // A class leads to this lesson until it is read, so a quick reader would go around in a circle.
  const step = nextStep(plan, learner);
  const isAssigned = step?.assignment && isSamePage(step, { kind: "lesson", id: lesson });
  const onContinue = isAssigned ? () => markReadOnLeaving(lesson) : undefined;
  return <NextCard {...props} learner={learner} onContinue={onContinue} />;
}
