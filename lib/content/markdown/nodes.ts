/** The nodes that exist only while a text is read, and builders for the nodes that remain. */
import type { Nodes, Text } from "mdast";
import type { JsxElement } from "../mdx/elements";

export type Position = Nodes["position"];

/** Anything that has a place in the file. */
export interface Placed {
  readonly position?: Position;
}

/** Text that matched one of the rules in rules.ts. */
export interface Mark extends Placed {
  readonly type: "mark";
  readonly rule: string;
  readonly value: string;
  /** The named groups of the rule's pattern. */
  readonly groups: Readonly<Record<string, string | undefined>>;
  /** The parsed text of the group `inner`. */
  children: Item[];
}

/** The start of a container. The closing with the same key ends it. */
export interface Opening extends Placed {
  readonly type: "opening";
  readonly key: string;
  readonly value: string;
  /** Is true if an indented block inside it is ordinary text and not code. */
  readonly mayIndent?: boolean;
  /** Is true if the closing of a container inside it may end it too, when it has none of its own. */
  readonly mayShareEnd?: boolean;
  readonly build: (children: Item[], end: Placed | undefined) => Item[];
}

export interface Closing extends Placed {
  readonly type: "closing";
  readonly key: string;
  readonly value: string;
}

/** Ends a paragraph, among inline nodes that layout.ts has yet to put into paragraphs. */
export interface Gap extends Placed {
  readonly type: "gap";
}

export type Item = Nodes | Mark | Opening | Closing | Gap;

export const gap: Gap = { type: "gap" };

/** A space character that stands in for a comment, so that all other text keeps its offset. */
export const filler = "\u1680";

export function childrenOf(node: Item): Item[] {
  return "children" in node ? node.children : [];
}

export function withChildren(node: object, children: readonly Item[]): Item {
  return { ...node, children } as Item;
}

export function text(value: string, { position }: Placed = {}): Text {
  return { type: "text", value, position };
}

export function element(
  name: string,
  properties: Readonly<Record<string, string | undefined>>,
  children: readonly Item[],
  { position }: Placed,
): JsxElement {
  const attributes = Object.entries(properties).flatMap(([key, value]) =>
    value ? [{ type: "mdxJsxAttribute", name: key, value }] : [],
  );
  return { type: "mdxJsxFlowElement", name, attributes, children, position } as JsxElement;
}

/** An inline HTML element. It is not JSX, because MDX unwraps a paragraph that holds only JSX. */
export function inline(hName: string, children: readonly Item[], at: Placed, title?: string): Item {
  const data = { hName, hProperties: title ? { title } : {} };
  return withChildren({ type: "emphasis", data, position: at.position }, children);
}

/** An empty element that links can lead to. */
export function anchor(id: string, at: Placed): Item {
  return { ...element("span", { id }, [], at), type: "mdxJsxTextElement" } as Item;
}

/** A heading's explicit id, in the form that mdx/tree.ts reads. */
export function idComment(id: string, { position }: Placed): Item {
  return { type: "mdxTextExpression", value: `/*#${id.replaceAll("*/", "")}*/`, position };
}

export function isBlank(node: Item): boolean {
  return node.type === "gap" || (node.type === "text" && node.value.trim() === "");
}

export function isAdjacent(above: Placed | undefined, below: Placed | undefined): boolean {
  return !!above?.position && above.position.end.line + 1 === below?.position?.start.line;
}

/** Splits inline nodes at their line endings. */
export function linesOf(nodes: readonly Item[]): Item[][] {
  const lines: Item[][] = [[]];
  for (const node of nodes) {
    if (node.type === "break") {
      lines.push([]);
    } else if (node.type !== "text") {
      lines.at(-1)?.push(node);
    } else {
      for (const [index, value] of node.value.split("\n").entries()) {
        if (index > 0) lines.push([]);
        const start = node.position && {
          ...node.position.start,
          line: node.position.start.line + index,
        };
        if (value) lines.at(-1)?.push(text(value, { position: start && { start, end: start } }));
      }
    }
  }
  return lines;
}
