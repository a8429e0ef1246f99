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
