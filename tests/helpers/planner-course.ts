/** The built-in course, for the planner's slow tests. */
import { type Catalog, createCatalog } from "@/lib/classes/model/catalog";
import { type Course, readyLessons } from "@/lib/content";
import { diskFiles } from "@/lib/content/files/files";
import { projectRoot } from "@/lib/content/files/root";
import { buildCourse, readProject } from "@/lib/content/read/project";
import { labsWithBreakIt } from "@/lib/site/break-it";
import { withoutAdditions } from "@/tests/helpers/built-in-course";
import { assignableItems } from "@/app/[locale]/classes/[id]/plan/choices";
import type { PlanItem } from "@/app/[locale]/classes/[id]/plan/plan-items";

const files = diskFiles(projectRoot());
export const project = await readProject(files);
export const course: Course = withoutAdditions(await buildCourse(files, project, "en"));
const manifests = await labsWithBreakIt();
const text = (en: string) => ({ en, zh: en });
export const catalog: Catalog = createCatalog(
  readyLessons(course).map(({ id, title, labs, missions }) => ({
    id,
    title: text(title),
    labs: labs.flatMap((lab) => manifests.find((each) => each.id === lab.id) ?? []),
    missions: missions.map((mission) => ({ ...mission, title: text(mission.title) })),
  })),
);
export const assignable: PlanItem[] = assignableItems(course, catalog, "en");
