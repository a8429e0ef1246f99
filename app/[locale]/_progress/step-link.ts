import type { StepLink } from "@/lib/contract/track";
import { fill } from "@/lib/i18n/fill";
import type { Step, StudyPlan } from "./next-step";

/** A link such as "Next mission: Deploy and expose". With `wording`, it reads "Another mission: …" and so on. */
export function stepLink(
  { words }: StudyPlan,
  step: Step | undefined,
  wording?: "anotherMission" | "tryMission",
): StepLink | undefined {
  if (!step) return undefined;
  const defaultLabel = step.isBegun ? words.finishReading : words.next[step.kind];
  return {
    href: step.href,
    label: fill(wording ? words[wording] : defaultLabel, { name: step.name }),
  };
}
