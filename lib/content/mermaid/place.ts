import { hash } from "node:crypto";
import type { Code, Nodes, Parents, Root } from "mdast";
import { visit } from "unist-util-visit";
import { isMermaid, withoutComments } from "./block";
import { drawDiagram, idPlaceholder } from "./draw";

/**
 * Remark plugin: wraps each Mermaid block in a `<MermaidDiagram>` that has its drawings.
 * An invalid one stays a code block.
 * @param body the text, which makes the drawings' ids differ from those of other texts on a page
 */
export function placeDiagrams(body: string) {
  return async (tree: Root): Promise<void> => {
    const blocks: [Code, number, Parents][] = [];
    visit(tree, "code", (node, index, parent) => {
      if (isMermaid(node) && parent && index !== undefined) blocks.push([node, index, parent]);
    });
    for (const [number, [block, index, parent]] of blocks.entries()) {
      const { drawing } = await drawDiagram(block.value);
      const value = withoutComments(block.value, drawing?.light);
      const source: Code = { ...block, value, lang: "text", meta: 'title="Mermaid"' };
      const id = `diagram-${hash("sha256", body).slice(0, 8)}-${number}`;
      (parent.children as Nodes[])[index] = !drawing
        ? source
        : {
            type: "mdxJsxFlowElement",
            name: "MermaidDiagram",
            attributes: Object.entries({ ...drawing, place: parent.type }).map(([name, value]) => ({
              type: "mdxJsxAttribute",
              name,
              value: String(value).replaceAll(idPlaceholder, `${id}-${name}`),
            })),
            children: [source],
            position: block.position,
          };
    }
  };
}
