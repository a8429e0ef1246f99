import { listTaskSources } from "@/lib/classes/actions/exams";
import { toLocalTime } from "@/lib/classes/basics/time";
import { listAssignments } from "@/lib/classes/model/assignments";
import { lessonItem, missionItem } from "@/lib/classes/model/item";
import { labIdOf, missionIdOf } from "@/lib/classes/model/kinds";
import { findReleasedQuestions } from "@/lib/classes/secrecy/secret-questions";
import { getCourse, getAllMissions } from "@/lib/content";
import { missionLab } from "@/lib/contract/mission";
import { missionOf } from "@/lib/site/missions";
import type { ClassPage } from "../../../_parts/open-page";
import type { ExamModule, PoolEntry } from "./draft";

const minutesPerQuestion = { fixed: 1, generated: 3 };

/** The course's modules that have something to put into a pool, in course order. */
export async function examModules({ scope, locale, me }: ClassPage): Promise<ExamModule[]> {
  const [course, listings, sources, assignments, released] = await Promise.all([
    getCourse(locale),
    getAllMissions(),
    listTaskSources(scope),
    listAssignments(scope),
    findReleasedQuestions(scope),
  ]);
  const offered = new Set(sources.missions.map(({ id }) => id));
  const missions = listings.filter(({ id }) => offered.has(missionItem(id)));
  const playable = await Promise.all(missions.map(({ id }) => missionOf(missionLab(id))));
  const causesOf = (id: string): number =>
    playable.find((mission) => mission?.id === id)?.causes.length || 1;
  return course.modules.flatMap(({ id, title, lessons }) => {
    const entries = lessons.flatMap(({ id: lesson, labs }): PoolEntry[] => {
      const ownMissions = missions.filter((each) => each.lesson === lesson);
      const dueDates = assignments
        .filter(
          (each) =>
            each.item === lessonItem(lesson) ||
            labs.some((lab) => lab.id === labIdOf(each)) ||
            ownMissions.some((mission) => mission.id === missionIdOf(each)),
        )
        .flatMap(({ dueAt }) => dueAt ?? []);
      const lastDue =
        dueDates.length > 0 ? toLocalTime(Math.max(...dueDates), me.class.timeZone) : undefined;
      return [
        ...ownMissions.map((mission): PoolEntry => ({
          kind: "mission",
          id: mission.id,
          title: mission.title[locale],
          lesson,
          lastDue,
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
            lastDue,
            minutes: minutesPerQuestion[generator.prompt ? "fixed" : "generated"],
            isReleased: released.has(generator.id),
            examOnly: generator.examOnly,
            isInLesson: generator.prompt && !generator.examOnly,
          })),
      ];
    });
    return entries.length > 0 ? [{ id, title, entries }] : [];
  });
}
