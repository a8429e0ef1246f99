/** The parts of expanding includes and variables that all tools share. It happens before Markdown is read. */
import path from "node:path";
import type { Unconverted } from "../findings";
import { listPrivateHints } from "../source/front-matter";
import { noteExtension } from "../source/names";
import { readNoteFile, type NoteFile, type Page } from "../source/page";
import type { Repository } from "../source/repository";
import { kindOf } from "../source/settings";

export type Expand = (text: string, template: Template) => string;

export interface IncludeOptions {
  /** Takes a part of the file. Undefined if the file has no such part. */
  readonly select?: (text: string) => string | undefined;
  /** Expands the included text in its turn. */
  readonly expand?: Expand | undefined;
}

/** These limits stop files that include each other many times over. */
const mostIncludes = 2000;
const mostCharacters = 5_000_000;

/** The expansion of one page. */
export class Template {
  readonly page: Page;
  readonly repository: Repository;
  readonly unconverted: Unconverted[] = [];
  /** The page's file, and the included files that are being expanded. */
  readonly #fileStack: string[];
  readonly #reportedUpTo = new Map<string, number>();
  #includes = 0;
  #characters = 0;

  constructor(page: Page, repository: Repository) {
    this.page = page;
    this.repository = repository;
    this.#fileStack = [page.file];
  }

