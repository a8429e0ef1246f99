/**
 * Releases up to 1.5 stored one share of the reference for all of an attempt's code. It was measured
 * against the reference of that time, and is in the classes' exports, so its flags stay.
 */
import { mostlyReference } from "./reference-share";
import { unseal } from "./seal";
import type { Milestone } from "./summary";

/** The shares in a grade cache of the formats 1 to 3, by attempt id. They cannot be measured again. */
export function readWholeLabShares(
  gradeKey: string,
  userId: string,
  sealed: string | undefined,
): Map<string, number | undefined> {
  const earlier = [3, 2, 1].flatMap(
    (format) => unseal(gradeKey, userId, "attempts", sealed, format) ?? [],
  );
  return new Map(earlier.map(({ id, referenceShare }) => [id, referenceShare]));
}

/**
 * @param earning the milestones that earned the assignment's points
 * @param others those that these releases also looked at. They stop counting once a newer attempt
 * has earned points, so that an earlier part does not flag later work
 */
export function hasWholeLabFlag(
  earning: readonly Milestone[],
  others: readonly Milestone[],
): boolean {
  const hasNewerWork = earning.some(({ referenceMatches }) => referenceMatches !== undefined);
  const counted = hasNewerWork ? earning : [...earning, ...others];
  return counted.some(({ referenceShare = 0 }) => referenceShare >= mostlyReference);
}
