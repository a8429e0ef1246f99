/** Decides which assignments share a column: in the gradebook, in an LMS and in its export. */
import { groups } from "d3-array";
import type { Assignment } from "./assignments";

/**
 * Each section can have its own assignment of an item, such as a lab. Those assignments share a
 * column if they have the same points, because a column has one maximum. A student has at most one
 * assignment in a column. The columns keep the order of their first assignments.
 */
export function groupIntoColumns<T extends Pick<Assignment, "item" | "points">>(
  assignments: readonly T[],
): T[][] {
  const columns = groups(assignments, ({ item, points }) => `${item} ${points}`);
  return columns.map(([, sharing]) => sharing);
}
