import type { Viewer } from "@/lib/auth";
import { labIdOf } from "@/lib/classes/model/kinds";
import { loadOpenLabWork } from "@/lib/classes/reports/agenda";
import { getCourse } from "@/lib/content";
import type { GoalSources } from "@/lib/contract/goal";
import type { Locale } from "@/lib/i18n/locales";
import { classSite } from "@/lib/site/classes";
import { listAssignedGoals } from "@/lib/classes/reports/assigned-goals";
import { type GoalLab, listGoalSources } from "./lab-goals";
import { studyPlan } from "./study-plan";

/**
 * Loads the sources of the viewer's goals in each of these labs, by its id: assignments, tracks and
 * the default path. Only their browser knows which track they follow.
 */
export async function loadGoalSourcesByLab(
  viewer: Viewer,
  labs: readonly GoalLab[],
  locale: Locale,
): Promise<Map<string, GoalSources>> {
  const [site, course] = await Promise.all([classSite(), getCourse(locale)]);
  const ids = labs.map(({ id }) => id);
  const work = await loadOpenLabWork(site, viewer, ids);

  const plan = studyPlan(course, locale);
  return new Map(
    labs.map((lab) => {
      const inLab = work.filter(({ assignment }) => labIdOf(assignment) === lab.id);
      return [lab.id, listGoalSources(plan, lab, listAssignedGoals(site.catalog, inLab))];
    }),
  );
}

/** Like {@link loadGoalSourcesByLab}, for a request about one lab. */
export async function loadGoalSources(
  viewer: Viewer,
  lab: GoalLab,
  locale: Locale,
): Promise<GoalSources> {
  const byLab = await loadGoalSourcesByLab(viewer, [lab], locale);
  return byLab.get(lab.id)!;
}
