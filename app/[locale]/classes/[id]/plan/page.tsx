import { requireEditable } from "@/lib/classes/access";
import { listAssignments } from "@/lib/classes/assignments/assignments";
import { addToDate, nextWeekday } from "@/lib/classes/assignments/schedule";
import { toLocalTime } from "@/lib/classes/assignments/time";
import { sectionsOf } from "@/lib/classes/gradebook/filter";
import { listMembers } from "@/lib/classes/members/members";
import { getCourse } from "@/lib/content";
import * as plan from "@/lib/i18n/messages/class-plan";
import { ClassFrame } from "../../_parts/frame";
import { allowed, openClass, type PageProps, titled } from "../../_parts/open-page";
import type { PlanModule } from "./draft";
import { Planner } from "./planner.client";

export const generateMetadata = titled((_t, locale) => plan[locale].title);

export default async function PlanPage(props: PageProps<"id">) {
  const page = await openClass(props, "/plan");
  const { t, locale, scope } = page;
  const { timeZone } = await allowed(requireEditable(scope));
  const modules = (await getCourse(locale)).modules.map(({ id, title, lessons }): PlanModule => ({
    id,
    title,
    lessons: lessons
      .filter(({ status }) => status === "ready")
      .map((lesson) => [
        { item: `lesson:${lesson.id}`, title: lesson.title, minutes: lesson.minutes },
        ...lesson.labs.map(({ id, title, minutes, points }) => ({
          item: `lab:${id}`,
          title,
          minutes,
          points,
        })),
      ]),
  }));
  const today = toLocalTime(Date.now(), timeZone).slice(0, 10);
  const { credit, credits, penalty } = t.assignments;
  return (
    <ClassFrame page={page} tab="assignments">
      <h2>{plan[locale].title}</h2>
      <Planner
        {...page.action("assign-many")}
        next={`${page.base}/assignments`}
        modules={modules.filter(({ lessons }) => lessons.length > 0)}
        assigned={(await listAssignments(scope)).map(({ item, section }) => ({ item, section }))}
        sections={sectionsOf(await listMembers(scope))}
        start={nextWeekday(addToDate(today, 1), 1)}
        words={{
          credit,
          credits,
          penalty,
          section: t.person.section,
          allSections: t.table.allSections,
          zone: t.zone(timeZone),
        }}
      />
    </ClassFrame>
  );
}
