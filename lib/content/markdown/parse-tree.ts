import type { Root } from "mdast";
import type { ContentIssue } from "../issues/issue";
import { normalizeSpaces } from "../files/decode";
import type { Dialect } from "../schema/dialects";
import { endAutolinks } from "../mdx/autolinks";
import { readOtherToolsInMdx } from "./in-mdx";
import { parseMarkdown } from "./parse";
import { markHeadingIds, parseMdx } from "../mdx/tree";
import { parseForgivingly } from "../mdx/syntax";
import { isMarkdownFile } from "../files/text-file";

export interface Parsed<T> {
  /** Absent when the text cannot be used at all. */
  readonly document?: T;
  readonly issues: readonly ContentIssue[];
}

export interface ParsedTree {
  readonly body: string;
  readonly tree: Root;
  /** The text as written. */
  readonly written: string;
}

/** Parses Markdown or MDX, as the file's name says. It runs no code. */
export function parseTree(file: string, source: string, dialect?: Dialect): Parsed<ParsedTree> {
  const written = normalizeSpaces(source);
  if (isMarkdownFile(file)) {
    const { tree, issues } = parseMarkdown(file, written, dialect);
    return { document: { body: written, tree, written }, issues };
  }
  const { body, tree, issues } = parseForgivingly(file, markHeadingIds(written), parseMdx);
  if (!tree) return { issues };
  const read = endAutolinks(body, (text) => (text === body ? tree : parseMdx(text)));
  const shown = readOtherToolsInMdx(file, read.body, read.tree, dialect);
  return {
    document: { body: read.body, tree: shown.tree, written },
    issues: [...issues, ...shown.issues],
  };
}
