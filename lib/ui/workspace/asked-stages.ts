import type { WorkspaceLab } from "./types";

type AskedLab = Pick<WorkspaceLab, "askedStages">;

/** The stages in the order in which the student is led through them: those of their goals come first. */
export function inGoalOrder<Stage extends { readonly id: string }>(
  stages: readonly Stage[],
  { askedStages = [] }: AskedLab,
): Stage[] {
  const asked = askedStages.flatMap((id) => stages.filter((stage) => stage.id === id));
  return [...new Set([...asked, ...stages])];
}

/** Whether one of the student's goals has this stage. */
export function isAsked({ askedStages }: AskedLab, stage: string): boolean {
  return askedStages?.includes(stage) ?? true;
}
