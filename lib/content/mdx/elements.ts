import type { Nodes, RootContent } from "mdast";
import type { Props } from "@/lib/contract/text-bundle";

export type JsxElement = Extract<Nodes, { type: "mdxJsxFlowElement" | "mdxJsxTextElement" }>;

export interface Place {
  readonly file: string;
  readonly line: number;
}

declare module "mdast" {
  interface Data {
    /** Where the node is written. An included node's position is that of the including tag. */
    origin?: Place | undefined;
    /** An element's properties, with the types that its expressions gave them. */
    props?: Props;
    isIsland?: true;
    /** The class names and URLs in the HTML that the server renders for an island. */
    markup?: { readonly classes: readonly string[]; readonly urls: readonly string[] };
    /** Marks a node that a component or a style hides when the page loads. Search leaves it out. */
    isUnshown?: true;
    /** Marks text that code has computed, or will receive. */
    isVerbatim?: true;
  }
}

export function isJsx(node: Nodes): node is JsxElement {
  return node.type === "mdxJsxFlowElement" || node.type === "mdxJsxTextElement";
}

/** Whether JSX takes a name for an HTML, SVG or custom element, as opposed to a component. */
export const isHtmlName = (name: string): boolean => /^[a-z][^.]*$|-/.test(name);

/** Whether the node is an expression with more than comments or a quoted text. */
export function isScript(node: Nodes): boolean {
  if (node.type !== "mdxFlowExpression" && node.type !== "mdxTextExpression") return false;
  const hasStatement = Boolean(node.data?.estree?.body.length);
  return hasStatement && !/^\s*(?:"[^"\\]*"|'[^'\\]*')\s*$/.test(node.value);
}

/** The text of an expression that is no script: one string if it is quoted, none for a comment. */
export function readQuotedText({ value }: { readonly value: string }): string[] {
  return /^\s*["']/.test(value) ? [value.trim().slice(1, -1)] : [];
}

/** An element's properties, except for expressions that have not been evaluated. */
export function readProps({ attributes, data }: JsxElement): Record<string, unknown> {
  const props = { ...data?.props };
  for (const attribute of attributes) {
    if (attribute.type === "mdxJsxAttribute" && !isExpression(attribute))
      props[attribute.name] = attribute.value ?? true;
  }
  return props;
}

/** @param file the text whose tree has the node */
export function placeOf(node: Nodes, file: string): Place {
  return node.data?.origin ?? { file, line: lineOf(node) };
}

/** Whether the node is one of the named components. */
export function isElement<Name extends string>(
  node: Nodes,
  ...names: readonly Name[]
): node is JsxElement & { name: Name } {
  return isJsx(node) && names.some((name) => name === node.name);
}

/** The value of a property that is written as `name="text"`. */
export function propertyOf({ attributes }: JsxElement, name: string): string | undefined {
  const found = attributes.find((one) => one.type === "mdxJsxAttribute" && one.name === name);
  return typeof found?.value === "string" ? found.value : undefined;
}

/** Whether a property is written as `name={…}` or `{...all}`. */
export function isExpression({ type, value }: JsxElement["attributes"][number]): boolean {
  return type !== "mdxJsxAttribute" || (typeof value === "object" && value !== null);
}

export const lineOf = (node: Nodes): number => node.position?.start.line ?? 1;

/** An element's children, with the named components taken out of paragraphs. Those that each take one line are parsed as part of one. */
export function separateChildren(element: JsxElement, ...names: readonly string[]): RootContent[] {
  const isNamed = (node: Nodes): boolean => isElement(node, ...names);
  return (element.children as RootContent[]).flatMap((node): RootContent[] => {
    if (node.type !== "paragraph" || !node.children.some(isNamed)) return [node];
    const rest = node.children.filter((child) => !isNamed(child));
    const hasText = rest.some((child) => child.type !== "text" || child.value.trim() !== "");
    return [...(hasText ? [{ ...node, children: rest }] : []), ...node.children.filter(isNamed)];
  });
}

/** A `<div data-part>`, by which a component finds that part among its children. */
export function createPart(name: string, children: readonly RootContent[]): Nodes {
  const attributes = [{ type: "mdxJsxAttribute", name: "data-part", value: name }];
  return { type: "mdxJsxFlowElement", name: "div", attributes, children } as Nodes;
}
