import type { Root } from "mdast";
import { visit } from "unist-util-visit";

/** Remark plugin: keeps a browser's translator away from the names of keys, as from code. */
export function markKeysUntranslatable() {
  return (tree: Root): void => {
    visit(tree, "mdxJsxTextElement", (node) => {
      if (node.name === "kbd")
        node.attributes.push({ type: "mdxJsxAttribute", name: "translate", value: "no" });
    });
  };
}
