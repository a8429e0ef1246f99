import ts from "typescript";
import { stubMessage } from "../../contract/placeholder";
import { fitLines } from "./fit-lines";

/**
 * Translates the comments of a lab's files. There is one source file, and `comments.zh.yaml` has
 * the translation of each text. A translation takes as many lines as the original, so that line
 * numbers are the same in both languages.
 */

/** The parts of one line of a comment. */
interface Line {
  /** Everything before the text: indentation, slashes or a star. */
  readonly before: string;
  readonly words: string;
  readonly after: string;
}

interface Comment {
  readonly from: number;
  readonly to: number;
  readonly lines: readonly Line[];
}

/** Returns the distinct paragraphs and list items in a source's comments, without line breaks. */
export function commentTexts(source: string): string[] {
  const texts = findComments(source).flatMap(({ lines }) =>
    splitParagraphs(lines).map(textOf).filter(isProse),
  );
  return [...new Set(texts)];
}

/** Returns the source with its comments in Chinese, where a translation exists. */
export function inChinese(source: string, translations: ReadonlyMap<string, string>): string {
  let result = source;
  for (const { from, to, lines } of findComments(source).reverse()) {
    const translated = splitParagraphs(lines).flatMap((paragraph) => {
      const text = translations.get(textOf(paragraph));
      if (text === undefined) return paragraph;
      const words = fitLines(text, paragraph.length);
      return paragraph.map((line, index) => ({ ...line, words: words[index] ?? "" }));
    });
    const text = translated.map(({ before, words, after }) =>
      `${before}${words}${after}`.trimEnd(),
    );
    result = result.slice(0, from) + text.join("\n") + result.slice(to);
  }
  return result.replaceAll(`new Error("${stubMessage.en}`, `new Error("${stubMessage.zh}`);
}

/** Returns the source without its comments, and without the lines that had nothing else. */
export function withoutComments(source: string): string {
  let result = source;
  for (const { from, to } of findComments(source).reverse()) {
    const before = result.slice(0, from);
    const after = result.slice(to);
    const code = before.replace(/[ \t]*$/, "");
    const startsLine = code === "" || code.endsWith("\n");
    if (!after.startsWith("\n")) result = before + after.replace(/^[ \t]*/, "");
    else if (!startsLine) result = code + after;
    // Two empty lines in a row would look like a statement that was taken out.
    else result = code + after.slice(code.endsWith("\n\n") && after.startsWith("\n\n") ? 2 : 1);
  }
  return result;
}

const textOf = (lines: readonly Line[]) =>
  lines
    .map(({ words }) => words)
    .join(" ")
    .trim();

/** Code and separator lines are not translated. */
const isProse = (text: string) => /[a-z]{2}/i.test(text) && !text.startsWith("```");

/** Splits lines into paragraphs at empty lines, list items and tags. */
function splitParagraphs(lines: readonly Line[]): Line[][] {
  const paragraphs: Line[][] = [];
  let isInParagraph = false;
  for (const line of lines) {
    const begins = !isInParagraph || line.words === "" || /^(?:- |\d+\. |@)/.test(line.words);
    if (begins) paragraphs.push([line]);
    else paragraphs.at(-1)?.push(line);
    isInParagraph = line.words !== "";
  }
  return paragraphs;
}

/** Returns the comments in order. Consecutive line comments count as one. */
function findComments(source: string): Comment[] {
  const ranges = new Map<number, ts.CommentRange>();
  const file = ts.createSourceFile("file.ts", source, ts.ScriptTarget.Latest, true);
  const collectRanges = (node: ts.Node): void => {
    const found = [
      ...(ts.getLeadingCommentRanges(source, node.getFullStart()) ?? []),
      ...(ts.getTrailingCommentRanges(source, node.end) ?? []),
    ];
    for (const range of found) ranges.set(range.pos, range);
    if (!ts.isJsxText(node)) node.getChildren(file).forEach(collectRanges);
  };
  collectRanges(file);
  const comments: { from: number; to: number; line: boolean }[] = [];
  for (const { pos, end, kind } of [...ranges.values()].sort((a, b) => a.pos - b.pos)) {
    const line = kind === ts.SyntaxKind.SingleLineCommentTrivia;
    const last = comments.at(-1);
    if (last && line && last.line && /^\n[ \t]*$/.test(source.slice(last.to, pos))) last.to = end;
    else comments.push({ from: pos, to: end, line });
  }
  return comments.map(({ from, to }) => ({
    from,
    to,
    lines: source.slice(from, to).split("\n").map(parseLine),
  }));
}

/** Splits a comment's line into its opening marks, its text and its closing mark. */
function parseLine(text: string): Line {
  const [, before = "", words = "", after = ""] =
    /^(\s*(?:\/\*+(?!\/)|\/\/+|\*(?!\/))?\s*)(.*?)(\s*\*\/)?$/s.exec(text) ?? [];
  return { before, words, after };
}
