import type { WorkspaceLab } from "./types";

type TrackedLab = Pick<WorkspaceLab, "trackStages">;

/** The stages in the order in which the student is led through them: those on their track come first. */
export function inTrackOrder<Stage extends { readonly id: string }>(
  stages: readonly Stage[],
  { trackStages = [] }: TrackedLab,
): Stage[] {
  const onTrack = trackStages.flatMap((id) => stages.filter((stage) => stage.id === id));
  return [...new Set([...onTrack, ...stages])];
}

/** Whether the student's track has this lab, but not this stage. */
export function isOffTrack({ trackStages }: TrackedLab, stage: string): boolean {
  return trackStages !== undefined && !trackStages.includes(stage);
}

/** Whether the student's track takes only some of the lab's stages. */
export function isPartlyOnTrack(lab: WorkspaceLab): boolean {
  return lab.groups.some(({ id }) => isOffTrack(lab, id));
}
