"use client";
import type { ReactNode } from "react";
import type { Evidence } from "@/lib/contract/evidence";
import { type GoalSources, listGoals } from "@/lib/contract/goal";
import { judgeGoal } from "@/lib/contract/goal-verdict";
import type { StageReference } from "@/lib/contract/split-stages";
import { computeStatus } from "@/lib/contract/stage-status";
import type { Locale } from "@/lib/i18n/locales";
import { useChosenTrack } from "@/lib/progress/client/chosen-track";
import { GoalMark } from "@/lib/ui/progress/goal-mark";

export interface LabWithGoals {
  readonly stages: readonly StageReference[];
  readonly sources: GoalSources;
}

interface Props {
  readonly locale: Locale;
  readonly lab: LabWithGoals;
  readonly submission: string;
  /** The evidence of this submission's grade. */
  readonly evidence: readonly Evidence[];
  /** The ids of the stages in which it has a mistake. */
  readonly faulty: readonly string[];
}

/** A graded submission's verdict. It depends on the track, which only the browser knows. */
export function SubmissionVerdict({ locale, lab, submission, evidence, faulty }: Props): ReactNode {
  const goals = listGoals(lab.sources, useChosenTrack());
  const verdict = judgeGoal(goals, computeStatus(lab, evidence), { faulty, submission });
  return <GoalMark locale={locale} verdict={verdict} stages={lab.stages} />;
}
