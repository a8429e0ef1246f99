/** The course as it is before an import. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { formatIssues } from "@/lib/content/issues/issue";
import { decodeText } from "@/lib/content/files/decode";
import { languagesIn } from "@/lib/content/course/languages";
import { manifestFile, parseManifest } from "@/lib/content/course/manifest";
import { localeOfText, textFileNames } from "@/lib/content/files/text-file";
import type { CourseManifest } from "@/lib/content/model/types";
import { decodeUtf8 } from "@/lib/contract/utf8";
import type { Locale } from "@/lib/i18n/locales";
import { Refusal } from "../messages";
import { kindOf, textOfFile } from "../source/settings";
import { withoutDraftLine } from "./draft-line";
import { digestOf, readRecord, type RecordEntry } from "./record";

/** The digest of a file in a lesson's folder. To make a text a draft, or to publish it, is not an edit. */
export function digestOfCopy(file: string): string {
  const bytes = readFileSync(file);
  return digestOf(localeOfText(path.basename(file)) ? withoutDraftLine(String(bytes)) : bytes);
}

export class Course {
  readonly folder: string;
  /** The text of course.yaml. A new course has none, and no languages. */
  readonly list: string | undefined;
  readonly languages: readonly Locale[] = [];
  readonly modules: CourseManifest["modules"] = [];
  readonly record: readonly RecordEntry[];
  /** The module and the folder of each lesson in course.yaml. */
  readonly listed: ReadonlyMap<string, { readonly module: string; readonly path: string }>;
  readonly #entries: ReadonlyMap<string, readonly RecordEntry[]>;

  /** @throws Refusal if course.yaml or the record is invalid */
  constructor(folder: string) {
    this.folder = folder;
    const file = path.join(folder, manifestFile);
    if (existsSync(file)) {
      const bytes = readFileSync(file);
      const { value, issues } = parseManifest(decodeText(bytes));
      const languages = languagesIn(decodeText(bytes));
      if (!value)
        throw new Refusal((messages) => messages.invalidList(formatIssues(issues, languages)));
      [this.list, this.languages, this.modules] = [
        decodeUtf8(bytes, file),
        languages,
        value.modules,
      ];
    }
    this.listed = new Map(
      this.modules.flatMap((module) =>
        module.lessons.map(({ id, path }) => [id, { module: module.id, path }] as const),
      ),
    );
    this.record = readRecord(folder);
    this.#entries = Map.groupBy(this.record, ({ id }) => id);
  }

  /** A lesson's entries in the record. The first is that of its original language. */
  entriesOf(id: string): readonly RecordEntry[] {
    return this.#entries.get(id) ?? [];
  }

  /** Whether the instructor has taken an imported lesson out of course.yaml. */
  isRemoved(id: string): boolean {
    return !this.listed.has(id) && this.entriesOf(id).some(({ pending }) => !pending);
  }

  /** The folder of a listed or recorded lesson, from `content/`. */
  pathOf(id: string): string | undefined {
    const [entry] = this.entriesOf(id);
    return this.listed.get(id)?.path ?? (entry && `${entry.module}/${id}`);
  }

  /** The names of the files or folders in a folder below `content/`. */
  namesIn(place: string, kind: "file" | "folder"): string[] {
    const folder = path.join(this.folder, "content", place);
    const names = kindOf(folder) === "folder" ? readdirSync(folder) : [];
    return names.filter((name) => kindOf(folder, name) === kind);
  }

  /** Whether a file in a lesson's folder is as an import wrote it. */
  isImported(id: string, file: string): boolean {
    const digest = digestOfCopy(file);
    return this.entriesOf(id).some(
      ({ files }) =>
        Object.hasOwn(files, path.basename(file)) && files[path.basename(file)]!.includes(digest),
    );
  }

  textOf({ id, language }: Pick<RecordEntry, "id" | "language">) {
    const folder = this.pathOf(id);
    const files = folder ? textFileNames(path.join(this.folder, "content", folder), language) : [];
    const file = files.find((each) => existsSync(each));
    return {
      file,
      text: textOfFile(file),
      isImported: file !== undefined && this.isImported(id, file),
    };
  }
}
