/** Tells the conversion of a note which lessons the other notes become, and what headings they have. */
import { realpathSync } from "node:fs";
import path from "node:path";
import { decodeText } from "@/lib/content/files/decode";
import { parseLessonText } from "@/lib/content/document/lesson-document";
import type { Locale } from "@/lib/i18n/locales";
import type { Course } from "../course/course";
import type { PlacedLesson } from "../course/placement";
import { foldersUpTo } from "../source/paths";
import { FileNames } from "./attachments";
import { convertNote, type LinkContext, type LinkedLesson } from "./convert";

/** Returns, for the readers of one language, the lesson that a file or folder has become. */
export function indexLessons(
  lessons: readonly PlacedLesson[],
  course: Course,
  { repository, targets }: Pick<LinkContext, "repository" | "targets">,
): (language: Locale) => LinkContext["lessonOf"] {
  const ids = new Map<string, string>();
  for (const { id, versions } of lessons) {
    for (const { note } of versions) {
      for (const file of [
        realpathSync(note.file),
        ...foldersUpTo(repository.root, path.dirname(note.file)),
      ])
        if (!ids.has(file)) ids.set(file, id);
    }
  }
  // Links also lead to the lessons that were imported from other folders.
  for (const { id, note } of course.record) {
    const file = path.resolve(course.folder, note);
    if (!ids.has(file) && course.listed.has(id)) ids.set(file, id);
  }

  const versionsOf = new Map(lessons.map(({ id, versions }) => [id, versions]));
  const texts = new Map<string, { file: string; text: string } | undefined>();

  function textOf(id: string, language: Locale) {
    const { file, text, isImported } = course.textOf({ id, language });
    const note = versionsOf.get(id)?.find((version) => version.language === language)?.note;
    if (!note || (file && !isImported)) return file ? { file, text } : undefined;
    // A heading's id depends on the text of the links in it, but not on their anchors.
    const lessonOf = (each: string) => (ids.has(each) ? { id: ids.get(each)! } : undefined);
    const context = {
      repository,
      targets,
      lessonOf,
      names: new FileNames([]),
      download: () => undefined,
    };
    return { file: `${id}/${language}.${note.format}`, text: convertNote(note, context).text };
  }

  function outlineOf(id: string, language: Locale) {
    const key = `${id}/${language}`;
    if (!texts.has(key)) texts.set(key, textOf(id, language));
    const found = texts.get(key);
    return (
      found &&
      parseLessonText(found.file, language, decodeText(Buffer.from(found.text))).text?.outline
    );
  }

  return (language) =>
    (file): LinkedLesson | undefined => {
      const id = ids.get(file);
      if (id === undefined) return undefined;
      const versions = versionsOf.get(id) ?? [];
      return {
        id,
        anchors: (versions.find((each) => each.language === language) ?? versions[0])?.note.anchors,
        outline: () => outlineOf(id, language) ?? outlineOf(id, language === "en" ? "zh" : "en"),
      };
    };
}
