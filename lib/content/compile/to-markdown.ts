/** Writes a text's tree back as Markdown. Unlike the source, the result has only what the page has. */
import type { Nodes, Root } from "mdast";
import { mathToMarkdown } from "mdast-util-math";
import { toMarkdown, type Handle, type Options } from "mdast-util-to-markdown";
import remarkCjkFriendly from "remark-cjk-friendly";
import remarkGfm from "remark-gfm";
import { unified } from "unified";
import { visit } from "unist-util-visit";
import { propertyOf, readQuotedText, type JsxElement } from "../mdx/elements";
import { gfmOptions } from "../mdx/tree";

const plugins = unified()
  .use(remarkGfm, { ...gfmOptions, tablePipeAlign: false })
  .use(remarkCjkFriendly)
  .freeze();
const { toMarkdownExtensions } = plugins.data() as { toMarkdownExtensions: Options[] };

/** An island's component runs only on the page, so only its children are written. */
function writeElement(node: JsxElement, content: string): string {
  const { name, attributes, data } = node;
  const wrapsIslands = attributes.some((each) => "name" in each && each.name === "data-islands");
  if (!name || data?.isIsland || wrapsIslands)
    return node.type === "mdxJsxFlowElement" ? content.trim() : content;
  if (data?.isAnswer && name !== "details")
    return `<details><summary>${propertyOf(node, "title")}</summary>${content}</details>`;
  const props = attributes.flatMap((each) =>
    "name" in each && typeof each.value === "string"
      ? ` ${each.name}="${each.value.replaceAll('"', "&quot;")}"`
      : [],
  );
  if (data?.isUnshown) props.push(" hidden");
  const start = `<${name}${props.join("")}`;
  return content.trim() ? `${start}>${content}</${name}>` : `${start} />`;
}

const writeExpression: Handle = (node) => readQuotedText(node).join("");

const options: Options = {
  bullet: "-",
  extensions: [...toMarkdownExtensions, mathToMarkdown()],
  handlers: {
    mdxFlowExpression: writeExpression,
    mdxTextExpression: writeExpression,
    mdxJsxFlowElement: (node, _parent, state, info) =>
      writeElement(node, `\n\n${state.containerFlow(node, info)}\n\n`),
    mdxJsxTextElement: (node, _parent, state, info) =>
      writeElement(node, state.containerPhrasing(node, info)),
  },
};

/** @param tree the tree after its code has run. It is not changed */
export function writeMarkdown(tree: Root): string {
  const copy = structuredClone(tree);
  removeUnusedDefinitions(copy);
  // The Markdown reader stores an inline HTML element, such as <kbd>, as emphasis with a name.
  visit(copy, "emphasis", (node) => {
    const name = node.data?.hName;
    if (name) Object.assign(node, { type: "mdxJsxTextElement", name, attributes: [] });
  });
  return toMarkdown(copy, options);
}

/** Some authors write a comment as a link definition or footnote that nothing refers to. */
function removeUnusedDefinitions(tree: Root): void {
  const used = new Set<string>();
  visit(tree, (node) => {
    if ("identifier" in node && node.type.endsWith("Reference")) used.add(node.identifier);
  });
  const isKept = (node: Nodes): boolean => !("identifier" in node) || used.has(node.identifier);
  visit(tree, (node) => {
    if ("children" in node) node.children = node.children.filter(isKept) as never;
  });
}
