/** Reads a parsed tree from top to bottom, and puts the nodes between two marks into a container. */
import type { Code, Root } from "mdast";
import { blockAttributes, inlineAttributes } from "./attributes";
import {
  argumentsOf,
  buildContainer,
  containerMeaning,
  hidesContent,
  isCallout,
} from "./containers";
import { withHeadingAsTitle, type Container } from "./containers";
import { rules, type Builder, type Rule } from "./rules";
import { readFence } from "./fences";
import { readHtml } from "./html";
import { blockTags, isBlock } from "./layout";
import { childrenOf, filler, gap, isAdjacent, isBlank, text, withChildren } from "./nodes";
import type { Closing, Item, Mark, Opening, Placed } from "./nodes";
import { isMultiplication, restoreMultiplicationSigns } from "./multiplication-signs";
import { readQuote } from "./quotes";
import { lineOf, quoted, type Reading } from "./reading";
import { noteReference } from "./references";
import { readTag, strayClosing, tagName } from "./tags";
import { warnUnshown } from "./unshown-text";

export const deepestNesting = 100;

/** A container that has not been closed yet. */
interface Frame {
  readonly opening?: Opening;
  readonly items: Item[];
  /** The number of its items when an inner container with the same fence was first closed. */
  sharedEnd?: number;
}

export function readBlocks(tree: Root, reading: Reading): Root {
  return withChildren(tree, new BlockReader(reading).read(tree.children)) as Root;
}

function isMark<Name extends keyof typeof rules | "lineEnd">(
  node: Item | undefined,
  rule: Name,
): node is Mark & { rule: Name } {
  return node?.type === "mark" && node.rule === rule;
}

class BlockReader implements Builder {
  readonly reading: Reading;
  #depth = 0;
  /** Closings whose opening is further out, such as a `:::` that is indented below a list item. */
  #strays: Item[] = [];
  /** The titles that `<summary>` elements have given, until their `<details>` is closed. */
  readonly #summaries = new WeakSet<Item>();

  constructor(reading: Reading) {
    this.reading = reading;
  }

  build(container: Container, children: readonly Item[]): Item[] {
    return buildContainer(container, children, this.reading, (items) => this.read(items));
  }

