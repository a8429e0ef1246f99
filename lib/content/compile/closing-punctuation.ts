import type { Root } from "mdast";
import { visit } from "unist-util-visit";

const closing = /^[，。、；：？！）》」』”’,.;:?!)]+/u;

/**
 * Remark plugin: gives a <Term> or a <Formula> the punctuation after it. Browsers may break a line
 * after either, whatever follows, and the next line would then begin with a full stop.
 */
export function attachClosingPunctuation() {
  return (tree: Root): void => {
    visit(tree, "mdxJsxTextElement", (node, index, parent) => {
      const next = parent?.children[(index ?? 0) + 1];
      if (!["Term", "Formula"].includes(node.name ?? "") || next?.type !== "text") return;
      const signs = closing.exec(next.value)?.[0];
      if (!signs) return;
      next.value = next.value.slice(signs.length);
      node.attributes.push({ type: "mdxJsxAttribute", name: "closing", value: signs });
    });
  };
}
