import type { Viewer } from "@/lib/auth";
import { getLabAgenda } from "@/lib/classes/reports/agenda";
import { getCourse } from "@/lib/content";
import type { GoalSources } from "@/lib/contract/goal";
import type { LabManifest } from "@/lib/contract/lab";
import type { Locale } from "@/lib/i18n/locales";
import { classSite } from "@/lib/site/classes";
import { listAssignedGoals } from "@/lib/classes/reports/assigned-goals";
import { listGoalSources } from "./lab-goals";
import { studyPlan } from "./study-plan";

/**
 * Loads the sources of the viewer's goals in a lab: assignments, tracks and the default path. Only
 * their browser knows which track they follow.
 */
export async function loadGoalSources(
  viewer: Viewer,
  lab: Pick<LabManifest, "id" | "groups">,
  locale: Locale,
): Promise<GoalSources> {
  const [site, course] = await Promise.all([classSite(), getCourse(locale)]);
  const { work } = await getLabAgenda(site, viewer, lab.id);
  return listGoalSources(studyPlan(course, locale), lab, listAssignedGoals(site.catalog, work));
}
