import type { Nodes, Root, Text } from "mdast";
import { visit } from "unist-util-visit";
import { findChineseWraps, removeChineseWraps } from "@/lib/i18n/line-wraps";
import { isJsx } from "../mdx/elements";

const inlineParent = /^(?:emphasis|strong|delete|link|linkReference|mdxJsxTextElement)$/;

/** Remark plugin: removes the line endings at which Chinese was wrapped, also beside bold text or a link. */
export function joinChinese() {
  return (tree: Root): void => {
    visit(tree, (node) => {
      if (node.type === "image") node.alt &&= removeChineseWraps(node.alt);
      for (const attribute of isJsx(node) ? node.attributes : [])
        if (isLabel(attribute)) attribute.value = removeChineseWraps(attribute.value);
      if ("children" in node && !isInline(node)) joinLines(node);
    });
  };
}

const isInline = ({ type }: Nodes): boolean => type === "text" || inlineParent.test(type);

function isLabel(attribute: { name?: string; value?: unknown }): attribute is { value: string } {
  return (
    /^(?:title|caption|alt|label)$/.test(attribute.name ?? "") &&
    typeof attribute.value === "string"
  );
}

function joinLines(block: Extract<Nodes, { children: unknown }>): void {
  let paragraph = "";
  const offsets = new Map<Text, number>();
  function add(node: Nodes): void {
    if (node.type === "text") {
      offsets.set(node, paragraph.length);
      paragraph += node.value;
    } else if (isInline(node) && "children" in node) node.children.forEach(add);
    // Code and formulas are spaced like a Latin word.
    else paragraph += "x";
  }
  block.children.forEach(add);
  for (const { start, end } of findChineseWraps(paragraph).reverse()) {
    for (const [node, offset] of offsets) {
      const from = Math.max(start - offset, 0);
      const to = Math.max(end - offset, 0);
      node.value = node.value.slice(0, from) + node.value.slice(to);
    }
  }
}
