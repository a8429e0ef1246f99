/**
 * The stages that an assignment asks for, as its lab has them today. Pages count and name these.
 * Scores use the stages that the lab had when it was assigned (see ./given.ts).
 */
import {
  aloneId,
  selectStages,
  type StageReference,
  toStageReference,
} from "@/lib/contract/split-stages";
import { type Catalog, findLabOf, listStageNumbers } from "./catalog";
import type { AssignedVersion } from "./given";
import { isLabWork, type KindFields } from "./kinds";

export interface AssignedStages {
  /** In the lab's order. It is empty for work other than a lab. */
  readonly assignedStages: readonly StageReference[];
}

export function findAssignedStages(
  catalog: Catalog,
  work: KindFields & AssignedVersion,
): StageReference[] {
  if (!isLabWork(work)) return [];
  const ids = work.kind === "stage" ? [work.stage] : work.stages;
  const lab = findLabOf(catalog, work);
  if (!lab) return ids.map((id) => ({ id }));

  const named = work.kind === "lab" ? work.selectedStages : undefined;
  const selectingIds = ids.map((id) => (named?.includes(aloneId(id)) ? aloneId(id) : id));
  const selected = selectStages(lab.groups, selectingIds);
  // If the lab has lost all of the stages, only a pass of the whole lab completes the assignment.
  return (selected.length > 0 ? selected : lab.groups).map(toStageReference);
}

export function listAssignedStages({ assignedStages }: AssignedStages): string[] {
  return assignedStages.map(({ id }) => id);
}

/**
 * For each equal share of an assignment's partial credit, the numbers of the stages that earn it.
 * A share has several if its stage was split after the lab was assigned.
 */
export function listShares(
  catalog: Catalog,
  work: KindFields & AssignedVersion & { readonly partialCredit: boolean },
): number[][] {
  const lab = findLabOf(catalog, work);
  const isSplitLater = work.kind === "lab" && work.splitStages === undefined;
  if (!lab || !work.partialCredit || !isSplitLater) return [];
  const shares = work.stages.map((id) => listStageNumbers(lab, [id]));
  return shares.filter((numbers) => numbers.length > 0).sort((a, b) => a[0]! - b[0]!);
}
