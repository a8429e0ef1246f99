/** Plans and writes the lessons' files. An instructor's edits always stay. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { manifestFile } from "@/lib/content/course/manifest";
import { localeOfText } from "@/lib/content/files/text-file";
import { locales, type Locale } from "@/lib/i18n/locales";
import { findOwnCode } from "../mdx/own-code";
import type { SiteCode } from "../mdx/site-code";
import { pathFrom } from "../source/paths";
import { FileNames, lessonFile, type LessonFile } from "../text/attachments";
import { convertNote, type Converted, type LinkContext } from "../text/convert";
import { copyAmong } from "../text/remote-images";
import { digestOfCopy, type Course } from "./course";
import { withDraftLine } from "./draft-line";
import { describeDoubt, planDraft, writeDraftMark, type DraftState } from "./drafts";
import type { Version } from "./lessons";
import type { Merged } from "./merge";
import type { PlacedLesson } from "./placement";
import { writeInCourse, writeRecord, type RecordEntry } from "./record";

/** A lesson's text in one language, with its images and attachments. */
export interface Copy extends Version {
  readonly id: string;
  /** The lesson's folder, from the course's. */
  readonly folder: string;
  /** Is absent if the instructor has written or changed the text, which then stays. */
  readonly converted?: Converted;
  /** Is set if the text stays because it has code, which this import may not keep. */
  readonly awaitsConsent?: boolean;
  readonly draft: DraftState;
  /** All of the copy's files, by name. */
  readonly files: ReadonlyMap<string, LessonFile>;
  /** The names of the files that are new or have changed. */
  readonly writes: readonly string[];
  /** The names of the files that an earlier import wrote, and that no text uses any more. */
  readonly unused: readonly string[];
}

export function planCopies(
  { id, versions }: PlacedLesson,
  folder: string,
  course: Course,
  code: SiteCode,
  contextFor: (language: Locale) => Omit<LinkContext, "names" | "code">,
  publishesUnsure: boolean,
): Copy[] {
  const inFolder = (name: string) => path.join(course.folder, folder, name);
  const texts = new Map(locales.map((language) => [language, course.textOf({ id, language })]));
  const isEdited = (language: Locale) =>
    texts.get(language)!.file !== undefined && !texts.get(language)!.isImported;

  const awaitsConsent = (language: Locale) => {
    const { file, text, isImported } = texts.get(language)!;
    return !code.keepsCode && isImported && file!.endsWith(".mdx") && findOwnCode(text).length > 0;
  };

  const replacedLanguages = versions
    .map(({ language }) => language)
    .filter((language) => !isEdited(language) && !awaitsConsent(language));
  const recordedIn = (languages: readonly Locale[]) =>
    course
      .entriesOf(id)
      .filter(({ language }) => languages.includes(language))
      .flatMap(({ files }) => Object.keys(files));
  const existingNames = course.namesIn(path.relative("content", folder), "file");
  const names = new FileNames(
    existingNames.filter((name) => !recordedIn(replacedLanguages).includes(name)).map(inFolder),
  );

  const copies = versions.map(({ note, language }): Copy => {
    const createCopy = (converted?: Converted) => {
      const doubt = describeDoubt(course, { id, language }, note, converted);
      const draft = planDraft(course, { id, language }, doubt, {
        publishesUnsure,
        keepsText: !converted,
      });
      return { id, folder, note, language, draft, unused: [] };
    };
    if (!replacedLanguages.includes(language))
      return { ...createCopy(), files: new Map(), writes: [], awaitsConsent: !isEdited(language) };
    const context = { ...contextFor(language), code: { site: code, folder } };
    const download: LinkContext["download"] = (url) => {
      const earlier = copyAmong(existingNames, url);
      return earlier
        ? { bytes: readFileSync(inFolder(earlier)), type: path.extname(earlier).slice(1) }
        : context.download(url);
    };
    const converted = convertNote(note, { ...context, names, download });
    const files = new Map([
      ...converted.files,
      [`${language}.${note.format}`, lessonFile(() => Buffer.from(converted.text))],
    ]);
    const isOutdated = (file: string, digest: string) =>
      digestOfCopy(file) !== digest && course.isImported(id, file);
    const writes = [...files].filter(
      ([name, { digest }]) => !existsSync(inFolder(name)) || isOutdated(inFolder(name), digest),
    );
    return { ...createCopy(converted), converted, files, writes: writes.map(([name]) => name) };
  });

  const keptTexts = locales
    .filter((language) => !replacedLanguages.includes(language))
    .map((language) => texts.get(language)!.text);
  const isUsed = (name: string) =>
    copies.some(({ files }) => files.has(name)) ||
    (!localeOfText(name) &&
      keptTexts.some((text) => text.includes(name) || text.includes(encodeURI(name))));

  return copies.map((copy) => ({
    ...copy,
    unused: recordedIn(copy.converted ? [copy.language] : []).filter(
      (name) =>
        existingNames.includes(name) && !isUsed(name) && course.isImported(id, inFolder(name)),
    ),
  }));
}

