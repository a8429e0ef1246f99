/** Applies one plan to several sections, each with its own due dates. */
import { sectionKey } from "@/lib/classes/basics/sections";
import type { Locale } from "@/lib/i18n/locales";
import type { PlanPeriod } from "./draft";
import type { PlanItem } from "./plan-items";
import { leaveOutAssigned } from "./unassigned";

/** When a section's work is due. An empty section is the whole class. */
export interface Schedule {
  readonly section: string;
  readonly weekday: string;
  readonly time: string;
  /** The instructor's own dates, by the date that they replace. */
  readonly dueDates: Readonly<Record<string, string>>;
}

/** The plan's table with one section's dates. */
export interface SectionPlan {
  readonly schedule: Schedule;
  readonly periods: readonly PlanPeriod[];
}

export interface AssignedItem {
  readonly item: string;
  readonly section: string;
}

/** The items that a section already has. For the whole class, those that any section has. */
export function listAssignedItems(assigned: readonly AssignedItem[], section: string): string[] {
  return assigned
    .filter((each) => !section || !each.section || sectionKey(each.section) === sectionKey(section))
    .map(({ item }) => item);
}

/** Removes from the table the work that a section already has, and keeps the rest in its week. */
export function leaveOutAssignedRows(
  periods: readonly PlanPeriod[],
  assignedItems: readonly string[],
  assignable: readonly PlanItem[],
  locale: Locale,
): PlanPeriod[] {
  const rows = periods.flatMap((period) => period.rows).filter(({ skipped }) => !skipped);
  const planned = rows.map((row) => [{ ...row, points: Number(row.points ?? 0) }]);
  const rests = leaveOutAssigned(planned, assignedItems, assignable, locale);
  const remaining = rows.flatMap((row, index) =>
    rests[index]!.map((rest) => {
      const isWhole = rest.item === row.item;
      return isWhole ? row : { ...row, item: rest.item, points: String(rest.points) };
    }),
  );
  return periods.map((period, index) => ({
    ...period,
    rows: remaining.filter((row) => row.period === index),
  }));
}
