import type { Root } from "mdast";
import { visit } from "unist-util-visit";

/** Remark plugin: tells a browser not to translate the names of keys in `<kbd>`. */
export function markKeysUntranslatable() {
  return (tree: Root): void => {
    visit(tree, "mdxJsxTextElement", (node) => {
      if (node.name === "kbd")
        node.attributes.push({ type: "mdxJsxAttribute", name: "translate", value: "no" });
    });
  };
}