/**
 * The record announces the files before they are written, and course.yaml lists them afterwards.
 * So the course is valid at every moment, and the next import finishes an interrupted one.
 * @param named the folder or file that is imported
 */
export function writeCopies(
  course: Course,
  copies: readonly Copy[],
  merged: Merged,
  manifestText: string,
  named: string,
): void {
  const buildRecord = (
    entryOf: (copy: Copy, entry: RecordEntry, earlier?: RecordEntry) => RecordEntry,
  ) => {
    const entries = new Map(course.record.map((entry) => [`${entry.id} ${entry.language}`, entry]));
    for (const copy of copies) {
      const { id, language, note, converted, files, draft } = copy;
      const earlier = entries.get(`${id} ${language}`);
      const entry = {
        id,
        module: merged.moduleOf.get(id)!,
        language,
        title: note.title,
        source: earlier && !merged.covers(id) ? earlier.source : pathFrom(course.folder, named),
        note: pathFrom(course.folder, note.file),
        noteDigest: note.digest,
        files: converted
          ? Object.fromEntries([...files].map(([name, { digest }]) => [name, [digest]]))
          : (earlier?.files ?? {}),
        doubt: draft.doubt,
        isDraftedByImport: draft.isDraftedByImport,
      };
      entries.set(`${id} ${language}`, entryOf(copy, entry, earlier));
    }
    return [...entries.values()];
  };

  // Until course.yaml has the new outline, the record must keep the old one.
  const announced = buildRecord((_copy, entry, earlier) => {
    const files = { ...earlier?.files };
    for (const [name, digests] of Object.entries(entry.files))
      files[name] = [...new Set([...(files[name] ?? []), ...digests])];
    return { ...(earlier ?? { ...entry, pending: true }), files };
  });
  writeRecord(course.folder, announced);

  for (const copy of copies) {
    const { folder, files, writes, unused, draft } = copy;
    for (const name of writes) {
      const content = files.get(name)!.read();
      const isMarked = draft.isDraft && localeOfText(name) !== undefined;
      const written = isMarked ? withDraftLine(String(content)) : content;
      writeInCourse(course.folder, `${folder}/${name}`, written);
    }
    for (const name of unused) rmSync(path.join(course.folder, folder, name), { force: true });
    writeDraftMark(course, copy, draft.isDraft);
  }
  if (manifestText !== course.list) writeInCourse(course.folder, manifestFile, manifestText);

  const byId = Map.groupBy(
    buildRecord((_copy, entry) => entry),
    ({ id }) => id,
  );
  writeRecord(
    course.folder,
    merged.order
      .flatMap((id) => byId.get(id) ?? [])
      .map((entry) => {
        const module = merged.moduleOf.get(entry.id) ?? entry.module;
        const earlier = course.record.find(
          (each) => each.module === module && each.moduleTitles,
        )?.moduleTitles;
        return { ...entry, module, moduleTitles: merged.titlesOf.get(module) ?? earlier };
      }),
  );
}
