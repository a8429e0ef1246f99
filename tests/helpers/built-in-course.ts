/**
 * The course as we ship it. Tests take their lessons and labs from here, so that none fails because
 * of what an instructor has added to a checkout.
 */
import type { Course } from "@/lib/content/model/types";
import {
  builtInLabs,
  builtInLessons,
  builtInModules,
  builtInTracks,
} from "@/lib/content/schema/built-in";
import { openBuilt } from "@/lib/content/store/built";
import type { StepReference } from "@/lib/contract/track";
import { isBuiltInLab } from "@/scripts/shared/checks/recorded-cost";

/** The built-in labs that have a tests.ts. */
export const builtInLabIds: string[] = [...builtInLabs].filter(isBuiltInLab).sort();

export async function readBuiltInCourse(): Promise<Course> {
  return withoutAdditions(await openBuilt().course("en"));
}

export function withoutAdditions(course: Course): Course {
  const modules = course.modules
    .filter(({ id }) => Object.hasOwn(builtInModules, id))
    .map((module) => ({
      ...module,
      lessons: module.lessons
        .filter(({ id }) => builtInLessons.has(id))
        .map((lesson) => ({
          ...lesson,
          labs: lesson.labs.filter(({ id }) => builtInLabs.has(id)),
        })),
    }));
  const missions = modules.flatMap(({ lessons }) => lessons).flatMap((lesson) => lesson.missions);

  function isBuiltIn({ kind, id }: StepReference): boolean {
    if (kind === "mission") return missions.some((mission) => mission.id === id);
    return kind === "lesson" ? builtInLessons.has(id) : builtInLabs.has(id);
  }

  const tracks = course.tracks
    .filter(({ id }) => builtInTracks.includes(id))
    .map((track) => ({ ...track, steps: track.steps.filter(isBuiltIn) }));
  const path = course.path && {
    start: course.path.start.filter(isBuiltIn),
    order: course.path.order.filter(isBuiltIn),
  };

  return { ...course, modules, tracks, path };
}
