/**
 * Releases up to 1.5 stored one share of the reference for all of an attempt's code. It was measured
 * against the reference of that time, and is in the classes' exports, so its flags stay.
 */
import { mostlyReference } from "./reference-share";
import { unseal } from "./seal";
import type { Attempt, Milestone } from "./summary";

/** Copies the shares from a grade cache in the formats 1 to 3, because they cannot be measured again. */
export function copyWholeLabShares(
  gradeKey: string,
  userId: string,
  sealed: string | undefined,
  attempts: readonly Attempt[],
): Attempt[] {
  const earlier = [3, 2, 1].flatMap(
    (format) => unseal(gradeKey, userId, "attempts", sealed, format) ?? [],
  );
  const shares = new Map(earlier.map(({ id, referenceShare }) => [id, referenceShare]));
  return attempts.map((each) => ({ referenceShare: shares.get(each.id), ...each }));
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
