import type { Root } from "mdast";
import { visit } from "unist-util-visit";

const closing = /^[，。、；：？！）》」』”’,.;:?!)]+/u;

/**
 * Remark plugin: gives a <Term> the punctuation behind it. A term is a button, and browsers break lines after a button,
 * whatever follows; held together, no line begins with a full stop.
 */
export function closingPunctuation() {
  return (tree: Root): void => {
    visit(tree, "mdxJsxTextElement", (node, index, parent) => {
      const next = parent?.children[(index ?? 0) + 1];
      if (node.name !== "Term" || next?.type !== "text") return;
      const signs = closing.exec(next.value)?.[0];
      if (!signs) return;
      next.value = next.value.slice(signs.length);
      node.attributes.push({ type: "mdxJsxAttribute", name: "closing", value: signs });
    });
  };
}
