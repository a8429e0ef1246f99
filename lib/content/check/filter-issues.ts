import { glossaryFile } from "../schema/glossary";
import { manifestFile } from "../course/manifest";
import type { ManifestLesson } from "../model/types";

/** Whether a file, by its path from the project's root, belongs to the part of the course that is being checked. */
export type Part = (file: string) => boolean;

/**
 * The lessons, labs and missions that are named, each lesson with its labs and each lab with its lesson, and the two files that all of them
 * depend on. Without ids, the whole course.
 */
export function partOf(entries: readonly ManifestLesson[], ids: readonly string[]): Part {
  if (ids.length === 0) return () => true;
  const lessons = entries.filter(({ id, labs }) => [id, ...labs].some((one) => ids.includes(one)));
  const folders = [
    ...lessons.map(({ path }) => `content/${path}/`),
    ...[...ids, ...lessons.flatMap(({ labs }) => labs)].map((lab) => `labs/${lab}/`),
  ];
  return (file) =>
    file === manifestFile ||
    file === glossaryFile ||
    ids.some((id) => file.includes(`/missions/${id}/`)) ||
    folders.some((folder) => file.startsWith(folder));
}
