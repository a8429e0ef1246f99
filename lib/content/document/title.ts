import type { Heading, Nodes, Parents, Root } from "mdast";
import { toString } from "mdast-util-to-string";
import { SKIP, visit } from "unist-util-visit";
import { curlyQuotes } from "../schema/curly-quotes";
import { isElement } from "../mdx/elements";
import { writtenId } from "../mdx/heading-ids";
import { headingId, headingText } from "../mdx/tree";

export interface Title {
  readonly text: string | undefined;
  /** The heading that was taken out of the text, because the page shows it as its title. */
  readonly heading?: Heading;
}

/**
 * Finds a lesson's title, and takes its heading out of the tree. A heading in the middle of the text
 * stays there, because it also begins a section.
 * @param statedTitle the title in the front matter
 */
export function takeTitle(tree: Root, statedTitle: string | undefined): Title {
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
  if (!first) return { text: statedTitle };
  const { heading, parent } = first;
  const headingWords = curlyQuotes(titleIn(heading));
  const isOnlyH1 = heading.depth === 1 && others.every((other) => other.heading.depth > 1);
  const isSection = heading.depth > 1 && writtenId(heading) !== undefined;
  const isTitle =
    statedTitle === undefined ||
    (normalizeTitle(statedTitle) === normalizeTitle(headingWords) && !isSection);
  if (!isTitle || !(first.isAtTop || isOnlyH1)) return { text: statedTitle ?? headingWords };
  const { index } = headingId(heading);
  const children = heading.children.filter((child, at) => at !== index && staysInText(child));
  const leftoverParagraph =
    children.length > 0 ? [{ type: "paragraph", children, position: heading.position }] : [];
  const siblings = parent.children as Nodes[];
  siblings.splice(siblings.indexOf(heading), 1, ...(leftoverParagraph as Nodes[]));
  return { text: statedTitle ?? headingWords, heading };
}

/** A README centers its title with such an element. A heading in a fold or a list is never the title. */
const isWrapper = (node: Nodes): boolean =>
  node.type === "mdxJsxFlowElement" && /^(?:div|center|header|section)$/.test(node.name ?? "");

const isImage = (node: Nodes): boolean =>
  node.type === "image" || (node.type === "link" && node.children.every(isImage));

/** A title is plain text. The heading's other parts stay in the lesson, where they are shown or checked. */
const staysInText = (node: Nodes): boolean =>
  isImage(node) ||
  node.type === "footnoteReference" ||
  (node.type === "mdxTextExpression" && !/^\s*\/\*[^]*\*\/\s*$/.test(node.value)) ||
  (node.type === "mdxJsxTextElement" && node.children.length === 0 && !isBreak(node));

const isBreak = (node: Nodes): boolean => node.type === "break" || isElement(node, "br");

/** An image's alt text is the title only if the heading has no other words. */
function titleIn(heading: Heading): string {
  const children = heading.children
    .filter((child) => !isImage(child))
    .map((child) => (isBreak(child) ? { type: "text" as const, value: " " } : child));
  return (headingText({ ...heading, children }) || headingText(heading)).replace(/ +/g, " ");
}

/** Titles that differ only in case and punctuation are the same. C, C++ and C# are not. */
const normalizeTitle = (title: string): string =>
  title.toLowerCase().replace(/[^\p{L}\p{N}+#]/gu, "");
