import { courseLocale, getCourse } from "@/lib/content";
import { finaleLabs } from "@/lib/contract/finale";
import type { Goal } from "@/lib/contract/goal";
import { guarded } from "@/lib/site/json-route";
import { readPublicKit } from "@/lib/site/lab-kit";
import { findOfferedLab } from "@/lib/site/labs";
import { writeProjectLab } from "@/lib/student-folder/project-lab";

/** By lab, the folder that `reconcile get` would write, for the finale's download. It is public, like the labs' pages. */
export const GET = guarded(async (_request, param) => {
  const locale = await courseLocale(param("locale"));
  const labs = await Promise.all(finaleLabs.map((id) => findOfferedLab(id, locale)));
  const steps = (await getCourse(locale)).tracks.find(({ finale }) => finale)?.steps ?? [];
  const listGoals = (lab: string): Goal[] =>
    steps.flatMap(({ kind, id, stages }) =>
      kind === "lab" && id === lab && stages
        ? { kind: "track", stages: stages.map((stage) => stage.id) }
        : [],
    );
  const folders = labs
    .filter((lab) => lab !== null)
    .map(async (lab) => {
      const kit = await readPublicKit(lab, locale);
      return [lab.id, writeProjectLab(kit, listGoals(lab.id), locale)];
    });
  return Object.fromEntries(await Promise.all(folders));
});
