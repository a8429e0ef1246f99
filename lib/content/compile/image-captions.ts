import type { Paragraph, PhrasingContent, Root } from "mdast";
import { SKIP, visit } from "unist-util-visit";

/** The title of an image, which may be inside a link. */
function findTitle(node: PhrasingContent | undefined): string | undefined {
  if (node?.type === "link" && node.children.length === 1) return findTitle(node.children[0]);
  return node?.type === "image" ? node.title?.trim() : undefined;
}

function hasOwnLine(siblings: readonly PhrasingContent[], index: number): boolean {
  const isEdge = (node: PhrasingContent | undefined, lineBreak: RegExp) =>
    !node || node.type === "break" || (node.type === "text" && lineBreak.test(node.value));
  return isEdge(siblings[index - 1], /\n\s*$/) && isEdge(siblings[index + 1], /^\s*\n/);
}

function toFigure(node: PhrasingContent, title: string): Paragraph {
  visit(node, "image", (image) => void (image.title = null));
  const caption: PhrasingContent = {
    type: "emphasis",
    data: { hName: "figcaption" },
    children: [{ type: "text", value: title }],
  };
  const data = { hName: "figure", hProperties: { "data-image": "" } };
  return { type: "paragraph", data, children: [node, caption] };
}

function hasContent({ children }: Paragraph): boolean {
  return children.some((node) =>
    node.type === "text" ? node.value.trim() : node.type !== "break",
  );
}

/** Remark plugin: an image on a line of its own gets its title as a caption. In a sentence, the title stays a tooltip. */
export function captionImages() {
  return (tree: Root): void => {
    visit(tree, "paragraph", (paragraph, at, parent) => {
      const blocks: Paragraph[] = [{ ...paragraph, children: [] }];
      for (const [index, node] of paragraph.children.entries()) {
        const title = hasOwnLine(paragraph.children, index) && findTitle(node);
        if (title) blocks.push(toFigure(node, title), { type: "paragraph", children: [] });
        else blocks.at(-1)!.children.push(node);
      }
      if (blocks.length === 1 || !parent || at === undefined) return SKIP;

      const shown = blocks.filter(hasContent);
      parent.children.splice(at, 1, ...shown);
      return [SKIP, at + shown.length];
    });
  };
}
