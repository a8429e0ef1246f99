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
  readonly isDraft: boolean;
  /** The id of the next lesson in the contents that is not optional. */
  readonly follower: string | undefined;
}

export function placeInCourse(course: Course, lesson: string): Place {
  const inModule = course.modules.find((candidate) =>
    candidate.lessons.some(({ id }) => id === lesson),
  );
  const lessons = readyLessons(course);
  const at = lessons.findIndex(({ id }) => id === lesson);
  const ready = lessons[at];
  const listed = inModule?.lessons.find(({ id }) => id === lesson);

  return {
    module: inModule ? { id: inModule.id, number: inModule.number, title: inModule.title } : null,
    labs: listed?.labs ?? [],
    missions: ready?.missions ?? [],
    assumes: lessonsById(course, ready?.assumes ?? []),
    isSkippable: ready?.skippable ?? false,
    isDraft: listed?.isDraft ?? false,
    follower: ready && lessons.slice(at + 1).find(({ optional }) => !optional)?.id,
  };
}
