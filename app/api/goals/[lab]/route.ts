import { loadGoalSources } from "@/app/[locale]/_progress/goal-sources.server";
import { courseLocale } from "@/lib/content";
import { listGoals } from "@/lib/contract/goal";
import { query } from "@/lib/site/json-route";
import { requireLab } from "@/lib/site/require-lab";

/** The viewer's goals in a lab, for the terminal's commands. A terminal has no chosen track. */
export const GET = query(async ({ viewer, param }) => {
  const lab = await requireLab(param("lab"));
  const sources = await loadGoalSources(viewer, lab, await courseLocale(null));
  return { goals: listGoals(sources, "") };
});
