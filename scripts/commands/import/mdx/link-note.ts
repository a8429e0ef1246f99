/** Connects an MDX note to the copies of the files that it imports. */
import path from "node:path";
import type { Reference } from "@/lib/content/markdown/references";
import type { Unconverted } from "../findings";
import { lessonFile, type LessonFile } from "../text/attachments";
import type { Converted, LinkContext } from "../text/convert";
import { readNote, type Note } from "../text/note";
import { originalLines } from "../text/original-lines";
import { linkText, withoutCode, type LinkedText } from "./link-text";
import type { Module } from "./linking";
import { findOwnCode } from "./own-code";
import { relativeName } from "./project";
import { readMdx } from "./read";
import type { Importer, SiteCode } from "./site-code";

export interface LinkedNote extends Omit<LinkedText, "body" | "problems"> {
  readonly note: Note;
}

/** Where a text goes, and how it gets the files that it imports. */
export interface CodeContext {
  readonly site: SiteCode;
  /** The folder of the text's copy, from the course's. */
  readonly folder: string;
}

type Convert = (note: Note, context: LinkContext) => Converted;

/** @param convert converts the partials that the note includes */
export function linkNote(note: Note, context: LinkContext, convert: Convert): LinkedNote {
  const { code } = context;
  const { body, problems, ...linked } = code
    ? linkText(note.body, code.site.loaderFor(createImporter(note, context, code, convert)))
    : { body: withoutCode(note.body), problems: [], needs: [], doubtfulTags: [] };
  const originalLine = originalLines(note.text, note.body);
  const unconverted = problems.map((problem): Unconverted => ({
    ...problem,
    file: note.file,
    line: originalLine(problem.line),
  }));
  const { references, shown } = body === note.body ? note : readMdx(body, note.dialect);
  const all = [...note.unconverted, ...unconverted];
  return { ...linked, note: { ...note, body, references, shown, unconverted: all } };
}

function createImporter(
  note: Note,
  context: LinkContext,
  { site, folder }: CodeContext,
  convert: Convert,
): Importer {
  const { repository, targets, lessonOf } = context;
  return {
    file: note.file,
    folder,
    note,
    findUrl(url) {
      const reference: Reference = { kind: "link", target: url, start: 0, end: 0, line: 1 };
      const found = targets.find({ ...note, body: url }, { ...reference, end: url.length });
      if (!found || found.isGuess) return undefined;
      const lesson = lessonOf(found.file);
      const anchor = /#.*/.exec(url)?.[0] ?? "";
      return lesson ? { url: `lesson:${lesson.id}${anchor}` } : found;
    },
    copyPartial(file, copy) {
      const page = { ...note, ...file, path: file.file };
      const source = { dialect: note.dialect, repository, project: site.project, isPartial: true };
      const partial = readNote(page, undefined, source);
      if ("reason" in partial) {
        const detail = `${path.basename(file.file)}:${partial.detail ?? 1}`;
        return { kind: "file-invalid", detail };
      }
      const assets: Module[] = [];
      const own = path.posix.dirname(copy.path);
      function claim(original: string, content: LessonFile): string {
        const asset = site.copyAsset(original, content);
        assets.push({ file: asset });
        return relativeName(own, asset.path);
      }
      const converted = convert(partial, {
        ...context,
        names: { claim },
        download: () => undefined,
        code: { site, folder: own },
      });
      copy.content = lessonFile(() => Buffer.from(converted.text));
      copy.needs = [...converted.needs, ...assets];
      copy.isCode = partial.format === "mdx" && findOwnCode(converted.text).length > 0;
      copy.unconverted = converted.unconverted;
      copy.doubtfulTags = converted.doubtfulTags;
      return converted.exported;
    },
  };
}
