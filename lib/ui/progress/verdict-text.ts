/** Puts the verdict on a goal into words. */
import type { GoalVerdict } from "@/lib/contract/goal-verdict";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/goals";

type Stages = readonly { readonly id: string }[];

/** The places of some of a lab's stages, from 1 and in the lab's order. */
export function numberStages(all: Stages, ids: readonly string[]): number[] {
  return all.flatMap(({ id }, index) => (ids.includes(id) ? [index + 1] : []));
}

export interface VerdictText {
  /** Such as "Stages 1–6 verified, 15 of 15 points". */
  readonly title: string;
  /** Sentences about the stages that the title leaves out. */
  readonly details: readonly string[];
}

/** @param hasPoints whether the goal's points are known to include this grade */
export function describeVerdict(
  { goal, result, passing, left, isWholeLab }: GoalVerdict,
  stages: Stages,
  locale: Locale,
  hasPoints = false,
): VerdictText {
  const text = messages[locale];
  const points = hasPoints ? goal.assignment?.points : undefined;
  const verified = isWholeLab ? text.wholeLab : text.verified(numberStages(stages, passing));
  const earned = points ? text.withPoints(verified, points.score, points.maximum) : verified;
  const leftNumbers = numberStages(stages, left);
  if (result === "verified") return { title: earned, details: [] };
  if (result === "partial") {
    return { title: earned, details: goal.assignment?.isClosed ? [] : [text.left(leftNumbers)] };
  }

  const isInPart = passing.length > 0 && left.length > 0;
  const details = isInPart ? [text.failing(leftNumbers), text.sentence(earned)] : [];
  return { title: text.failed, details };
}
