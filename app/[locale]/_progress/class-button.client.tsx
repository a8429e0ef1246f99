"use client";

import type { MouseEvent, ReactNode } from "react";
import { fill } from "@/lib/i18n/fill";
import { buttonClass, type ButtonLook } from "@/lib/ui/primitives/button-class";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { requestSubmission } from "@/lib/ui/workspace/submit-request";
import { nextStep, type StudyPlan } from "./next-step";
import { useLearner } from "./use-learner";

interface Props extends Pick<ButtonLook, "size"> {
  readonly plan: StudyPlan;
}

/** The main button of a student who has work due. It continues that work, or submits it. */
export function ClassButton({ plan, ...look }: Props): ReactNode {
  const { words } = plan;
  const learner = useLearner();
  if (learner.classwork === "pending") {
    return (
      <button type="button" disabled className={buttonClass(look)}>
        {words.pending}
      </button>
    );
  }

  const step = nextStep(plan, learner);
  if (!step?.assignment) return null;
  const { assignment, isUnsubmitted, name, href } = step;

  const onClick = ({ metaKey, ctrlKey, shiftKey, altKey }: MouseEvent): void => {
    const opensElsewhere = metaKey || ctrlKey || shiftKey || altKey;
    if (isUnsubmitted && !opensElsewhere) requestSubmission(assignment);
  };

  return (
    <LinkButton {...look} kind="primary" data-next-step="" href={href} onClick={onClick}>
      {fill(isUnsubmitted ? words.submit : words.continue, { name })}
    </LinkButton>
  );
}
