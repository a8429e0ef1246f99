/**
 * Reads `.md` files. The steps are: blank private text (comments.ts); parse, with other
 * tools' syntax as marks (rules.ts); replace marks and HTML (blocks.ts); tidy up (finish.ts);
 * and report what is left (leftovers.ts). Each step applies only the extensions in schema/dialects.ts that
 * the text has declared.
 */
import type { Root } from "mdast";
import remarkCjkStrikethrough from "remark-cjk-friendly-gfm-strikethrough/parseOnly";
import remarkCjkFriendly from "remark-cjk-friendly/parseOnly";
import remarkGfm from "remark-gfm";
import remarkParse from "remark-parse";
import { unified } from "unified";
import { byPlace, distinctIssues, errorAt, type ContentIssue } from "../issues/issue";
import { splitFrontMatter } from "../files/front-matter";
import { isEvidentFormula } from "../formulas/delimiters";
import { remarkFormulas } from "../formulas/syntax";
import { endAutolinks } from "../mdx/autolinks";
import { gfmOptions } from "../mdx/tree";
import { readFrontMatter } from "./front-matter";
import { deepestNesting, readBlocks } from "./blocks";
import { parseWithoutComments } from "./comments";
import type { Dialect } from "../schema/dialects";
import { finishTree } from "./finish";
import { reportLeftovers } from "./leftovers";
import { remarkMarks } from "./marks";
import { Reading, type Parser } from "./reading";
import type { Reference } from "./references";
import { rules, rulesFor } from "./rules";
import { reportSpeakerNotes } from "./slides";

function processor(reading: Reading, disabled: string[]) {
  const accepts = (source: string, start: number, end: number): boolean =>
    isEvidentFormula(source, start, end, reading.has("backslash-formulas"));
  return unified()
    .data("micromarkExtensions", [{ disable: { null: disabled } }])
    .use(remarkParse)
    .use(remarkGfm, gfmOptions)
    .use(remarkCjkFriendly)
    .use(remarkCjkStrikethrough, gfmOptions)
    .use(remarkFormulas, { accepts })
    .use(remarkMarks, rulesFor(reading, rules));
}

function parserFor(reading: Reading): Parser {
  // The rule `line` replaces CommonMark's HTML blocks, which would swallow comments and components.
  const ordinary = processor(reading, ["htmlFlow"]);
  const withoutIndentedCode = processor(reading, ["htmlFlow", "codeIndented"]);
  return (text, firstLine, hasIndentedCode) => {
    const parse = (part: string): Root =>
      (hasIndentedCode ? ordinary : withoutIndentedCode).parse(part);
    if (text === reading.source) reportSpeakerNotes(text, parse, reading);
    return parseWithoutComments(text, firstLine, parse, reading);
  };
}

/** Matches a line that is in too many quotes or lists, which would take the parser very long. */
const tooDeep = new RegExp(
  String.raw`^(?:[ \t]*(?:>|[-*+][ \t]|\d{1,9}[.)][ \t])){${deepestNesting}}.*\w|^[ \t]{${4 * deepestNesting}}[ \t]*[-*+] `,
  "m",
);

function read(file: string, body: string, dialect?: Dialect): { tree: Root; reading: Reading } {
  const reading = new Reading(file, body, "md", dialect, parserFor);
  const deep = tooDeep.exec(body);
  try {
    if (!deep) return { tree: finishTree(readBlocks(reading.root(), reading), reading), reading };
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  const line = body.slice(0, deep?.index ?? 0).split("\n").length;
  const message =
    "quotes, lists or tags are nested too deeply to be read. Remove some levels, and close every tag";
  reading.issues.push(errorAt("mdx-syntax", file, line, message));
  return { tree: { type: "root", children: [] }, reading };
}

/**
 * Reads a `.md` file into the kind of tree that the MDX parser gives. The tree has no `html` nodes
 * and no private text.
 * @param body the text. The caller blanks any front matter that should not be in the tree
 * @param dialect by default, the one that the text's front matter declares
 */
export function parseMarkdown(
  file: string,
  body: string,
  dialect = declaredDialect(body),
): { tree: Root; issues: ContentIssue[] } {
  let issues: ContentIssue[] = [];
  const { tree } = endAutolinks(body.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n"), (text) => {
    const { tree: found, reading } = read(file, text, dialect);
    reportLeftovers(found, reading);
    issues = distinctIssues(reading.issues).sort(byPlace);
    return found;
  });
  return { tree, issues };
}

function declaredDialect(source: string): Dialect | undefined {
  return readFrontMatter("", splitFrontMatter(source)).value.markdown;
}

/** Finds the links, images, wikilinks and embeds outside code, formulas and comments, in order. */
export function findReferences(body: string, dialect = declaredDialect(body)): Reference[] {
  const sameLength = body.replace(/^\uFEFF|\r(?=\n)/g, " ").replaceAll("\r", "\n");
  const { references } = read("", sameLength, dialect).reading;
  return [...new Map(references.map((one) => [one.start, one])).values()].sort(
    (a, b) => a.start - b.start,
  );
}
