import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { plainFormula } from "./plain-text";
import { isFormula, type Formula } from "./syntax";
import { typesetFormulas, type Typesetting } from "./typeset";

/** Remark plugin: replaces each formula with a `<Formula>`, or with its source if it is invalid. */
export function placeFormulas() {
  return async (tree: Root): Promise<void> => {
    const typeset = await typesetFormulas(tree);
    if (typeset.size === 0) return;
    visit(tree, (node, index, parent) => {
      if (isFormula(node) && parent && index !== undefined)
        (parent.children as Nodes[])[index] = createReplacement(node, typeset.get(node) ?? {});
    });
  };
}

function createReplacement(
  { type, value, position }: Formula,
  { output, problem }: Typesetting,
): Nodes {
  if (problem !== undefined) {
    return type === "math"
      ? { type: "code", lang: "text", meta: 'title="TeX"', value, position }
      : { type: "inlineCode", value, position };
  }
  if (!output) return { type: "text", value: "", position };
  const attribute = (name: string, text: string | null) =>
    ({ type: "mdxJsxAttribute", name, value: text }) as const;
  return {
    type: "mdxJsxTextElement",
    name: "Formula",
    attributes: [
      attribute("html", output.html),
      attribute("styles", output.styles),
      ...(output.display ? [attribute("display", null)] : []),
    ],
    children: [{ type: "text", value: plainFormula(value) }],
    position,
  };
}
