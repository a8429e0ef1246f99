import type { Blockquote, Definition, Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { codeLanguageOf } from "../schema/code";

type JsxElement = Extract<Nodes, { type: "mdxJsxFlowElement" }>;

/** GitHub's names for callouts, with our kind for each. */
export const calloutKinds: Readonly<Record<string, "note" | "tip" | "warning">> = {
  NOTE: "note",
  TIP: "tip",
  IMPORTANT: "note",
  WARNING: "warning",
  CAUTION: "warning",
};

/**
 * Remark plugin: normalizes syntax that has two spellings, so that the check and the compiler handle only one.
 * References (`[words][name]`) become links and images, `> [!NOTE]` a <Callout>, and a code block's `sh` is `bash`.
 */
export function expandShorthand() {
  return (tree: Root): void => {
    const definitions = new Map<string, Definition>();
    visit(tree, "definition", (node) => {
      if (!definitions.has(node.identifier)) definitions.set(node.identifier, node);
    });
    visit(tree, (node, index, parent) => {
      if (node.type === "code" && node.lang) node.lang = codeLanguageOf(node.lang);
      const other = replacement(node, definitions);
      if (!other || !parent || index === undefined) return;
      (parent.children as Nodes[])[index] = other;
      return index;
    });
  };
}

function replacement(node: Nodes, definitions: ReadonlyMap<string, Definition>): Nodes | null {
  if (node.type === "blockquote") return callout(node);
  if (node.type !== "linkReference" && node.type !== "imageReference") return null;
  const target = definitions.get(node.identifier);
  if (!target) return null;
  const { url, title } = target;
  const place = node.position ? { position: node.position } : {};
  return node.type === "linkReference"
    ? { type: "link", url, title: title ?? null, children: node.children, ...place }
    : { type: "image", url, title: title ?? null, alt: node.alt ?? null, ...place };
}

function callout(quote: Blockquote): JsxElement | null {
  const [first, ...others] = quote.children;
  const text = first?.type === "paragraph" ? first.children[0] : undefined;
  if (first?.type !== "paragraph" || text?.type !== "text") return null;
  const [mark, name = ""] = /^\[!([A-Za-z]+)\][ \t]*(?:\n|$)/.exec(text.value) ?? [];
  const kind = calloutKinds[name.toUpperCase()];
  if (mark === undefined || !kind) return null;
  const rest = first.children.slice(1);
  if (text.value.length > mark.length)
    rest.unshift({ ...text, value: text.value.slice(mark.length) });
  else if (rest[0]?.type === "break") rest.shift();
  else if (rest.length > 0) return null; // Other text follows the marker on its line.
  return {
    type: "mdxJsxFlowElement",
    name: "Callout",
    attributes: [{ type: "mdxJsxAttribute", name: "kind", value: kind }],
    children: rest.length > 0 ? [{ ...first, children: rest }, ...others] : others,
    ...(quote.position ? { position: quote.position } : {}),
  };
}
