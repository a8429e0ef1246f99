import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import type { TextLinks } from "../model/assets";

/** Remark plugin: applies {@link TextLinks}. */
export function placeLinks(links: TextLinks) {
  return (tree: Root): void => {
    visit(tree, "link", (node, index, parent) => {
      const url = Object.hasOwn(links, node.url) ? links[node.url] : node.url;
      if (url) node.url = url;
      if (url || !parent || index === undefined) return;
      (parent.children as Nodes[]).splice(index, 1, ...node.children);
      return index;
    });
  };
}
