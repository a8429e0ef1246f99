import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { isElement } from "../mdx/elements";
import { mapHeadingLevels } from "../mdx/heading-levels";

/** Remark plugin: fits a lesson's headings below the page's title, and gives each table a frame that scrolls. */
export function layOutLesson() {
  return (tree: Root): void => {
    for (const [heading, level] of mapHeadingLevels(tree)) heading.depth = level;
    visit(tree, (node, index, parent) => {
      const isTable = node.type === "table" || isElement(node, "table");
      if (!isTable || !parent || index === undefined || isElement(parent, "Table")) return;
      const frame = { type: "mdxJsxFlowElement", name: "Table", attributes: [], children: [node] };
      (parent.children as Nodes[])[index] = frame as Nodes;
    });
  };
}
