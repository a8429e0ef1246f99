/** Gives each lesson its id, and each of its texts a language. */
import { existsSync } from "node:fs";
import path from "node:path";
import { builtInLabs, builtInLessons } from "@/lib/content/schema/built-in";
import { importedFolder } from "@/lib/content/read/imported";
import { locales, type Locale } from "@/lib/i18n/locales";
import type { Skipped } from "../findings";
import { originalAmong, withoutMark } from "../source/language-marks";
import { claimId, idFrom, isIndexName, stemOf } from "../source/names";
import { foldersUpTo } from "../source/paths";
import type { Repository } from "../source/repository";
import type { Note } from "../text/note";
import type { Course } from "./course";
import type { Lessons, NoteModule, Version } from "./lessons";
import { matchEntries } from "./match";
import type { RecordEntry } from "./record";

export interface PlacedLesson {
  readonly id: string;
  readonly versions: readonly Version[];
}

export interface PlacedModule extends Omit<NoteModule, "lessons"> {
  readonly lessons: readonly PlacedLesson[];
}

export interface Placement {
  readonly modules: readonly PlacedModule[];
  /** The course's languages after the import. */
  readonly languages: readonly Locale[];
  readonly skipped: readonly Skipped[];
}

export function placeLessons(
  { modules, language }: Lessons,
  repository: Repository,
  course: Course,
): Placement {
  const all = modules.flatMap(({ lessons }) => lessons);
  const recordEntries = matchEntries(
    all.flat().map(({ note }) => note),
    repository,
    course,
  );

  const originalOf = originalsIn(course, repository);
  const knownIds = new Map(
    all.map((versions) => {
      // 1.0 made a lesson of each translation, and gave them all one language.
      const fitting = versions.filter(
        (each) => recordEntries.get(each.note)?.language === each.language,
      );
      const entry = [...fitting, ...versions]
        .map(({ note }) => recordEntries.get(note))
        .find(Boolean);
      const original = entry ? undefined : versions.map(originalOf).find(Boolean);
      return [
        versions,
        {
          id: (entry ?? original)?.id,
          isTranslated: versions.length > 1 || original !== undefined,
        },
      ];
    }),
  );

  const marks = new Set(all.flat().map(({ note }) => note.mark));
  const isBilingual =
    [...knownIds.values()].some(({ isTranslated }) => isTranslated) ||
    locales.every((each) => marks.has(each));
  const previousLanguages = course.list === undefined ? [language] : course.languages;
  // A language that was imported before, and that the course lacks, has been taken out on purpose.
  const isDropped = (each: Locale) =>
    !previousLanguages.includes(each) &&
    course.record.some(
      (entry) => entry.language === each && !entry.pending && course.list !== undefined,
    );
  const languages = [...new Set([...previousLanguages, ...(isBilingual ? locales : [])])].filter(
    (each) => !isDropped(each),
  );

  const taken = new Set([
    ...[...builtInLessons.keys(), ...builtInLabs, ...course.listed.keys()],
    ...course.record.map(({ id }) => id),
    ...course
      .namesIn(".", "folder")
      .filter((name) => name !== path.basename(importedFolder))
      .flatMap((name) => course.namesIn(name, "folder")),
  ]);
  const lessonsByDefaultId = Map.groupBy(all, ([first]) => defaultIdOf(first!.note));
  const skipped: Skipped[] = [];
  const placed = new Map<string, Version[]>();

  function place(found: readonly Version[], module: string): PlacedLesson[] {
    const known = knownIds.get(found)!;
    const versions = found.flatMap(({ note, language: noteLanguage }): Version[] => {
      const lessonLanguage = known.isTranslated
        ? noteLanguage
        : (recordEntries.get(note)?.language ??
          (languages.includes(noteLanguage) ? noteLanguage : languages[0]!));
      const reason =
        known.id && course.isRemoved(known.id)
          ? "removed"
          : languages.includes(lessonLanguage)
            ? undefined
            : "language";
      if (reason) skipped.push({ file: note.file, reason });
      return reason ? [] : [{ note, language: lessonLanguage }];
    });
    if (versions.length === 0) return [];

    // A translation stays with its lesson, even if only one of the two notes has been renamed.
    const placedVersions = known.id ? placed.get(known.id) : undefined;
    if (
      placedVersions &&
      versions.every((each) => placedVersions.every((other) => other.language !== each.language))
    ) {
      placedVersions.push(...versions);
      return [];
    }

    const defaultId = defaultIdOf(found[0]!.note);
    const qualified = idFrom(`${module} ${defaultId === module ? "intro" : defaultId}`, "lesson");
    const id =
      (placedVersions ? undefined : known.id) ??
      claimId(
        taken,
        ...(lessonsByDefaultId.get(defaultId)!.length > 1 ? [] : [defaultId]),
        qualified,
      );
    placed.set(id, versions);
    return [{ id, versions }];
  }

  const withIds = modules.map((module) => ({
    ...module,
    lessons: module.lessons.flatMap((versions) => place(versions, idFrom(module.name, "module"))),
  }));
  return { modules: withIds.filter(({ lessons }) => lessons.length > 0), languages, skipped };
}

/** Finds the lesson that a note translates, if its original was imported from another folder, as `en/` before `zh/`. */
function originalsIn(
  course: Course,
  { root }: Repository,
): (version: Version) => RecordEntry | undefined {
  const top = foldersUpTo("", root).slice(0, 4).at(-1)!;
  const untranslated = course.record
    .map((entry) => ({ entry, file: path.resolve(course.folder, entry.note) }))
    .filter(({ entry, file }) => course.entriesOf(entry.id).length === 1 && existsSync(file))
    .map(({ entry, file }) => ({ entry, ...withoutMark(top, file) }));
  const byPath = Map.groupBy(untranslated, (each) => each.path);
  const originalOf = originalAmong([...byPath.keys()]);
  return ({ note, language }) => {
    const unmarked = withoutMark(top, note.file);
    const found = byPath.get(originalOf(unmarked.path) ?? "");
    return found?.find(({ entry, mark }) => entry.language !== language && mark !== unmarked.mark)
      ?.entry;
  };
}

/**
 * The id from the file's name, or from its folder's for an index. If that name says nothing, the
 * title is used.
 */
function defaultIdOf({ path: file, title }: Note): string {
  const isIndex = isIndexName(stemOf(file));
  const id = idFrom(isIndex ? path.basename(path.dirname(file)) : stemOf(file), "lesson");
  const isGeneric =
    /^lesson\b[\d-]*$/.test(id) ||
    (isIndex && /^(?:(?:docs|src|content)(?:-\w\w)?|en|zh)$/.test(id));
  return isGeneric ? idFrom(title, "lesson") : id;
}
