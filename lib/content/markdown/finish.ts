/** The last steps of reading, on a tree whose marks have all been replaced. */
import type { Image, Root } from "mdast";
import { SKIP, visit } from "unist-util-visit";
import { isElement } from "../mdx/elements";
import { expandShorthand } from "../mdx/shorthand";
import { readDefinitionLists } from "./definition-lists";
import type { Dialect, Extension } from "../schema/dialects";
import { withEmoji } from "./emoji";
import { layOut } from "./layout";
import { setSize } from "./links";
import { childrenOf, filler, isAdjacent, linesOf, type Item } from "./nodes";
import { quoted, type Reading } from "./reading";
import { reportUnshownText } from "./unshown-text";

declare module "mdast" {
  interface Data {
    /** Is true on a fold or callout that was written in another syntax. Such a fold's id is generated. */
    isConverted?: boolean;
    /** Is true on such a fold if it starts closed, because it may hold an answer. */
    isAnswer?: boolean;
  }
  interface RootData {
    /** Is true if the tree was read from a `.md` file. */
    isMarkdown?: boolean;
    /** The dialect that shaped the tree. It is absent from MDX that has no other tool's syntax. */
    dialect?: Dialect;
  }
}

/** With this line, a text asks to show its line endings as line breaks. The import adds it to Obsidian's notes. */
export const lineBreaksComment = "<!-- breaks: true -->";

/** Matches the URL of an image that GitHub or MkDocs shows only in a dark theme. */
export const darkOnly = /#(?:gh-dark-mode-only|only-dark)$/;
export const lightOnly = /#(?:gh-light-mode-only|only-light)$/;

export function finishTree(read: Root, reading: Reading): Root {
  if (!reading.isMdx) reportUnshownText(read, reading);
  expandShorthand()(read);
  const tree = layOut(read)[0] as Root;
  const footnotes = new Set<string>();
  visit(tree, "footnoteReference", ({ identifier }) => void footnotes.add(identifier));
  const takenFoldIds = new Set(reading.source.match(/folded-\d+/g));
  const twins = darkTwins(tree);
  let folds = 0;
  const keepsLineBreaks = !reading.isMdx && reading.source.split("\n").includes(lineBreaksComment);
  if (!reading.isMdx) reportFoldedFootnotes(tree, reading);

  const has = (extension: Extension): boolean => !reading.isMdx && reading.has(extension);

  const tidy = (node: Item): void => {
    if (node.type === "text" && has("emoji")) node.value = withEmoji(node.value);
    if (node.type === "image") node.alt &&= node.alt.replaceAll(filler, "").trim();
    if (node.type === "image" && has("image-sizes")) takeSizeFromAlt(node);
    if (node.type === "image" || node.type === "link")
      node.title &&= node.title.replaceAll(filler, "");
    if (node.type === "inlineCode" || node.type === "math" || node.type === "inlineMath")
      node.value = node.value.replaceAll(filler, "");

    if (!("children" in node)) return;
    if (node.type !== "mark" && isElement(node, "Fold") && node.data?.isConverted) {
      while (takenFoldIds.has(`folded-${++folds}`));
      node.attributes.unshift({ type: "mdxJsxAttribute", name: "id", value: `folded-${folds}` });
    }

    const kept = childrenOf(node).flatMap((child): Item[] => {
      if (reading.isMdx) return [child];
      // Some authors write comments as footnotes that nothing refers to.
      if (child.type === "footnoteDefinition" && !footnotes.has(child.identifier)) return [];
      if (child.type === "definition") return [];
      if (child.type === "image" && twins.has(child)) return [];
      if (
        child.type !== "link" ||
        !/^(?:javascript|vbscript|data):/i.test(child.url.replace(/[\0- ]/g, ""))
      )
        return [child];
      reading.warn(
        child,
        `the link to ${quoted(child.url)} could run a script, so only its text is shown`,
      );
      return child.children;
    });

    (node.children as Item[]) = has("definition-lists")
      ? readDefinitionLists(joinTexts(kept))
      : joinTexts(kept);
    if (keepsLineBreaks) (node.children as Item[]) = withLineBreaks(childrenOf(node));
    if (!reading.isMdx) continueNumbering(childrenOf(node));
    // A tight list would run two paragraphs of an item together.
    if (!reading.isMdx && node.type === "listItem") {
      node.spread ||= node.children.some(
        ({ type }, index) => type === "paragraph" && node.children[index - 1]?.type === type,
      );
    }

    childrenOf(node).forEach(tidy);
  };

  tidy(tree);
  const { dialect } = reading;
  tree.data = { ...tree.data, dialect, ...(!reading.isMdx && { isMarkdown: true }) };
  return tree;
}

