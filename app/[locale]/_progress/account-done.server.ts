import { getCourse, lessonOfMission, type CourseLesson } from "@/lib/content";
import type { Viewer } from "@/lib/auth";
import { missionPath } from "@/lib/contract/mission";
import { toStageReference } from "@/lib/contract/split-stages";
import { database } from "@/lib/db";
import type { Locale } from "@/lib/i18n/locales";
import { getProgress } from "@/lib/progress";
import {
  countAnswers,
  type LearnerProgress,
  type ProgressLesson,
  type ProgressModule,
} from "@/lib/ui/progress/done";

/** The modules that have written lessons, as the progress page lists them. */
export async function progressModules(locale: Locale): Promise<ProgressModule[]> {
  const course = await getCourse(locale);
  const listed = course.modules.map(({ id, number, title, lessons }) => {
    const ready = lessons.filter(({ status }) => status === "ready");
    return {
      id,
      number,
      title,
      lessons: ready.map((lesson) => progressLesson(lesson, locale)),
      missions: ready.flatMap((lesson) =>
        lesson.missions.map((mission) => ({
          id: mission.id,
          title: mission.title,
          href: missionPath(locale, mission.id),
          lesson: lessonOfMission(course, mission.id) ?? lesson.id,
        })),
      ),
    };
  });
  return listed.filter(({ lessons }) => lessons.length > 0);
}

function progressLesson(
  { id, title, lang, short, optional, questions, labs }: CourseLesson,
  locale: Locale,
): ProgressLesson {
  return {
    id,
    title,
    lang,
    short,
    optional,
    href: `/${locale}/learn/${id}`,
    questions,
    labs: labs.map((lab) => ({
      id: lab.id,
      title: lab.title,
      href: `/${locale}/labs/${lab.id}`,
      stages: lab.stages.map(toStageReference),
      ...(lab.basics && { basics: lab.basics }),
      ...(lab.isPractice && { isPractice: true }),
    })),
  };
}

/** What the account knows of what has been done. */
export async function accountDone(viewer: Viewer): Promise<LearnerProgress> {
  const { lessons, quizAnswers, evidence } = await getProgress(database(), viewer);
  return {
    read: lessons.map((entry) => entry.lesson),
    quizzes: countAnswers(quizAnswers),
    evidence,
  };
}
