import type { StepLink } from "@/lib/contract/track";
import { fill } from "@/lib/i18n/fill";
import type { NextStep, StudyPlan } from "./next-step";

/** A link such as "Next mission: Deploy and expose". With `wording`, it reads "Another mission: …" and so on. */
export function stepLink(
  { words }: StudyPlan,
  step: NextStep | undefined,
  wording?: "anotherMission" | "tryMission",
): StepLink | undefined {
  if (!step) return undefined;

  let defaultLabel = words.next[step.kind];
  if (step.isBegun) defaultLabel = words.finishReading;
  if (step.isUnsubmitted) defaultLabel = words.reviewAndSubmit;
  return {
    href: step.href,
    label: fill(wording ? words[wording] : defaultLabel, { name: step.name }),
  };
}
