import type { Heading, Root } from "mdast";
import { SKIP, visit } from "unist-util-visit";
import { isElement } from "./elements";

/**
 * The page's title is its only first-level heading. This maps the levels that a text uses, in their
 * order, to 2, 3 and so on, so that none is skipped. A tour's steps are always at level 2.
 */
export function mapHeadingLevels(tree: Root): Map<Heading, Heading["depth"]> {
  const headings: Heading[] = [];
  visit(tree, (node) => {
    if (node.type === "heading") headings.push(node);
    return isElement(node, "Tour") ? SKIP : undefined;
  });
  const hasTour = tree.children.some((node) => isElement(node, "Tour"));
  const used = [
    ...new Set([...headings.map(({ depth }) => depth), ...(hasTour ? [2] : [])]),
  ].sort();
  return new Map(
    headings.map((node) => [node, Math.min(used.indexOf(node.depth) + 2, 6) as Heading["depth"]]),
  );
}
