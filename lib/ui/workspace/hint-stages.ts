import { includesStage, type StageReference } from "@/lib/contract/split-stages";
import { stageName } from "@/lib/contract/stages";

/** A hint's place: which stage it belongs to and which step it is there. */
export interface HintStage<T> {
  readonly title: string;
  readonly steps: readonly T[];
}

/** Groups hints by the stage that their titles begin with ("Stage 1: …", "第 1 阶段：…"), in order. */
export function hintStages<T extends { readonly title: string }>(
  hints: readonly T[],
): readonly HintStage<T>[] {
  const stages = new Map<string, T[]>();
  for (const hint of hints) {
    const stage = stageName(hint.title) === hint.title ? "" : stageName(hint.title);
    stages.set(stage, [...(stages.get(stage) ?? []), hint]);
  }
  return [...stages].map(([title, steps]) => ({ title, steps }));
}

/** A hint's title without its stage. */
export function hintTitle(title: string): string {
  return title.replace(/^[^:：]+[:：]\s*/, "");
}

/**
 * For each of a stage's hints, the stored count from which it is open. An added hint lies between
 * two whole numbers, so a count from before it was added still opens the same hints.
 */
export function hintThresholds(
  steps: readonly { readonly isAdded?: boolean | undefined }[],
): readonly number[] {
  let threshold = 0;
  return steps.map(({ isAdded }) => {
    const nextWhole = Math.floor(threshold) + 1;
    threshold = isAdded ? (threshold + nextWhole) / 2 : nextWhole;
    return threshold;
  });
}

interface SplitLab {
  readonly groups: readonly StageReference[];
  readonly formerHints?: readonly (readonly string[])[] | undefined;
}

/** Counts of opened hints from before a lab was split apply to each part of their stages. */
export function carryOverHintCounts(
  counts: readonly number[],
  { groups, formerHints }: SplitLab,
  stagesWithHints: number,
): readonly number[] {
  if (counts.length !== formerHints?.length || stagesWithHints !== groups.length) return counts;
  return groups.map((stage) => {
    const section = formerHints.findIndex((ids) => includesStage(ids, stage));
    return counts[section] ?? 0;
  });
}
