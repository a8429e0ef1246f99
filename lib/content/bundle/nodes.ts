/** Creates the nodes that stand for the values of a text's JavaScript. */
import path from "node:path/posix";
import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import type { Props } from "@/lib/contract/text-bundle";
import { isHtmlName, isJsx, type JsxElement, type Place } from "../mdx/elements";
import { parseMdx } from "../mdx/tree";

/** Where a new node goes. */
export interface NodePlacement {
  readonly origin: Place;
  readonly position: Nodes["position"];
  readonly isInline: boolean;
}

/**
 * Whether JSON can express a value.
 * @param around the objects that contain it
 */
export function isData(value: unknown, around: readonly unknown[] = []): boolean {
  if (typeof value !== "object") return /string|number|boolean|undefined/.test(typeof value);
  if (value === null) return true;
  const isPlain = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
  if (!isPlain || around.includes(value)) return false;
  return Object.values(value).every((inner) => isData(inner, [...around, value]));
}

export function createElementNode(
  name: string,
  props: Props,
  children: readonly Nodes[],
  { origin, position, isInline }: NodePlacement,
): JsxElement {
  const attributes = Object.entries(props).flatMap(([key, value]) => {
    const attribute = { type: "mdxJsxAttribute", name: key };
    if (value === null || value === undefined) return [];
    if (value === true) return { ...attribute, value: null };
    if (typeof value === "string" || typeof value === "number")
      return { ...attribute, value: String(value) };
    if (isHtmlName(name))
      return { ...attribute, value: createLiteral(value, "mdxJsxAttributeValueExpression") };
    if (value === false) return [];
    throw new TypeError(
      `${key} must be a text, a number or a boolean. If <${name}> is your own component, import it`,
    );
  });
  const type = isInline ? "mdxJsxTextElement" : "mdxJsxFlowElement";
  return { type, name, attributes, children, position, data: { origin, props } } as JsxElement;
}

export function createIsland(
  steps: readonly number[],
  children: readonly Nodes[],
  site: NodePlacement,
): JsxElement {
  const node = createElementNode("Island", { path: steps.join(".") }, children, site);
  node.data = { origin: site.origin, isIsland: true };
  return node;
}

function createLiteral(value: unknown, type: string): Nodes {
  const [expression] = parseMdx(`{${JSON.stringify(value)}}`).children;
  return { ...expression, type } as Nodes;
}

/** Remark plugin: keeps the quotes and spaces of computed text as they are. */
export function protectVerbatimText() {
  return (tree: Root): void => {
    visit(tree, "text", ({ data, value }, index, parent) => {
      if (data?.isVerbatim && /["'\n]/.test(value) && parent && index !== undefined)
        (parent.children as Nodes[])[index] = createLiteral(value, "mdxTextExpression");
    });
  };
}

/** Adapts the copy of a node from an included text to the text `main`. */
export function rebaseNode(node: Nodes, origin: Place, main: string): void {
  node.data = { ...node.data, origin };
  const folder = path.relative(path.dirname(main), path.dirname(origin.file));
  const rebase = (url: string) =>
    !folder || /^(?:[a-z][a-z\d+.-]*:|[/#]|$)/i.test(url) ? url : path.join(folder, url);
  if ("url" in node) node.url = rebase(node.url);
  if (node.type === "footnoteReference" || node.type === "footnoteDefinition")
    node.identifier = `${path.parse(origin.file).name}-${node.identifier}`;
  if (!isJsx(node)) return;
  node.attributes = node.attributes.map((attribute) => {
    if (attribute.type !== "mdxJsxAttribute" || typeof attribute.value !== "string")
      return attribute;
    const isUrl = attribute.name === "src" || attribute.name === "href";
    return isUrl ? { ...attribute, value: rebase(attribute.value) } : attribute;
  });
}
