import type { Course } from "@/lib/content";
import type { LabManifest } from "@/lib/contract/lab";

export interface ModuleOfLabs {
  readonly id: string;
  readonly title: string;
  /** Each with the lessons that name it. */
  readonly labs: readonly { readonly lab: LabManifest; readonly lessons: readonly string[] }[];
}

/** Ids of the lessons that a lab belongs to, in the order of study: content/course.yaml says so. */
export function lessonsOf(course: Pick<Course, "modules">, lab: string): string[] {
  return course.modules
    .flatMap(({ lessons }) => lessons)
    .filter(({ labs }) => labs.some(({ id }) => id === lab))
    .map(({ id }) => id);
}

/** The labs in the order of study, each under its first lesson. Modules without labs are left out. */
export function labsByModule(
  course: Pick<Course, "modules">,
  labs: readonly LabManifest[],
): ModuleOfLabs[] {
  const labsWithLessons = labs.map((lab) => ({ lab, lessons: lessonsOf(course, lab.id) }));
  return course.modules
    .map(({ id, title, lessons }) => ({
      id,
      title,
      labs: lessons.flatMap((lesson) =>
        lesson.labs.flatMap(({ id: lab }) =>
          labsWithLessons.filter((one) => one.lab.id === lab && one.lessons[0] === lesson.id),
        ),
      ),
    }))
    .filter((module) => module.labs.length > 0);
}