/** Footnotes are listed at the end of the page, where no fold hides them. */
function reportFoldedFootnotes(tree: Root, reading: Reading): void {
  const citedInFolds = new Set<string>();
  const citedOpenly = new Set<string>();
  visit(tree, (node) => {
    if (node.type === "footnoteReference") citedOpenly.add(node.identifier);
    if (!node.data?.isAnswer) return undefined;
    visit(node, "footnoteReference", ({ identifier }) => void citedInFolds.add(identifier));
    return SKIP;
  });
  visit(tree, "footnoteDefinition", (node) => {
    if (citedInFolds.has(node.identifier) && !citedOpenly.has(node.identifier)) {
      reading.warn(
        node,
        `the footnote [^${node.label}] is cited only in a closed fold, but is shown at the end of the page. If it gives an answer away, move its text into the fold`,
      );
    }
  });
}

/** The images that are the dark version of a light one beside them, which serves both themes. */
function darkTwins(tree: Root): Set<Image> {
  const twins = new Set<Image>();
  let unpaired: Image | undefined;
  visit(tree, "image", (image) => {
    const distance = (image.position?.start.offset ?? 0) - (unpaired?.position?.end.offset ?? 0);
    // Two images count as side by side if fewer than 400 characters lie between them.
    const pair = unpaired && distance < 400 ? [unpaired, image] : [];
    const dark = pair.find(({ url }) => darkOnly.test(url));
    const isPair = dark && pair.some(({ url }) => lightOnly.test(url));
    if (isPair) twins.add(dark);
    unpaired = isPair ? undefined : image;
  });
  return twins;
}

/** Obsidian writes an image's size after its text, as in `![Tree|300x200](a.png)`. */
function takeSizeFromAlt(image: Image): void {
  const [size, width, height] = /\| *(\d+)(?:x(\d+))?$/.exec(image.alt ?? "") ?? [];
  if (!size) return;
  image.alt = image.alt?.slice(0, -size.length).trim();
  setSize(image, { width, height });
}

function withLineBreaks(nodes: Item[]): Item[] {
  if (!nodes.some((node) => node.type === "text" && node.value.includes("\n"))) return nodes;
  return linesOf(nodes)
    .filter((line) => line.length > 0)
    .flatMap((line, index): Item[] => (index > 0 ? [{ type: "break" }, ...line] : line));
}

/** A fold that touches the list items above and below it does not restart their numbers. */
function continueNumbering(nodes: readonly Item[]): void {
  nodes.forEach((list, index) => {
    const above = nodes[index - 2];
    const fold = nodes[index - 1];
    if (list.type !== "list" || above?.type !== "list" || !list.ordered || !above.ordered) return;
    if (fold?.type === "mdxJsxFlowElement" && isAdjacent(above, fold) && isAdjacent(fold, list))
      list.start = (above.start ?? 1) + above.children.length;
  });
}

/** Joins adjacent texts, and removes what stood in for comments. */
function joinTexts(nodes: readonly Item[]): Item[] {
  const joined: Item[] = [];
  for (const node of nodes) {
    const last = joined.at(-1);
    if (node.type !== "text") joined.push(node);
    else if (last?.type !== "text")
      joined.push({ ...node, value: node.value.replaceAll(filler, "") });
    else {
      last.value += node.value.replaceAll(filler, "");
      if (last.position && node.position)
        last.position = { ...last.position, end: node.position.end };
    }
  }
  return joined;
}
