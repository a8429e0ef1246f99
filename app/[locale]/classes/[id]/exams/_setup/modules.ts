import { listTaskSources } from "@/lib/classes/actions/exams";
import { toLocalTime } from "@/lib/classes/basics/time";
import { type Assignment, listAssignments } from "@/lib/classes/model/assignments";
import { missionItem } from "@/lib/classes/model/item";
import { isLabWork, isMission, labIdOf } from "@/lib/classes/model/kinds";
import {
  findQuestionsSharedWithSets,
  findReleasedQuestions,
} from "@/lib/classes/secrecy/secret-questions";
import { getCourse, getAllMissions, readyLessons } from "@/lib/content";
import { missionLab } from "@/lib/contract/mission";
import type { ExamKind } from "@/lib/db/exam-kinds";
import { locales } from "@/lib/i18n/locales";
import { missionOf } from "@/lib/site/missions";
import type { ClassPage } from "../../../_parts/open-page";
import type { ExamModule, PoolEntry } from "./draft";
import type { AssignedWork } from "./proposal";

const minutesPerQuestion = { fixed: 1, generated: 3 };

/** The course's modules that have something to put into a pool, in course order. */
export async function examModules(
  { scope, locale }: ClassPage,
  exam: { readonly id?: string | undefined; readonly kind: ExamKind },
): Promise<ExamModule[]> {
  const isProblemSet = exam.kind === "problem-set";
  const [course, listings, sources, released, shared] = await Promise.all([
    getCourse(locale),
    isProblemSet ? [] : getAllMissions(),
    listTaskSources(scope),
    findReleasedQuestions(scope),
    findQuestionsSharedWithSets(scope, exam),
  ]);
  const offered = new Set(sources.missions.map(({ id }) => id));
  const missions = listings.filter(({ id }) => offered.has(missionItem(id)));
  const playable = await Promise.all(missions.map(({ id }) => missionOf(missionLab(id))));
  const causesOf = (id: string): number =>
    playable.find((mission) => mission?.id === id)?.causes.length || 1;
  const translations = await Promise.all(locales.map((each) => getCourse(each)));
  const translatedLessons = translations.flatMap(readyLessons);

  return course.modules.flatMap(({ id, title, lessons }) => {
    const entries = lessons.flatMap(({ id: lesson, ...names }): PoolEntry[] => {
      const lessonTitle = names.short ?? names.title;
      const lessonNames = translatedLessons
        .filter((each) => each.id === lesson)
        .flatMap((each) => [each.title, each.short ?? ""]);
      const ownMissions = missions.filter((each) => each.lesson === lesson);

      return [
        ...ownMissions.map((mission): PoolEntry => ({
          kind: "mission",
          id: mission.id,
          title: mission.title[locale],
          lesson,
          lessonTitle,
          lessonNames,
          minutes: mission.minutes,
          hasDiagnosis: mission.hasDiagnosis,
          causes: causesOf(mission.id),
          examOnly: mission.examOnly,
          fixesSource: Boolean(mission.sourceLabs?.length),
        })),
        ...sources.generators
          .filter((each) => each.lesson === lesson)
          .map((generator): PoolEntry => ({
            kind: "question",
            id: generator.id,
            title: generator.title[locale],
            lesson,
            lessonTitle,
            lessonNames,
            minutes: minutesPerQuestion[generator.prompt ? "fixed" : "generated"],
            isReleased: released.has(generator.id) || shared.has(generator.id),
            isShared: shared.has(generator.id),
            examOnly: generator.examOnly,
            proposed: generator.proposed,
            isInLesson: generator.prompt && !generator.examOnly,
          })),
      ];
    });
    return entries.length > 0 ? [{ id, title, entries }] : [];
  });
}

/** The class's assignments of lessons, labs and missions. */
export async function listAssignedWork({ scope, locale, me }: ClassPage): Promise<AssignedWork[]> {
  const [course, missions, assignments] = await Promise.all([
    getCourse(locale),
    getAllMissions(),
    listAssignments(scope),
  ]);
  const lessons = readyLessons(course);

  function findLesson(work: Assignment): string | undefined {
    if (work.kind === "lesson") return work.lesson;
    if (isMission(work)) return missions.find(({ id }) => id === work.mission)?.lesson;
    return lessons.find(({ labs }) => labs.some(({ id }) => id === labIdOf(work)))?.id;
  }

  return assignments
    .filter((work) => work.kind === "lesson" || isLabWork(work) || isMission(work))
    .map((work) => ({
      lesson: findLesson(work),
      isMission: isMission(work),
      section: work.section,
      // Work without a due date counts as soon as it is open.
      doneAt: toLocalTime(work.dueAt ?? work.opensAt ?? 0, me.class.timeZone),
    }));
}
