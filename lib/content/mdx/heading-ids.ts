import GithubSlugger, { slug } from "github-slugger";
import type { Heading, Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { isElement, propertyOf } from "./elements";
import { headingId, headingText } from "./tree";

/** The ids of a lesson page's own elements. */
const pageIds = [
  ...["account-name", "search-results", "main", "site-footer"],
  ...["lesson-text", "lesson-challenges", "lesson-missions", "footnote-label"],
];

/** The id of a heading: the one that it was given, or else the one that its author wrote. */
export function idOfHeading(node: Heading): string | null {
  const given = node.data?.hProperties?.id;
  return typeof given === "string" ? given : (writtenId(node) ?? null);
}

/**
 * Gives an id to each heading that has none, or has one that is taken. It is the id that GitHub
 * would generate, with a further number if the page uses that for something else.
 * @param reserved ids that no heading may have
 * @returns a map from the preferred id to the actual one, where the two differ
 */
export function generateHeadingIds(tree: Root, reserved: readonly string[]): Map<string, string> {
  const taken = new Set(reserved);
  const slugger = new GithubSlugger();
  const preferredIds = new Map<Heading, string>();
  visit(tree, (node) => {
    const id = writtenId(node);
    if (node.type === "heading" && (!id || taken.has(id))) {
      const text = headingText(node);
      preferredIds.set(node, id ?? slugger.slug(slug(text) ? text : "section"));
    }
    if (id) taken.add(id);
    if (node.type === "footnoteDefinition")
      taken.add(`fn-${node.identifier}`).add(`fnref-${node.identifier}`);
  });
  for (const id of pageIds) taken.add(id);
  const allPreferredIds = new Set(preferredIds.values());
  const renamed = new Map<string, string>();
  for (const [node, preferredId] of preferredIds) {
    let id = preferredId;
    for (let number = 1; taken.has(id) || (id !== preferredId && allPreferredIds.has(id)); number++)
      id = `${preferredId}-${number}`;
    taken.add(id);
    if (id !== preferredId) renamed.set(preferredId, id);
    node.data = { ...node.data, hProperties: { ...node.data?.hProperties, id } };
  }
  return renamed;
}

/** The id that the author gave to a heading, a fold or an HTML element. */
export function writtenId(node: Nodes): string | undefined {
  if (node.type === "heading") return /^\s*(\S+)/.exec(headingId(node).written ?? "")?.[1];
  if (node.type !== "mdxJsxFlowElement" && node.type !== "mdxJsxTextElement") return undefined;
  return isElement(node, "Fold") || /^[a-z]/.test(node.name ?? "")
    ? propertyOf(node, "id")
    : undefined;
}

/** Remark plugin: moves the id at a heading's end (see tree.ts) into its attributes. */
export function placeHeadingIds() {
  return (tree: Root): void => {
    visit(tree, "heading", (node) => {
      const id = idOfHeading(node);
      const { index } = headingId(node);
      if (!id || index < 0) return;
      node.children.splice(index, 1);
      const last = node.children.at(-1);
      if (last?.type === "text") last.value = last.value.trimEnd();
      node.data = { ...node.data, hProperties: { ...node.data?.hProperties, id } };
    });
  };
}
