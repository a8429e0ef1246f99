import type { Locale } from "@/lib/i18n/locales";
import { checkEncoding } from "../files/decode";
import { splitFrontMatter } from "../files/front-matter";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import type { Dialect } from "../schema/dialects";
import { generateHeadingIds, idOfHeading } from "../mdx/heading-ids";
import { readCourseDialect } from "../course/dialect";
import { readFrontMatter, type ReadFrontMatter } from "../markdown/front-matter";
import { frontMatterSection, hashText, outlineOf, reservedSections, topSection } from "./outline";
import type { Outline, MdxDocument, LessonDocument } from "../model/document";
import { withoutControls } from "./pasted-output";
import { measureMainPath } from "./reading-time";
import type { FrontMatter } from "../schema/lesson";
import { takeTitle } from "./title";
import { hasCodeOrHtml, runCode, type ImportedFiles } from "../bundle/run-code";
import type { ContentFiles } from "../files/files";
import { remember } from "../files/reuse";
import { parseTree, type Parsed, type ParsedTree } from "../markdown/parse-tree";

/** A lesson in one language; its `text` is there even when it has no title. */
export interface ParsedLesson extends Parsed<LessonDocument> {
  readonly text?: MdxDocument;
}

const noImports: ImportedFiles = { inputs: [], published: [] };

function parseOnce(
  files: ContentFiles,
  file: string,
  source: string,
  dialect?: Dialect,
): Promise<Parsed<ParsedTree>> {
  const key = JSON.stringify([file, source, dialect]);
  return remember(files, "tree", key, () => parseTree(file, source, dialect));
}

async function withCodeRun(
  files: ContentFiles,
  file: string,
  parsed: Parsed<ParsedTree> & { readonly dialect?: Dialect | undefined },
): Promise<Parsed<ParsedTree> & ImportedFiles> {
  if (!parsed.document) return { ...parsed, ...noImports };
  const { tree, issues, ...imported } = await runCode(files, file, parsed.document.tree, {
    dialect: parsed.dialect,
  });
  const document = tree && { ...parsed.document, tree };
  return { document, issues: [...parsed.issues, ...issues], ...imported };
}

/**
 * Parses a text without front matter or title, such as a lab's instructions.
 * @param generatesIds whether headings without an id get one
 */
export function parseMdxText(
  file: string,
  source: string,
  generatesIds = false,
): Parsed<MdxDocument> {
  const encodingIssue = checkEncoding(file, source);
  return encodingIssue
    ? { issues: [encodingIssue] }
    : withOutline(file, parseTree(file, source), generatesIds);
}

/** Like {@link parseMdxText}, and runs the text's code. */
export async function readMdxText(
  files: ContentFiles,
  file: string,
  source: string,
): Promise<Parsed<MdxDocument> & ImportedFiles> {
  const encodingIssue = checkEncoding(file, source);
  if (encodingIssue) return { issues: [encodingIssue], ...noImports };
  const run = await withCodeRun(files, file, await parseOnce(files, file, source));
  const { document, issues } = withOutline(file, run, false);
  return { ...run, document, issues };
}

/** Reads a lesson for proofreading. Its title stays in the text. */
export async function readWholeLesson(
  files: ContentFiles,
  file: string,
  source: string,
  courseDialect: Dialect | undefined,
): Promise<Parsed<MdxDocument> & ImportedFiles> {
  const run = await withCodeRun(files, file, await readParts(files, file, source, courseDialect));
  const { document, issues } = withOutline(file, run, true);
  return { ...run, document, issues };
}

function withOutline(
  file: string,
  { document, issues }: Parsed<ParsedTree>,
  generatesIds: boolean,
): Parsed<MdxDocument> {
  if (!document) return { issues };
  const { body, tree, written } = document;
  const aliases = generatesIds ? generateHeadingIds(tree, reservedSections) : undefined;
  const outline = outlineOf(tree, written, file, aliases);
  return { document: { file, body, tree, outline }, issues: [...issues, ...outline.issues] };
}

/** A lesson's front matter, with the dialect that it declares and the text below it. */
interface Head {
  readonly front: ReadFrontMatter;
  readonly dialect: Dialect | undefined;
  readonly body: string;
  readonly issues: readonly ContentIssue[];
}

