import { slug } from "github-slugger";
import type { Heading, Nodes, Parents, Root } from "mdast";
import { toString } from "mdast-util-to-string";
import { SKIP, visit } from "unist-util-visit";
import { curlyQuotes } from "../mdx/curly-quotes";
import { writtenId } from "../mdx/heading-ids";
import { headingText } from "../mdx/tree";

export interface Title {
  readonly text: string | undefined;
  /** The heading that was taken out of the text, because the page shows it as its title. */
  readonly heading?: Heading;
}

/**
 * Finds a lesson's title, and takes its heading out of the tree. A heading in the middle of the text
 * stays there, because it also begins a section.
 * @param stated the title in the front matter
 */
export function takeTitle(tree: Root, stated: string | undefined): Title {
  const found: { heading: Heading; parent: Parents; isAtTop: boolean }[] = [];
  let isAtTop = true;
  visit(tree, (node, _index, parent) => {
    if (node.type === "root" || isWrapper(node)) return undefined;
    if (node.type === "heading" && parent && headingText(node))
      found.push({ heading: node, parent, isAtTop });
    if (!node.type.endsWith("Expression") && toString(node, { includeImageAlt: false }).trim())
      isAtTop = false;
    return SKIP;
  });
  const [first, ...others] = found;
  if (!first) return { text: stated };
  const { heading, parent } = first;
  const words = curlyQuotes(headingText({ ...heading, children: withoutBadges(heading) }));
  const isOnlyH1 = heading.depth === 1 && others.every((other) => other.heading.depth > 1);
  const isSection = heading.depth > 1 && writtenId(heading) !== undefined;
  const isTitle = stated === undefined || (slug(stated) === slug(words) && !isSection);
  if (!isTitle || !(first.isAtTop || isOnlyH1)) return { text: stated ?? words };
  // A title is plain text, so a logo or a badge in the heading stays in the text.
  const images = heading.children.filter(isImage);
  const rest =
    images.length > 0 ? [{ type: "paragraph", children: images, position: heading.position }] : [];
  const siblings = parent.children as Nodes[];
  siblings.splice(siblings.indexOf(heading), 1, ...(rest as Nodes[]));
  return { text: stated ?? words, heading };
}

/** A README centers its title with such an element. A heading in a fold or a list is never the title. */
const isWrapper = (node: Nodes): boolean =>
  node.type === "mdxJsxFlowElement" && /^(?:div|center|header|section)$/.test(node.name ?? "");

const isImage = (node: Nodes): boolean =>
  node.type === "image" || (node.type === "link" && node.children.every(isImage));

function withoutBadges({ children }: Heading): Heading["children"] {
  const words = children.filter((child) => !isImage(child));
  return toString(words).trim() ? words : children;
}
