/** Compares the lessons of two releases. */
import path from "node:path";
import { builtFile } from "@/lib/content/files/built-files";
import type { Course } from "@/lib/content/model/types";
import { readText } from "@/lib/files";
import type { Locale } from "@/lib/i18n/locales";

/** Each lesson is described by its title and id. */
export interface LessonChanges {
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

/** @param old undefined if nothing has been published */
export function compareLessons(old: string | undefined, release: string): LessonChanges {
  const before = old ? readTitles(old) : new Map<string, string>();
  const after = readTitles(release);
  const listOnlyIn = (titles: Map<string, string>, others: Map<string, string>) =>
    [...titles].filter(([id]) => !others.has(id)).map(([id, title]) => `${title} (${id})`);

  return { added: listOnlyIn(after, before), removed: listOnlyIn(before, after) };
}

export function printLessonChanges({ added, removed }: LessonChanges): void {
  const lists = { "These lessons become public": added, "These lessons go away": removed };

  for (const [heading, lessons] of Object.entries(lists))
    if (lessons.length > 0) console.log(`\n  ${[`${heading}:`, ...lessons].join("\n    - ")}\n`);
}

/** The titles of the lessons that students can open, by id, in the course's first language. */
function readTitles(release: string): Map<string, string> {
  const read = (file: string): unknown => JSON.parse(readText(path.join(release, file)) ?? "null");
  const [locale = "en"] = (read(builtFile.languages) as Locale[] | null) ?? [];
  const modules = (read(builtFile.course(locale)) as Course | null)?.modules ?? [];
  const ready = modules
    .flatMap(({ lessons }) => lessons)
    .filter(({ status }) => status === "ready");

  return new Map(ready.map(({ id, title }) => [id, title]));
}
