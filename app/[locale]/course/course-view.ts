import type { Course, CourseLesson } from "@/lib/content";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/course";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import type { CourseMapModule } from "@/lib/ui/course-map/region";
import type { ContentsModule } from "@/lib/ui/course/contents";

/** The course as the map shows it. A lesson that has no short name yet goes by its title. */
export function listMapModules(course: Course, locale: Locale): CourseMapModule[] {
  return course.modules.map(({ id, number, title, lessons }) => ({
    id,
    number,
    title,
    parts: lessons.map((lesson) => ({
      lesson: lesson.id,
      label: lesson.short ?? lesson.title,
      lang: lesson.short ? undefined : lesson.lang,
      href: lessonHref(lesson, locale),
    })),
  }));
}

/** The course as the table of contents lists it. */
export function contentsModules(course: Course, locale: Locale): ContentsModule[] {
  const text = messages[locale].contents;
  const minutes = (count: number) => (count > 0 ? fill(text.minutes, { minutes: count }) : "");
  return course.modules.map((module) => ({
    ...module,
    lessons: module.lessons.map((lesson) => ({
      id: lesson.id,
      title: lesson.title,
      lang: lesson.lang,
      href: lessonHref(lesson, locale),
      minutes: minutes(lesson.minutes),
      labs: lesson.labs.map((lab) => ({
        id: lab.id,
        name: fill(text.lab, { title: lab.title }),
        href: `/${locale}/labs/${lab.id}`,
        minutes: lab.split
          ? fill(text.split, { first: lab.split.first, rest: lab.split.rest })
          : minutes(lab.minutes),
        ...(lab.isPractice && { note: trackMessages[locale].practice }),
      })),
    })),
  }));
}

function lessonHref(lesson: CourseLesson, locale: Locale): string | null {
  return lesson.status === "ready" ? `/${locale}/learn/${lesson.id}` : null;
}
