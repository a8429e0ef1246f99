/** Removes from a plan the work that the class already has, so that no stage earns points twice. */
import type { Locale } from "@/lib/i18n/locales";
import type { PlanModule } from "./draft";
import {
  createPlanCourse,
  listGradedStages,
  type PlanCourse,
  type PlanItem,
  type PlanStage,
  takeStages,
} from "./plan-items";

/** The part of a planned item that no assignment grades yet. Undefined if it needs no work. */
function findRest(
  course: PlanCourse,
  planned: PlanItem,
  taken: ReadonlySet<PlanStage>,
): PlanItem | undefined {
  const wanted = listGradedStages(course, planned.item);
  if (!wanted.some((stage) => taken.has(stage))) return planned;

  const free = wanted.filter((stage) => !taken.has(stage) && !stage.isGiven);
  return free.length > 0 ? takeStages(course, planned, free) : undefined;
}

/**
 * @param assigned the items that the plan's students already have
 * @param assignable every item of the course
 */
export function leaveOutAssigned(
  lessons: PlanModule["lessons"],
  assigned: readonly string[],
  assignable: readonly PlanItem[],
  locale: Locale,
): PlanItem[][] {
  const course = createPlanCourse(assignable, locale);
  const taken = new Set(assigned.flatMap((item) => listGradedStages(course, item)));
  const listed = new Set(assigned);

  return lessons.map((items) =>
    items.flatMap((planned) => {
      const rest = findRest(course, planned, taken);
      // Two items of a plan can have the same rest, which can be assigned only once.
      if (!rest || listed.has(rest.item)) return [];
      listed.add(rest.item);
      return rest;
    }),
  );
}
