import { Children, cloneElement, Fragment, isValidElement, type ReactNode } from "react";

interface Block {
  readonly id?: string;
  readonly children?: ReactNode;
}

/**
 * Keys the blocks of a rendered text by their kind and the last id before them. Without keys, React
 * matches blocks by position, and a new paragraph would reset every fold and terminal below it.
 * A paragraph's key also has its first words, so that its element stays with its text.
 */
export function withBlockKeys(text: ReactNode, components: object): ReactNode {
  if (!isValidElement<Block>(text) || text.type !== Fragment) return text;
  const names = new Map<unknown, string>(Object.entries(components).map(([a, b]) => [b, a]));
  const counts = new Map<string, number>();
  let section = "";
  return [text.props.children].flat().map((block) => {
    if (!isValidElement<Block>(block)) return block;
    section = block.props.id ?? section;
    const name = names.get(block.type) ?? String(block.type);
    const kind = `${section} ${name} ${name === "p" ? textOf(block).slice(0, 40) : ""}`;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return cloneElement(block, { key: `${kind} ${counts.get(kind)}` });
  });
}

export function textOf(node: ReactNode): string {
  if (typeof node === "string") return node;
  return isValidElement<Block>(node)
    ? Children.toArray(node.props.children).map(textOf).join("")
    : "";
}
