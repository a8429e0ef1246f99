import { listSections } from "@/lib/classes/actions/members";
import { addToDate, nextWeekday } from "@/lib/classes/basics/schedule";
import { toLocalTime } from "@/lib/classes/basics/time";
import { requireEditable } from "@/lib/classes/model/access";
import { listAssignments } from "@/lib/classes/model/assignments";
import { getCourse } from "@/lib/content";
import * as plan from "@/lib/i18n/messages/class-plan";
import * as syllabus from "@/lib/i18n/messages/class-syllabus";
import { ClassFrame } from "../../_parts/frame";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { examModules } from "../exams/_setup/modules";
import { assignableItems, listLessonQuestions, planModules, planTrack } from "./choices";
import { Planner } from "./planner.client";
import { sampleSyllabus } from "./sample-syllabus";
import { planSyllabus } from "./syllabus";

export const generateMetadata = createTitleMetadata((_t, locale) => plan[locale].title);

export default async function PlanPage(props: PageProps<"id">) {
  const page = await openClass(props, "/plan");
  const { t, locale, scope } = page;
  const { timeZone } = await hideIfForbidden(requireEditable(scope));
  const course = await getCourse(locale);
  const today = toLocalTime(Date.now(), timeZone).slice(0, 10);
  const { credit, credits, penalty, penaltyHint } = t.assignments;
  const assignable = assignableItems(course, scope.catalog, locale);
  const name = { id: "syllabus:sample", title: syllabus[locale].sample };
  const sample = planSyllabus(name, sampleSyllabus(locale), assignable, locale);
  return (
    <ClassFrame page={page} tab="assignments">
      <h2>{plan[locale].title}</h2>
      <Planner
        {...page.action("assign-many")}
        next={`${page.base}/assignments`}
        has={page.has}
        modules={planModules(course, scope.catalog)}
        tracks={course.tracks.map((track) => planTrack(track, scope.catalog, locale))}
        // A course on another subject has nothing of the sample.
        syllabuses={sample.lessons.length > 0 ? [sample] : []}
        assignable={assignable}
        questions={listLessonQuestions(course, await examModules(page, { kind: "problem-set" }))}
        assigned={(await listAssignments(scope)).map(({ item, section }) => ({ item, section }))}
        sections={await listSections(scope)}
        start={nextWeekday(addToDate(today, 1), 1)}
        words={{
          credit,
          credits,
          penalty,
          penaltyHint,
          section: t.person.section,
          allSections: t.table.allSections,
          zone: t.zone(timeZone),
        }}
      />
    </ClassFrame>
  );
}
