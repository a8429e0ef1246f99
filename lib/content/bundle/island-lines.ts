import type { Nodes, Root } from "mdast";
import { SKIP, visit } from "unist-util-visit";
import { element } from "../markdown/nodes";
import { isElement, isJsx } from "../mdx/elements";

/**
 * Puts the islands that are written on one line into a block, which is spaced like a paragraph.
 * Inside the author's own elements and components, the layout is up to them.
 */
export function wrapIslandLines(tree: Root): void {
  visit(tree, (parent) => {
    if (isJsx(parent) && !isElement(parent, "Callout", "Fold")) return SKIP;
    const hasBlocks = /^(?:root|blockquote|mdxJsxFlowElement)$/.test(parent.type);
    const isLoose = parent.type === "listItem" && parent.children.length > 1;
    if ("children" in parent && (hasBlocks || isLoose))
      parent.children = groupByLine(parent.children) as never;
    return undefined;
  });
}

function groupByLine(nodes: readonly Nodes[]): Nodes[] {
  const blocks: Nodes[] = [];
  let line: { readonly place: string; readonly islands: Nodes[] } | undefined;
  for (const node of nodes.flatMap(unwrapIslands)) {
    const place = JSON.stringify(node.data?.origin);
    if (!node.data?.isIsland) {
      blocks.push(node);
      line = undefined;
    } else if (line?.place === place) line.islands.push({ type: "text", value: " " }, node);
    else {
      const block = element("div", { "data-islands": "true" }, [node], node);
      blocks.push(block);
      line = { place, islands: block.children };
    }
  }
  return blocks;
}

/** MDX removes a paragraph that has only elements, and its spacing with it. */
function unwrapIslands(node: Nodes): Nodes[] {
  if (node.type !== "paragraph") return [node];
  const parts = node.children.filter((child) => child.type !== "text" || child.value.trim() !== "");
  return parts.length > 0 && parts.every(({ data }) => data?.isIsland) ? parts : [node];
}
