/**
 * A stage that has been split keeps its id and its meaning: it includes the stages that were split
 * from it. So stored passes, assignments and tracks that name it need no migration.
 * This file resolves such names. `stage-status.ts` decides what has passed.
 */

/** A stage of a lab, without its texts. */
export interface StageReference {
  readonly id: string;
  /** The id of the stage that this one was a part of in an earlier version of the lab. */
  readonly splitFrom?: string | undefined;
}

/** Whether a list of stage ids names a stage, or the one that it was split from. */
export function includesStage(ids: readonly string[], { id, splitFrom }: StageReference): boolean {
  return ids.includes(id) || (splitFrom !== undefined && ids.includes(splitFrom));
}

/** The stages that a list of ids stands for, in the lab's order. */
export function selectStages<Stage extends StageReference>(
  stages: readonly Stage[],
  ids: readonly string[],
): Stage[] {
  return stages.filter((stage) => includesStage(ids, stage));
}

/** A stage without its other fields, for data that is sent to a browser or stored. */
export function toStageReference({ id, splitFrom }: StageReference): StageReference {
  return splitFrom === undefined ? { id } : { id, splitFrom };
}

/** The stages that were split from another. Undefined if there are none, so nothing is stored. */
export function listSplitStages(stages: readonly StageReference[]): StageReference[] | undefined {
  const split = stages.filter(({ splitFrom }) => splitFrom !== undefined);
  return split.length > 0 ? split.map(toStageReference) : undefined;
}
