"use client";

import { fill } from "@/lib/i18n/fill";
import styles from "@/lib/ui/lesson/next-card.module.css";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { withCompleted, nextStep, type StudyPlan } from "../../_progress/next-step";
import { trackEnding } from "../../_progress/on-track";
import { useLearner } from "../../_progress/use-learner";
import { markReadOnLeaving } from "./mark-read.client";

export interface SkipLessonProps {
  readonly plan: StudyPlan;
  readonly lesson: string;
}

/** One click marks a lesson on basics as read, and opens the step after it. */
export default function SkipLesson({ plan, lesson }: SkipLessonProps) {
  const learner = useLearner();
  const afterwards = withCompleted(learner, "lesson", lesson);
  const ending = trackEnding(plan, afterwards, { kind: "lesson", id: lesson });
  const step = ending ? { name: ending.label, href: ending.href } : nextStep(plan, afterwards);
  if (!step || learner.lessons.includes(lesson)) return null;
  return (
    <p className={styles.skip}>
      {plan.words.known}{" "}
      <LinkButton href={step.href} onClick={() => markReadOnLeaving(lesson)}>
        {fill(plan.words.skip, { name: step.name })}
      </LinkButton>
    </p>
  );
}
