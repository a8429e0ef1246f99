import type { Root } from "mdast";
import remarkCjkFriendly from "remark-cjk-friendly/parseOnly";
import remarkGfm from "remark-gfm";
import remarkParse from "remark-parse";
import { unified } from "unified";
import { visit } from "unist-util-visit";
import type { ContentIssue } from "../check/issue";
import { expandShorthand } from "../mdx/shorthand";
import { gfmOptions } from "../mdx/tree";

const parser = unified().use(remarkParse).use(remarkGfm, gfmOptions).use(remarkCjkFriendly);

/**
 * Reads a `.md` file into the kind of tree that the MDX parser gives.
 * @param body the text with its front matter blanked
 */
export function parseMarkdown(_file: string, body: string): { tree: Root; issues: ContentIssue[] } {
  const tree = parser.parse(body);
  expandShorthand()(tree);
  visit(tree, "html", (node) => {
    Object.assign(node, { type: "text", value: node.value.startsWith("<!--") ? "" : node.value });
  });
  return { tree, issues: [] };
}
