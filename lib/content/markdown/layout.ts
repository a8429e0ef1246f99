/**
 * Makes a tree valid HTML, which React needs for hydration: inline nodes are in paragraphs, and no
 * block is inside a paragraph, a heading or an inline node.
 */
import { childrenOf, isBlank, withChildren, type Item } from "./nodes";

const blockTypes =
  /^(?:paragraph|heading|thematicBreak|blockquote|list|listItem|table|tableRow|tableCell|code|math|definition|footnoteDefinition|mdxJsxFlowElement|mdxFlowExpression|mdxjsEsm|gap)$/;

export const blockTags: ReadonlySet<string> = new Set(
  [
    "address article aside blockquote caption center col colgroup dd details div dl dt figcaption",
    "figure footer h1 h2 h3 h4 h5 h6 header hr li main nav ol p section summary table tbody td",
    "tfoot th thead tr ul",
  ].flatMap((names) => names.split(" ")),
);

export function isBlock(node: Item): boolean {
  return blockTypes.test(node.type);
}

/** Returns the nodes that take the place of a node. */
export function layOut(node: Item, parent?: Item, isInLink = false): Item[] {
  if (!("children" in node)) return [node];
  const isLink = node.type === "link";
  const children = childrenOf(node).flatMap((child) => layOut(child, node, isInLink || isLink));
  const name = node.type === "mdxJsxFlowElement" ? (node.name ?? "") : node.type;
  const hasBlocks = children.some(isBlock);

  if (isLink && isInLink) return children;
  if (name === "listItem" && parent?.type !== "list") return wrapInParagraphs(children, node);
  if (/^(?:list|table|tableRow|thead|tbody|tfoot|tr)$/.test(name)) {
    return [
      withChildren(
        node,
        children.filter((child) => !isBlank(child)),
      ),
    ];
  }
  if (/^(?:tableCell|td|th|caption|dt|dd)$/.test(name)) {
    const blocks = wrapInParagraphs(children, node);
    const [only] = blocks;
    return [
      withChildren(
        node,
        blocks.length === 1 && only?.type === "paragraph" ? only.children : blocks,
      ),
    ];
  }
  if (name === "paragraph") {
    return hasBlocks || children.every(isBlank)
      ? wrapInParagraphs(children, node)
      : [withChildren(node, children)];
  }
  if (name === "heading") {
    const parts = children.flatMap((child) =>
      /^(?:paragraph|heading)$/.test(child.type) ? childrenOf(child) : [child],
    );
    return [
      withChildren(node, trimInline(parts.filter((part) => !isBlock(part)))),
      ...parts.filter(isBlock),
    ];
  }
  if (name === "root" || isBlock(node)) {
    const blocks = wrapInParagraphs(children, node);
    return name === "blockquote" && blocks.length === 0 ? [] : [withChildren(node, blocks)];
  }
  if (!hasBlocks) return [withChildren(node, children)];
  if (node.type === "mdxJsxTextElement")
    return [withChildren({ ...node, type: "mdxJsxFlowElement" }, wrapInParagraphs(children, node))];
  // Bold text or a link around several blocks moves into each of them.
  return wrapInParagraphs(children, node).map((block) =>
    block.type === "paragraph" || block.type === "heading" ? wrapContent(block, node) : block,
  );
}

function wrapContent(block: Item, wrapper: Item): Item {
  const children = childrenOf(block);
  const id = children.at(-1)?.type === "mdxTextExpression" ? children.slice(-1) : [];
  return withChildren(block, [
    withChildren(wrapper, children.slice(0, children.length - id.length)),
    ...id,
  ]);
}

/** Puts each run of inline nodes into a paragraph. */
function wrapInParagraphs(nodes: readonly Item[], parent: Item): Item[] {
  const blocks: Item[] = [];
  let run: Item[] = [];
  const endRun = (): void => {
    const children = trimInline(run);
    run = [];
    if (children.length === 0) return;
    const start = (children.find((child) => child.position) ?? parent).position?.start;
    const end = (children.findLast((child) => child.position) ?? parent).position?.end;
    blocks.push(
      withChildren({ type: "paragraph", position: start && end && { start, end } }, children),
    );
  };
  for (const node of nodes) {
    if (!isBlock(node)) run.push(node);
    else {
      endRun();
      if (node.type !== "gap") blocks.push(node);
    }
  }
  endRun();
  return blocks;
}

function trimInline(nodes: readonly Item[]): Item[] {
  const isShown = (node: Item): boolean => !isBlank(node) && node.type !== "break";
  const kept = nodes.slice(Math.max(0, nodes.findIndex(isShown)), nodes.findLastIndex(isShown) + 1);
  return kept.map((node, index) => {
    if (node.type !== "text") return node;
    const value = index === 0 ? node.value.replace(/^[ \t\u1680]+/, "") : node.value;
    return { ...node, value: index === kept.length - 1 ? value.trimEnd() : value };
  });
}
