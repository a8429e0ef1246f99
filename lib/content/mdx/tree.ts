import { createProcessor } from "@mdx-js/mdx";
import type { Heading as HeadingNode, Nodes, Root } from "mdast";
import remarkGfm from "remark-gfm";
import { remarkMdxFormulas } from "../formulas/in-mdx";
import { plainText } from "../formulas/plain-text";
import { expandShorthand } from "./shorthand";

/**
 * Authors write `## Title {#id}`, but MDX parses braces as JavaScript, and `#id` is not valid there. So this turns
 * the id into an MDX comment on the same line. Code blocks are left alone.
 */
export function markHeadingIds(body: string): string {
  let fence: string | null = null;
  return body
    .split("\n")
    .map((line) => {
      const mark = /^\s*(`{3,}|~{3,})/.exec(line)?.[1];
      if (mark) {
        if (!fence) fence = mark;
        else if (mark.startsWith(fence)) fence = null;
        return line;
      }
      return fence ? line : line.replace(/^(#{1,6}\s.*?)\s*\{#([^}]*)\}\s*$/, "$1 {/*#$2*/}");
    })
    .join("\n");
}

/** A single tilde does not strike text out, because Chinese uses it for ranges (5~10 分钟，20~30 个). */
export const gfmOptions = { singleTilde: false };

/** A new parser, to which more syntax can be added. */
export function mdxParser() {
  return createProcessor({ remarkPlugins: [[remarkGfm, gfmOptions], remarkMdxFormulas] });
}

const parser = mdxParser();

/** Parses a body whose heading ids are marked. Throws the parser's VFileMessage, with line and column. */
export function parseMdx(markedBody: string): Root {
  const tree = parser.parse(markedBody) as Root;
  expandShorthand()(tree);
  return tree;
}

/** The id at a heading's end, and the index of the child that holds it. Null and -1 if it has none. */
export function headingId(node: HeadingNode): { written: string | null; index: number } {
  const index = node.children.length - 1;
  const last = node.children[index] as Nodes | undefined;
  const id = last?.type === "mdxTextExpression" ? /^\/\*#(.*)\*\/$/.exec(last.value) : null;
  return id ? { written: id[1] ?? "", index } : { written: null, index: -1 };
}

/** The heading's words without its id and its comments. */
export function headingText(node: HeadingNode): string {
  return plainText(node).trim();
}

/** The nodes between a heading and the next one. */
export function sectionOf({ children }: Root, id: string): Root["children"] {
  const start = children.findIndex(
    (node) => node.type === "heading" && headingId(node).written === id,
  );
  const end = children.findIndex((node, index) => index > start && node.type === "heading");

  return start < 0 ? [] : children.slice(start + 1, end < 0 ? undefined : end);
}
