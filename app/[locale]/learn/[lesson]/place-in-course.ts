import {
  lessonsById,
  readyLessons,
  type Course,
  type CourseLab,
  type CourseLesson,
  type CourseMission,
} from "@/lib/content";

/** Where a lesson stands in the course. */
export interface Place {
  readonly module: { readonly id: string; readonly number: number; readonly title: string } | null;
  readonly labs: readonly CourseLab[];
  readonly missions: readonly CourseMission[];
  readonly assumes: readonly CourseLesson[];
  readonly isSkippable: boolean;
}

export function placeInCourse(course: Course, lesson: string): Place {
  const inModule = course.modules.find((candidate) =>
    candidate.lessons.some(({ id }) => id === lesson),
  );
  const ready = readyLessons(course).find(({ id }) => id === lesson);

  return {
    module: inModule ? { id: inModule.id, number: inModule.number, title: inModule.title } : null,
    labs: inModule?.lessons.find(({ id }) => id === lesson)?.labs ?? [],
    missions: ready?.missions ?? [],
    assumes: lessonsById(course, ready?.assumes ?? []),
    isSkippable: ready?.skippable ?? false,
  };
}
