import { groups } from "d3-array";
import { weekOf } from "../basics/time";
import type { Assignment } from "../model/assignments";

export interface Week {
  /** Its Monday, such as `2027-03-01`; null for assignments without a due date. */
  readonly monday: string | null;
  readonly assignments: readonly Assignment[];
}

/** @param assignments ordered by due date, an order that the weeks keep */
export function groupByWeek(assignments: readonly Assignment[], timeZone: string): Week[] {
  const mondayOf = ({ dueAt }: Assignment) => (dueAt === null ? null : weekOf(dueAt, timeZone));
  return groups(assignments, mondayOf).map(([monday, list]) => ({ monday, assignments: list }));
}
