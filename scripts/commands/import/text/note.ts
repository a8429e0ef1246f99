/** Expands a page's templates, and parses its Markdown or MDX. */
import { readdirSync } from "node:fs";
import path from "node:path";
import type { Heading, Root } from "mdast";
import { toString } from "mdast-util-to-string";
import { visit } from "unist-util-visit";
import type { Dialect } from "@/lib/content/schema/dialects";
import { findReferences, parseMarkdown } from "@/lib/content/markdown/parse";
import { generateHeadingIds, idOfHeading, writtenId } from "@/lib/content/mdx/heading-ids";
import { headingText } from "@/lib/content/mdx/tree";
import { reservedSections } from "@/lib/content/document/outline";
import { takeTitle } from "@/lib/content/document/title";
import { removeChineseWraps } from "@/lib/i18n/line-wraps";
import type { Locale } from "@/lib/i18n/locales";
import type { Skipped, Unconverted } from "../findings";
import { toMdx } from "../mdx/format";
import type { Project } from "../mdx/project";
import { readMdx, readMetadata, type Links, type ReadText } from "../mdx/read";
import {
  isIndexName,
  isOnlyNumber,
  lettersOf,
  stemOf,
  titleFromName,
  withoutOrderPrefix,
} from "../source/names";
import { isTooLong } from "../source/page";
import type { Repository } from "../source/repository";
import { textAt } from "../source/settings";
import type { SitePage } from "../tools/pages";
import { findLostFields, listTexts } from "./lost-fields";
import { Template } from "./template";

export interface Note extends SitePage, Links {
  readonly dialect: Dialect;
  readonly format: "md" | "mdx";
  /** The text, after includes and variables. */
  readonly body: string;
  readonly title: string;
  /** Whether the title is a heading in the text. */
  readonly hasTitleHeading: boolean;
  readonly description: string | undefined;
  /** Whether it has line endings that its tool shows as breaks, and that Markdown would join. */
  readonly hasLineBreaks: boolean;
  /** The ids of its headings in the lesson, by the different ids that its tool gives them. */
  readonly anchors: ReadonlyMap<string, string | null> | undefined;
  /** The amount of prose in each language, in words. Any language but Chinese counts as English. */
  readonly words: Readonly<Record<Locale, number>>;
  /** Japanese and Korean also have Chinese characters. */
  readonly isJapaneseOrKorean: boolean;
  readonly unconverted: readonly Unconverted[];
}

export interface NoteSource {
  readonly dialect: Dialect;
  readonly repository: Repository;
  readonly project: Project;
  /** Whether another note imports this one. */
  readonly isPartial?: boolean;
}

