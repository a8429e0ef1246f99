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

const aloneSuffix = ".alone";

/** In a list of ids, this names a stage without the stages that were split from it. */
export const aloneId = (id: string): string => `${id}${aloneSuffix}`;

/** The reverse of {@link aloneId}. Any other id is returned as it is. */
export function plainId(id: string): string {
  return id.endsWith(aloneSuffix) ? id.slice(0, -aloneSuffix.length) : id;
}

/** Whether a list of stage ids names a stage, or the one that it was split from. */
export function includesStage(ids: readonly string[], { id, splitFrom }: StageReference): boolean {
  if (ids.includes(id) || ids.includes(aloneId(id))) return true;
  return splitFrom !== undefined && ids.includes(splitFrom);
}

/** The stages that a list of ids stands for, in the lab's order. */
export function selectStages<Stage extends StageReference>(
  stages: readonly Stage[],
  ids: readonly string[],
): Stage[] {
  return stages.filter((stage) => includesStage(ids, stage));
}

/** The reverse of {@link selectStages}: the fewest ids that stand for exactly the chosen stages. */
export function listSelectingIds(
  stages: readonly StageReference[],
  chosen: readonly StageReference[],
): string[] {
  const chosenIds = chosen.map(({ id }) => id);
  const isWhollyChosen = (id: string) =>
    selectStages(stages, [id]).every((stage) => chosenIds.includes(stage.id));

  return chosen
    .filter(({ splitFrom }) => splitFrom === undefined || !isWhollyChosen(splitFrom))
    .map(({ id }) => (isWhollyChosen(id) ? id : aloneId(id)));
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