  /** The folder of the file that is being expanded. */
  get folder(): string {
    return path.dirname(this.#fileStack.at(-1)!);
  }

  /**
   * The text of the first of these files that exists. It is empty, and the directive is reported,
   * if there is none, or if it is private or outside the repository.
   */
  include(
    directive: string,
    files: readonly string[],
    { select, expand }: IncludeOptions = {},
  ): string {
    const file = files.find((each) => kindOf(each) === "file");
    if (!file) return this.report("file-missing", directive, "");
    const refusal = this.repository.refusalOf(file);
    if (refusal) return this.report(refusal, directive, "");
    const isEndless = this.#fileStack.length > 10 || this.#includes++ > mostIncludes;
    if (isEndless || this.#characters > mostCharacters)
      return this.report("template", directive, "");

    const read = readNoteFile(file);
    if ("reason" in read)
      return this.report(read.reason === "draft" ? "file-private" : "template", directive, "");
    if (listNoteDoubts(read).length > 0) return this.report("file-private", directive, "");
    if (!read.encoding.startsWith("UTF")) this.report("encoding", directive);
    const whole = noteExtension.test(file) && !select ? read.body : read.text;
    const text = select ? select(whole) : whole;
    if (text === undefined) return this.report("template", directive, "");
    this.#characters += text.length;
    this.#fileStack.push(file);
    const expanded = expand ? expand(text, this) : text;
    this.#fileStack.pop();
    return expanded.replace(/^\n+|\n+$/g, "");
  }

  /**
   * Shows the file that a site's own component or shortcode names, as a code block. We cannot know
   * where that looks for the file, so a file elsewhere with that path's ending is reported as a guess.
   */
  includeAsCode(
    directive: string,
    name: string,
    folders: readonly string[],
    language?: string,
  ): string {
    const exact = folders.map((folder) => path.join(folder, name));
    const isExact = exact.some((file) => kindOf(file) === "file");
    const files = isExact ? exact : this.repository.endingWith(name, this.page.file);
    if (!isExact && files.length > 1) this.report("guessed", directive);
    return codeBlock(this.include(directive, files), language ?? languageOfFile(name));
  }

  /** Reports a directive at its next place in the page, and returns `replacement`. */
  report(kind: Unconverted["kind"], directive: string, replacement = directive): string {
    const { file, text } = this.page;
    const detail = directive.trim();
    const offset = text.indexOf(detail, this.#reportedUpTo.get(detail));
    if (offset >= 0) this.#reportedUpTo.set(detail, offset + 1);
    const line = text.slice(0, Math.max(offset, 0)).split("\n").length;
    this.unconverted.push({ file, line, kind, detail: detail.split("\n")[0]! });
    return replacement;
  }
}

export interface Directive {
  readonly written: string;
  readonly groups: Readonly<Record<string, string | undefined>>;
  readonly isInCode: boolean;
}

/** Matches a fenced code block, also in a quote or a list. An unclosed one ends with the text. */
const fenced =
  /^[ \t>]*(?:[-*+] +|\d+[.)] +)?(`{3,}(?=[^`\n]*$)|~{3,})[^]*?(?:\n[ \t>]*\1[`~]*[ \t]*$|(?![^]))/;
/** Matches a fenced block, inline code, or a comment of HTML, MDX or Obsidian (the group `comment`). */
const codeOrComment = new RegExp(
  `${fenced.source}|(?<!\`)(\`+)(?!\`).*?(?<!\`)\\2(?!\`)|(?<comment><!--[^]*?-->|\\{/\\*[^]*?\\*/\\}|(?<!\\w)%%[^]*?%%)`,
  "gm",
);
const isComment = (match: string): boolean => /^[<{%]/.test(match);

/** Replaces the comments of HTML, MDX and Obsidian, except where they are code. */
export function replaceComments(text: string, replace: (comment: string) => string): string {
  return text.replace(codeOrComment, (match) => (isComment(match) ? replace(match) : match));
}

/** A text's prose and JavaScript, without its code blocks, inline code and comments. */
export const withoutCodeBlocks = (text: string): string => text.replace(codeOrComment, "");

/** The fields, and the tags in its text such as `#private`, that suggest that a note is private. */
export function listNoteDoubts({ file, fields, body }: NoteFile): string[] {
  const text = noteExtension.test(file) ? body : "";
  const prose = text.replace(codeOrComment, (match) => (isComment(match) ? match : ""));
  const tags = prose.match(/(?<=^|\s|%%)#[\p{L}\d_/-]+/gu);
  return [...listPrivateHints(fields), ...listPrivateHints({ tags })];
}

/** Removes HTML's and Obsidian's comments. The same characters stay where they are code. */
export function removeComments(text: string): string {
  return replaceComments(text, (comment) => (comment.startsWith("{") ? comment : ""));
}

/**
 * Replaces the matches of a global pattern. Those in a comment stay, because an included text could
 * end the comment. A replacement of several lines gets the indentation of its directive.
 */
export function replaceDirectives(
  text: string,
  pattern: RegExp,
  replace: (directive: Directive) => string | undefined,
): string {
  const ranges = [...text.matchAll(codeOrComment)];
  let result = "";
  let copied = 0;
  let next = 0;
  for (const { 0: written, groups = {}, index } of text.matchAll(pattern)) {
    while (ranges[next] && ranges[next]!.index + ranges[next]![0].length <= index) next++;
    const enclosingRange = ranges[next] && ranges[next]!.index < index ? ranges[next] : undefined;
    if (enclosingRange?.groups?.comment) continue;
    const replacement = replace({ written, groups, isInCode: enclosingRange !== undefined });
    if (replacement === undefined) continue;
    const before = text.slice(text.lastIndexOf("\n", index - 1) + 1, index);
    const indentation = written.includes("\n") ? "" : /^[ \t>]*/.exec(before)![0];
    result += text.slice(copied, index) + replacement.replaceAll("\n", `\n${indentation}`);
    copied = index + written.length;
  }
  return result + text.slice(copied);
}

export const languageOfFile = (name: string): string => path.extname(name).slice(1).toLowerCase();

export function codeBlock(code: string, language = "", title?: string): string {
  if (code === "") return "";
  const longest = (code.match(/`{3,}/g) ?? []).reduce((most, run) => Math.max(most, run.length), 2);
  const fence = "`".repeat(longest + 1);
  const label = title ? ` title="${title.replace(/["`]/g, "")}"` : "";
  return `${fence}${language || "text"}${label}\n${code}\n${fence}`;
}

/** Selects lines by their numbers, which start at 1. A missing number means the file's start or end. */
export function lineRange(first: string | undefined, last: string | undefined) {
  return (text: string): string =>
    text
      .split("\n")
      .slice(first ? Math.max(Number(first) - 1, 0) : 0, last ? Number(last) : undefined)
      .join("\n");
}

/**
 * Selects the lines between the two markers of a named region, without any marker's line.
 * @param marker its group `name` is the region's name, and its group `end` matches only in an end marker
 */
export function region(name: string, marker: RegExp) {
  return (text: string): string | undefined => {
    const lines = text.split("\n").map((line) => ({ line, mark: marker.exec(line)?.groups }));
    const start = lines.findIndex(({ mark }) => mark?.name === name && !mark.end);
    const rest = lines.slice(start + 1);
    const end = rest.findIndex(({ mark }) => mark?.end && (mark.name || name) === name);
    const inside = rest.slice(0, end < 0 ? undefined : end).filter(({ mark }) => !mark);
    return start < 0 ? undefined : inside.map(({ line }) => line).join("\n");
  };
}

/** Reads `a="b" c=d "e" f`. Values without a name are keyed by their position. */
export function argumentsIn(written: string): Record<string, string | undefined> {
  const argument = /(?:([\w-]+)\s*=\s*)?(?:"((?:\\.|[^"\\])*)"|'([^']*)'|`([^`]*)`|([^\s"']+))/g;
  let position = 0;
  return Object.fromEntries(
    [...written.matchAll(argument)].map(([, name, ...values]) => [
      name ?? position++,
      values.find((value) => value !== undefined)?.replaceAll('\\"', '"'),
    ]),
  );
}

/**
 * Escapes the template tags in text that is to be shown literally, so that they are not read as tags
 * later.
 */
export function literal(text: string, isInCode: boolean): string {
  if (isInCode) return text;
  return replaceDirectives(text, /\{\{?[%<#]/g, (tag) =>
    tag.isInCode ? undefined : `${tag.written.slice(0, -1)}\\${tag.written.at(-1)}`,
  );
}
