import type { Nodes, Root } from "mdast";
import type { ContentIssue } from "../issues/issue";
import { propertyOf } from "../mdx/elements";

/** A tree in one line, such as `p(a strong(b)) Fold:Title(p(c))`, and then each issue as `level@line`. */
export function sketch({ tree, issues }: { tree: Root; issues: readonly ContentIssue[] }): string {
  return [
    ...tree.children.map(sketchOf),
    ...issues.map(({ level, line }) => `${level}@${line}`),
  ].join(" ");
}

const short: Record<string, string> = {
  paragraph: "p",
  listItem: "li",
  blockquote: "quote",
  emphasis: "em",
};

function sketchOf(node: Nodes): string {
  if (node.type === "text") return node.value;
  const content =
    "children" in node ? node.children.map(sketchOf).join("") : "value" in node ? node.value : "";
  return `${nameOf(node)}(${content})`;
}

function nameOf(node: Nodes): string {
  const named = (...parts: unknown[]): string => parts.filter(Boolean).join(":");
  switch (node.type) {
    case "mdxJsxFlowElement":
    case "mdxJsxTextElement": {
      const shown = ["kind", "title", "value", "colSpan", ...(node.name === "span" ? ["id"] : [])];
      const isOpen = node.attributes.some((each) => "name" in each && each.name === "open");
      return named(node.name, ...shown.map((name) => propertyOf(node, name)), isOpen && "open");
    }
    case "heading":
      return `h${node.depth}`;
    case "link":
      return named("link", node.url);
    case "image":
      return named("image", node.url, node.alt, node.data?.hProperties?.width);
    case "code":
      return named("code", node.lang);
    case "mdxTextExpression":
      return "";
    default:
      return node.data?.hName ?? short[node.type] ?? node.type;
  }
}