  open(key: string, end: string, container: Container, mayIndent = false): Opening {
    const build = (children: Item[], closing: Placed | undefined): Item[] => {
      const message = `${quoted(container.value)} is not closed. Add ${end} after its text`;
      const isSummary = key === "</summary";
      // As on GitHub, a <details> that is in no list or quote may run to the end of the file.
      const endsFile = key === "</details" && this.#depth === 1;
      if (!closing && !endsFile && (isSummary || hidesContent(containerMeaning(container))))
        this.reading.reportUnclearEnd(container, message);
      else if (!closing) this.reading.warn(container, message);
      else if (key.startsWith(":") && isCallout(containerMeaning(container)))
        this.reading.hasCallout = true;

      const start = container.position?.start;
      const position = start && {
        start,
        end:
          (closing ?? children.findLast((child) => child.position) ?? container).position?.end ??
          start,
      };
      if (isSummary) {
        const summary = withChildren({ type: "paragraph", position }, closing ? children : []);
        this.#summaries.add(summary);
        return [summary];
      }
      const summary = children.find((child) => this.#summaries.has(child));
      const title = summary ? childrenOf(summary) : container.title;
      const content = children.filter((child) => child !== summary);
      return this.build(...withHeadingAsTitle({ ...container, position, title }, content));
    };
    return {
      type: "opening",
      key,
      value: container.value,
      position: container.position,
      mayIndent,
      mayShareEnd: key.startsWith(":") && !hidesContent(containerMeaning(container)),
      build,
    };
  }

  read(items: Item[], parent?: Item): Item[] {
    if (++this.#depth > deepestNesting) throw new RangeError("nested too deeply");
    const outerStrays = this.#strays;
    const strays: Item[] = [];
    // The queue is reversed, so its next node is the last. `frames` is the stack of open containers.
    const queue = items.toReversed();
    const frames: Frame[] = [{ items: [] }];
    const currentItems = (): Item[] => frames.at(-1)?.items ?? [];
    const readNext = (nodes: readonly Item[]): void =>
      nodes.toReversed().forEach((node) => queue.push(node));

    const close = (closing?: Closing): void => {
      const { opening, items: content = [], sharedEnd } = frames.pop() ?? {};
      // In VitePress and HackMD, one ::: ends a box and the boxes inside it.
      const isShared = !closing && opening?.mayShareEnd && sharedEnd !== undefined;
      const after = isShared ? content.splice(sharedEnd) : [];
      const end = isShared ? content.findLast((node) => node.position) : closing;
      for (const node of opening?.build(readHtml(content, this), end) ?? [])
        currentItems().push(node);
      const outside = frames.at(-1);
      if (end && outside && outside.opening?.key === opening?.key)
        outside.sharedEnd ??= outside.items.length;
      for (const node of after) currentItems().push(node);
    };

    const openTags = new Map<string, number>();

    const add = (node: Item): void => {
      if (node.type === "opening") {
        if (frames.push({ opening: node, items: [] }) > deepestNesting)
          throw new RangeError("nested too deeply");
      } else if (node.type === "closing") {
        const index = openingOf(node, frames);
        if (index < 0 && this.#depth > 1) strays.push(node);
        else if (index < 0) strayClosing(node, this.reading).forEach(add);
        else {
          while (frames.length > index + 1) close();
          close(node);
        }
      } else if (node.type === "html" && !countTag(node.value, openTags) && this.#depth > 1)
        strays.push(node);
      else currentItems().push(node);
    };

    let above: Item | undefined;
    for (let node = queue.pop(); node; above = node, node = queue.pop()) {
      const followsMark =
        above?.type === "mark" &&
        isAdjacent(above, node) &&
        (above.rule !== "removedComment" || (node.type === "code" && node.value.startsWith("<")));
      this.#strays = [];

      if (
        this.#isIndented(node) &&
        (followsMark ||
          (this.reading.has("definition-lists") && endsWithDefinition(above)) ||
          frames.some(({ opening }) => opening?.mayIndent))
      ) {
        readNext(this.reading.fragment(node.value, lineOf(node), { hasIndentedCode: false }));
      } else if (
        isMark(node, "line") ||
        (node.type === "paragraph" && this.#isLoose(node, above))
      ) {
        // The tags in these lines can open and close elements around other blocks.
        const end = withChildren({ ...lineEnd, position: node.position }, []);
        if (!isMark(above, "lineEnd") || !isAdjacent(above, node)) add(gap);
        readNext([...restoreMultiplicationSigns(childrenOf(node), this.reading), end]);
      } else if (isMark(node, "lineEnd")) {
        const below = queue.at(-1);
        const continues =
          isAdjacent(node, below) && (isMark(below, "line") || below?.type === "paragraph");
        add(continues ? text("\n") : gap);
      } else if (isMark(node, "indented")) {
        this.#readIndentedBlock(node, queue).forEach(add);
      } else if (isMark(node, "blockAttributes")) {
        const isAbove =
          isAdjacent(above, node) && (above?.type !== "mark" || above.rule === "lineEnd");
        const below = !isAbove && isAdjacent(node, queue.at(-1)) ? this.read(queue.splice(-1)) : [];
        const block = isAbove ? takeBlock(currentItems(), this) : takeBlock(below, this);
        [...below, ...blockAttributes(node, block, this)].forEach(add);
      } else if (isMark(node, "attributes")) {
        const endsHeading = parent?.type === "heading" && queue.length < 2 && queue.every(isBlank);
        inlineAttributes(node, currentItems(), endsHeading, this).forEach(add);
      } else this.#readNode(node).forEach(add);

      this.#strays.forEach(add);
    }

    while (frames.length > 1) close();
    const result = readHtml(currentItems(), this);
    this.#strays = outerStrays;
    for (const stray of strays) outerStrays.push(stray);
    this.#depth--;
    return result;
  }

  #readNode(node: Item): Item[] {
    if (node.type === "mark")
      return (rules as Record<string, Rule>)[node.rule]?.read?.(node, this) ?? [];
    if (node.type === "html") return readTag(node, this);
    if (node.type === "code")
      return node.value.includes(filler) && !node.value.trim() ? [] : readFence(node, this);
    if (node.type === "link" || node.type === "image" || node.type === "definition")
      noteReference(node, this.reading);
    if (isMultiplication(node, this.reading)) {
      this.reading.warn(
        node,
        "two asterisks in this line are read as emphasis, and are not shown. If they are operators, write \\* or put spaces around them",
      );
    }
    if (!("children" in node)) return [node];
    const quote = node.type === "blockquote" ? readQuote(node, this) : undefined;
    return quote ?? [withChildren(node, this.read(childrenOf(node), node))];
  }

  /** Reads one of MkDocs' blocks, and takes its indented content from the queue. */
  #readIndentedBlock(mark: Mark, queue: Item[]): Item[] {
    const { fence = "", rest = "" } = mark.groups;
    const column = mark.position?.start.column ?? 1;
    const content: Item[] = [];
    for (let node; (node = queue.at(-1)); queue.pop()) {
      if (this.#isIndented(node))
        for (const block of this.reading.fragment(node.value, lineOf(node))) content.push(block);
      else if ((node.position?.start.column ?? 1) > column) content.push(node);
      else if (isMark(node, "removedComment")) continue;
      else break;
    }
    const [, types = "", title, after = ""] = /^([^"“]*)(?:["“](.*)["”])?(.*)/.exec(rest) ?? [];
    warnUnshown(after, mark, "it is not inside the title's quotation marks", this.reading);
    const [type = "note", ...others] = argumentsOf(types).words;
    const isTab = fence.startsWith("=");
    const extra = others.filter((word) => !/^(?:inline|end|annotate)$/.test(word)).join(" ");
    const container: Container = {
      ...mark,
      names: [isTab ? "tab" : type],
      title: title ?? extra,
      isCallout: !isTab,
      isFolded: fence.startsWith("?") ? fence === "???" : undefined,
    };
    if (content.length === 0 && title === undefined && (extra || !/^\w+$/.test(type))) {
      this.reading.warn(
        mark,
        `${quoted(mark.value)} has no indented text below it, and is shown as text`,
      );
      return [gap, text(mark.value, mark), gap];
    }
    if (content.length === 0 && hidesContent(containerMeaning(container))) {
      this.reading.refuse(
        mark,
        `it is unclear which text ${quoted(mark.value)} hides. Indent that text by four spaces`,
      );
      if (queue.at(-1)?.type === "paragraph") content.push(...queue.splice(-1));
    }
    return this.build(container, this.read(content));
  }

  #isIndented(node: Item): node is Code & { lang: null } {
    return (
      node.type === "code" &&
      /[ \t]/.test(this.reading.source[node.position?.start.offset ?? -1] ?? "")
    );
  }

  /** Whether a paragraph is part of a block of HTML, or has a tag that may reach beyond it. */
  #isLoose(paragraph: Item, above: Item | undefined): boolean {
    if (this.reading.isMdx) return false;
    const children = childrenOf(paragraph);
    const isBlockTag = (node: Item): boolean =>
      isMark(node, "tag") ||
      isMark(node, "shortcode") ||
      (node.type === "html" && isContainerTag(tagName(node.value)));
    return (
      (isMark(above, "lineEnd") && isAdjacent(above, paragraph)) ||
      children.some(isBlockTag) ||
      children.every((node) => node.type === "html" || isBlank(node))
    );
  }
}

/** Follows the inline nodes of a line or paragraph that has been unwrapped. */
const lineEnd = { type: "mark", rule: "lineEnd", value: "", groups: {} } as const;

function isContainerTag(name: string): boolean {
  return (
    blockTags.has(name.toLowerCase()) ||
    hidesContent(containerMeaning({ value: "", names: [name] }))
  );
}

/** A fence closes the innermost one of its length, or else the innermost one of its kind. */
function openingOf({ key }: Closing, frames: readonly Frame[]): number {
  const exact = frames.findLastIndex(({ opening }) => opening?.key === key);
  if (exact >= 0 || !/^[:/]/.test(key)) return exact;
  return frames.findLastIndex(({ opening }) => opening?.key[0] === key[0]);
}

/** Counts the open HTML elements by name. Returns false for an end tag that closes none of them. */
function countTag(tag: string, open: Map<string, number>): boolean {
  const name = tagName(tag).toLowerCase();
  if (/^(?:br|hr|img|wbr|col|input|source|p|li|t[rdh]|d[td]|a)$/.test(name)) return true;
  const count = (open.get(name) ?? 0) + (tag.startsWith("</") ? -1 : 1);
  if (count > 10 * deepestNesting) throw new RangeError("nested too deeply");
  open.set(name, Math.max(0, count));
  return count >= 0;
}

/** Removes the last block, which may be a paragraph whose inline nodes are loose. */
function takeBlock(items: Item[], builder: Builder): Item | undefined {
  while (items.at(-1)?.type === "gap") items.pop();
  const isBlockTag = (item: Item) =>
    item.type === "html" && blockTags.has(tagName(item.value).toLowerCase());
  const start = items.findLastIndex((item) => isBlock(item) || isBlockTag(item)) + 1;
  if (start < items.length)
    return withChildren({ type: "paragraph" }, readHtml(items.splice(start), builder));
  return items.at(-1)?.type === "html" ? undefined : items.pop();
}

/** The later paragraphs of a definition are indented. */
function endsWithDefinition(node: Item | undefined): boolean {
  return (
    node?.type === "paragraph" &&
    node.children.some(
      (child, index) =>
        child.type === "text" && (index === 0 ? /^:\s/m : /\n:\s/).test(child.value),
    )
  );
}
