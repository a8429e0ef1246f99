import type { Nodes, RootContent } from "mdast";

export type JsxElement = Extract<Nodes, { type: "mdxJsxFlowElement" | "mdxJsxTextElement" }>;

/** Whether the node is one of the named components. */
export function isElement<Name extends string>(
  node: Nodes,
  ...names: readonly Name[]
): node is JsxElement & { name: Name } {
  const isJsx = node.type === "mdxJsxFlowElement" || node.type === "mdxJsxTextElement";
  return isJsx && names.some((name) => name === node.name);
}

/** The value of a property that is written as `name="text"`. */
export function propertyOf({ attributes }: JsxElement, name: string): string | undefined {
  const found = attributes.find((one) => one.type === "mdxJsxAttribute" && one.name === name);
  return typeof found?.value === "string" ? found.value : undefined;
}

/** Whether a property is written as `name={…}` or `{...all}`, which the check refuses. */
export function isExpression({ type, value }: JsxElement["attributes"][number]): boolean {
  return type !== "mdxJsxAttribute" || (typeof value === "object" && value !== null);
}

export const lineOf = (node: Nodes): number => node.position?.start.line ?? 1;

/** An element's children, with the named components taken out of paragraphs. Those that each take one line are parsed as part of one. */
export function separate(element: JsxElement, ...names: readonly string[]): RootContent[] {
  const isNamed = (node: Nodes): boolean => isElement(node, ...names);
  return (element.children as RootContent[]).flatMap((node): RootContent[] => {
    if (node.type !== "paragraph" || !node.children.some(isNamed)) return [node];
    const rest = node.children.filter((child) => !isNamed(child));
    const hasText = rest.some((child) => child.type !== "text" || child.value.trim() !== "");
    return [...(hasText ? [{ ...node, children: rest }] : []), ...node.children.filter(isNamed)];
  });
}

/** A `<div data-part>`, by which a component finds that part among its children. */
export function part(name: string, children: readonly RootContent[]): Nodes {
  const attributes = [{ type: "mdxJsxAttribute", name: "data-part", value: name }];
  return { type: "mdxJsxFlowElement", name: "div", attributes, children } as Nodes;
}
