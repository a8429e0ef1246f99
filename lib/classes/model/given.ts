/**
 * The column `Assignment.given` is a snapshot of the work as the course had it when it was
 * assigned: its title, stages and files. Scores are computed from that snapshot, so publishing a
 * new version of the course cannot change them.
 */
import type { StageReference } from "@/lib/contract/split-stages";
import type { Text } from "@/lib/contract/text";
import { createJsonReader } from "@/lib/db/json-column";
import type { Item } from "./catalog";

/** The work as it was when it was assigned, or when an instructor last accepted a newer version. */
export interface AssignedVersion {
  /** The name of its column in exports. Accepting a newer version does not change it. */
  readonly title: Text;
  /** The ids of its lab's stages, in order. */
  readonly stages: readonly string[];
  /**
   * The stages that were once part of a larger one. A pass of that larger stage counts for them.
   */
  readonly splitStages?: readonly StageReference[] | undefined;
  /** The files that a student writes for it. */
  readonly files: readonly string[];
  /**
   * For an assignment from before release 1.1: the time of the upgrade, which stored these fields.
   */
  readonly upgradedAt?: number | undefined;
  /**
   * Set if the lab has changed, and an instructor has decided to keep this snapshot. It holds the
   * {@link describeOutline} of the changed lab, so that the same change is not reported again.
   */
  readonly declinedOutline?: string | undefined;
}

/** A period in which the course lacked an assignment's work. `until` is missing while it lasts. */
export interface Absence {
  readonly from: number;
  readonly until?: number;
}

/** Takes the snapshot of an item of the course. */
export const givenOf = ({
  title,
  stages = [],
  splitStages,
  files = [],
}: Pick<Item, "title" | "stages" | "splitStages" | "files">): AssignedVersion => ({
  title,
  stages,
  splitStages,
  files,
});

/**
 * Builds the snapshot for an assignment from before release 1.1, which stored none. No stage had
 * been split into smaller ones at that time, so the stages that came from a split are left out.
 */
export function givenBeforeUpgrade(
  item: Pick<Item, "title" | "titleBeforeUpgrade" | "stages" | "splitStages" | "files">,
  upgradedAt: number,
): AssignedVersion {
  const { stages, splitStages = [], files } = givenOf(item);
  const title = item.titleBeforeUpgrade ?? item.title;
  const splitIds = splitStages.map(({ id }) => id);
  const unsplit = stages.filter((stage) => !splitIds.includes(stage));
  return { title, stages: unsplit, files, upgradedAt };
}

/** One of a snapshot's stages, with the stage that it had been split from. */
export function findGivenStage(
  { splitStages }: Pick<AssignedVersion, "splitStages">,
  id: string,
): StageReference {
  return splitStages?.find((stage) => stage.id === id) ?? { id };
}

/** Returns a string that is equal for two labs with the same stages and files, in any order. */
export const describeOutline = ({ stages, files }: AssignedVersion): string =>
  JSON.stringify([stages.toSorted(), files.toSorted()]);

/** The value of the column `given`. It is null for work that is not in the catalog. */
export const serializeGiven = (item: Item | undefined): string | null =>
  item ? JSON.stringify(givenOf(item)) : null;

export const readGiven = createJsonReader<AssignedVersion>("Assignment.given");
export const readAbsences = createJsonReader<Absence[]>("Assignment.absences");

export const wasAbsentAt = (at: number, absences: readonly Absence[] = []): boolean =>
  absences.some(({ from, until = Infinity }) => from <= at && at < until);