interface Parts extends Pick<Head, "front" | "dialect"> {
  readonly document: ParsedTree | undefined;
  readonly issues: ContentIssue[];
}

function parseHead(file: string, source: string, courseDialect: Dialect | undefined): Head {
  const cleaned = withoutControls(file, source);
  const split = splitFrontMatter(cleaned.source);
  const front = readFrontMatter(file, split);
  const dialect = front.value.markdown ?? courseDialect;
  return { front, dialect, body: split.body, issues: [...cleaned.issues, ...front.issues] };
}

function withText({ front, dialect, issues }: Head, text: Parsed<ParsedTree>): Parts {
  return { front, dialect, document: text.document, issues: [...issues, ...text.issues] };
}

async function readParts(
  files: ContentFiles,
  file: string,
  source: string,
  courseDialect: Dialect | undefined,
): Promise<Parts> {
  const head = parseHead(file, source, courseDialect);
  return withText(head, await parseOnce(files, file, head.body, head.dialect));
}

const parsedByFile = new Map<
  string,
  { source: string; courseDialect?: Dialect; parsed: ParsedLesson }
>();

/** Reads a lesson in one language, and runs its code. An unchanged text without code is reused. */
export async function readLessonText(
  files: ContentFiles,
  file: string,
  locale: Locale,
  source: string,
): Promise<ParsedLesson & Partial<ImportedFiles>> {
  const courseDialect = await readCourseDialect(files);
  const cached = parsedByFile.get(file);
  if (cached?.source === source && cached.courseDialect === courseDialect) return cached.parsed;
  const parts = await readParts(files, file, source, courseDialect);
  if (parts.document && hasCodeOrHtml(file, parts.document.tree)) {
    const { document, issues, ...imported } = await withCodeRun(files, file, parts);
    return { ...toLesson(file, locale, { ...parts, document, issues: [...issues] }), ...imported };
  }
  const parsed = toLesson(file, locale, parts);
  parsedByFile.set(file, { source, courseDialect, parsed });
  return parsed;
}

/** Parses a lesson's front matter, text and outline, without running its code. */
export function parseLessonText(file: string, locale: Locale, source: string): ParsedLesson {
  const head = parseHead(file, source, undefined);
  return toLesson(file, locale, withText(head, parseTree(file, head.body, head.dialect)));
}

function toLesson(file: string, locale: Locale, { front, document, issues }: Parts): ParsedLesson {
  if (!document) return { issues };
  const { body, tree, written } = document;
  // GitHub counts the title when it numbers headings with the same text.
  const aliases = generateHeadingIds(tree, reservedSections);
  const title = takeTitle(tree, front.value.title);
  const titleId = title.heading && idOfHeading(title.heading);
  if (titleId) aliases.set(titleId, topSection);
  const outline = outlineOf(tree, written, file, aliases);
  issues.push(...outline.issues);
  const text = { file, body, tree, outline };
  if (title.text === undefined) {
    const message = `the lesson has no title. Begin the file with a heading, such as "# Clocks"`;
    return { text, issues: [...issues, errorAt("front-matter-missing", file, 1, message)] };
  }
  for (const id of Object.keys(front.value.keywords ?? {})) {
    if (!outline.sections.some((section) => section.id === id)) {
      const line = front.lineOf(["keywords", id]);
      issues.push(
        warningAt("reference-unknown", file, line, `keywords: there is no heading "${id}"`),
      );
    }
  }
  const frontMatter = { ...front.value, title: title.text };
  const measured = measureMainPath(tree);
  // A stated time includes the lesson's exercises, so it is a reading time only if there are none.
  const statedReading = measured.exercises === 0 ? frontMatter.minutes : undefined;
  return {
    text,
    document: {
      ...text,
      locale,
      frontMatter,
      minutes: frontMatter.minutes ?? measured.minutes,
      readingMinutes: statedReading ?? measured.readingMinutes,
      sourceLine: front.lineOf(["source"]),
      stamps: stampsOf(frontMatter, outline),
    },
    issues,
  };
}

function stampsOf(front: FrontMatter, outline: Outline): Record<string, string> {
  const words = [front.title, front.summary, ...(front.objectives ?? [])].join("\n");
  return Object.fromEntries([
    [frontMatterSection, hashText(words)],
    ...outline.sections.map(({ id, hash }) => [id, hash] as const),
  ]);
}
