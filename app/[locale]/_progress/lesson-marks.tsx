import type { ReactNode } from "react";
import type { Course, CourseLab } from "@/lib/content";
import { toStageReference } from "@/lib/contract/split-stages";
import type { Locale } from "@/lib/i18n/locales";
import { LiveLessonMark, type MarkedLab } from "./lesson-mark.client";

/** The marks of the course's open lessons, for whoever is reading. */
export function lessonMarks(
  course: Course,
  locale: Locale,
  compact: boolean,
): (lesson: string) => ReactNode {
  const labs = new Map(
    course.modules
      .flatMap((module) => module.lessons)
      .map((lesson) => [lesson.id, lesson.labs.map(markedLab)]),
  );
  return (lesson) => (
    <LiveLessonMark
      locale={locale}
      lesson={lesson}
      labs={labs.get(lesson) ?? []}
      compact={compact}
    />
  );
}

function markedLab({ id, stages }: CourseLab): MarkedLab {
  return { id, stages: stages.map(toStageReference) };
}