/** @param label the page's title in the navigation */
export function readNote(
  page: SitePage,
  label: string | undefined,
  { dialect, repository, project, isPartial = false }: NoteSource,
): Note | Skipped {
  const { file, site, encoding } = page;
  const template = new Template(page, repository);
  let body = site.expand?.(page.body, template) ?? page.body;
  body += createMediaLinks(body, template);
  for (const name of findLostFields(page, body)) template.report("field", name);
  if (isTooLong(body)) return { file, reason: "large" };

  const mdx = toMdx(body, template, { project, dialect, isPartial });
  if (typeof mdx === "object") return mdx;
  body = mdx ?? body;
  const read = mdx === undefined ? readMarkdown : readMdx;
  const { tree, isEmpty, shown, references } = read(body, dialect);
  // A site's home page often has only front matter and styles.
  if (isEmpty && !isPartial) return { file, reason: "empty" };
  const fields = { ...readMetadata(tree), ...page.fields };
  const anchors = site.anchorsOf && anchorsIn(tree, site.anchorsOf);
  const texts: string[] = [];
  visit(tree, "text", ({ value }) => void texts.push(value));
  const hasJoinedLines = texts.some((text) => text.includes("\n"));

  const name = stemOf(page.path);
  const statedTitle = textAt(fields, "title");
  const description = textAt(fields, "description") ?? textAt(fields, "summary");
  const heading = statedTitle ? undefined : titleHeadingOf(tree, name, dialect === "obsidian");
  // A heading that contains the navigation's label is the same title in full.
  const hasTitleHeading =
    heading !== undefined &&
    lettersOf(heading).includes(lettersOf(withoutOrderPrefix(label ?? "")));
  const title = statedTitle ?? (hasTitleHeading ? heading : label) ?? titleOfFile(page);
  const repeatsTitle = heading && !hasTitleHeading && lettersOf(title).includes(lettersOf(heading));
  if (repeatsTitle && !isPartial)
    body = body.replace(/^\s*# .*/, (line) => (lettersOf(line) === lettersOf(heading) ? "" : line));
  if (!encoding.startsWith("UTF"))
    template.unconverted.push({ file, line: 1, kind: "encoding", detail: encoding });

  return {
    ...page,
    dialect,
    format: mdx === undefined ? "md" : "mdx",
    body,
    title: title.replace(/\s+/g, " "),
    hasTitleHeading,
    description: description && removeChineseWraps(description).replace(/\s+/g, " "),
    hasLineBreaks: hasJoinedLines && site.keepsLineBreaks === true,
    references: repeatsTitle ? read(body, dialect).references : references,
    anchors,
    shown,
    ...countWords(texts.join(" ")),
    unconverted: template.unconverted,
  };
}

function countWords(prose: string): Pick<Note, "words" | "isJapaneseOrKorean"> {
  const count = (pattern: RegExp) => prose.match(pattern)?.length ?? 0;
  const latin = count(/[a-z]+/gi);
  const han = count(/\p{Script=Han}/gu);
  const syllables = count(/[\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/gu);
  // A Chinese text may quote some Japanese, but a Japanese one has about as many kana as kanji.
  const isForeign = syllables * 2 > han;
  const words = isForeign ? { en: latin + han + syllables, zh: 0 } : { en: latin, zh: han };
  return { words, isJapaneseOrKorean: isForeign && syllables + han > latin };
}

function readMarkdown(body: string, dialect: Dialect): ReadText {
  const { tree, issues } = parseMarkdown("note.md", body, dialect);
  const shown = { image: new Set<string>(), link: new Set<string>() };
  visit(tree, (node) => {
    if (node.type === "image" || node.type === "link") shown[node.type].add(node.url);
  });
  const isEmpty = tree.children.length === 0 && issues.every(({ level }) => level !== "error");
  return { tree, isEmpty, shown, references: findReferences(body, dialect) };
}

function anchorsIn(tree: Root, anchorsOf: (headings: readonly string[]) => readonly string[]) {
  const headings: Heading[] = [];
  visit(tree, "heading", (heading) => void (writtenId(heading) ?? headings.push(heading)));
  generateHeadingIds(tree, reservedSections);
  const anchors = anchorsOf(headings.map(headingText));
  return new Map(headings.map((heading, at) => [anchors[at]!, idOfHeading(heading)]));
}

/** A site's layout shows the video or slides that the front matter names. The lesson links to them. */
function createMediaLinks(body: string, template: Template): string {
  const links = Object.entries(template.page.fields)
    .filter(([name]) =>
      /^(?:(?:video|slide|recording|audio|pdf|handout|attachment|download)s?|youtube|bilibili|vimeo)(?:[-_]?(?:url|link|id))?$/i.test(
        name,
      ),
    )
    .flatMap(([name, value]) => {
      const texts = listTexts(value).filter((text) => text.length > 5);
      if (texts.every((text) => body.includes(text))) return [];
      const urls = texts.filter((text) => /^https?:\/\/\S+$|^[^<>\n]+\.[a-z]\w{1,4}$/i.test(text));
      if (urls.length === 0 && !texts.some((text) => body.includes(text)))
        template.report("field", name);
      return urls.map((url) => `- [${titleFromName(name)}](<${url}>)\n`);
    });
  return links.length > 0 ? `\n\n${links.join("")}` : "";
}

function titleOfFile(page: SitePage): string {
  const isIndex = isIndexName(stemOf(page.path));
  const [file, place] = [page.file, page.path].map((each) => (isIndex ? path.dirname(each) : each));
  const name = stemOf(place!);
  return titleFromName(name, /^\d/.test(name) ? readdirSync(path.dirname(file!)) : []);
}

/** The text of the first heading, if that names the whole note and not only its first section. */
function titleHeadingOf(tree: Root, name: string, isInVault: boolean): string | undefined {
  const { text, heading } = takeTitle(tree, undefined);
  if (!heading || !text) return undefined;
  if (lettersOf(text) === lettersOf(withoutOrderPrefix(name))) return text;
  const peers: Heading[] = [];
  visit(tree, "heading", (other) => void (other.depth <= heading.depth && peers.push(other)));
  const line = heading.position?.start.line ?? 0;
  const above = tree.children.filter(({ position }) => (position?.end.line ?? line) < line);
  const textAbove = toString(above, { includeImageAlt: false }).trim();
  const isH1 = heading.depth === 1;
  if (isIndexName(name) || isOnlyNumber(name)) return isH1 || peers.length === 0 ? text : undefined;
  // Obsidian shows the file's name as the title.
  if (isInVault) return isH1 && peers.length === 0 && textAbove === "" ? text : undefined;
  const isFirstSection =
    /^(?:[01一][\s.、]|(?:intro(?:duction)?|overview|前言|引言|概述|简介)$)/i.test(text);
  // A heading below a longer text is not taken for the title.
  return textAbove.length < 200 && (peers.length === 0 || (isH1 && !isFirstSection))
    ? text
    : undefined;
}

/** The main language of some notes. Chinese notes on computing have many English words. */
export function languageOf(notes: readonly Note[]): Locale {
  return notes.reduce((sum, { words }) => sum + words.zh - words.en, 0) > 0 ? "zh" : "en";
}
