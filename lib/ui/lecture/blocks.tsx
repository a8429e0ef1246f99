/** Reads the blocks of a compiled lesson, before React has rendered them. */
import { Children, Fragment, isValidElement, type ReactElement, type ReactNode } from "react";
import { textWidth } from "../scene/picture";

export type Block = ReactElement<{
  readonly children?: ReactNode;
  readonly dangerouslySetInnerHTML?: { readonly __html: string };
  readonly [name: string]: unknown;
}>;

/** The lesson's components, by the names of their elements. */
export type Components = Readonly<Record<string, unknown>>;

/** A line of a lecture's text holds about this many Latin characters, or half as many Chinese ones. */
const lineWidth = 72;

export function isBlock(node: ReactNode): node is Block {
  return isValidElement(node);
}

/** The name that the element has in the lesson, such as "p" or "Scene". */
export function nameOf({ type }: Block, components: Components): string {
  if (typeof type === "string") return type;
  return Object.keys(components).find((name) => components[name] === type) ?? "";
}

/** The elements in a node, without fragments and the space between blocks. */
export function blocksIn(node: ReactNode): Block[] {
  return Children.toArray(node).flatMap((child) => {
    if (!isBlock(child)) return String(child).trim() ? [<p key="text">{child}</p>] : [];
    return child.type === Fragment ? blocksIn(child.props.children) : [child];
  });
}

/** Every element in a node, at any depth. */
export function descendantsOf(node: ReactNode): Block[] {
  return Children.toArray(node)
    .filter(isBlock)
    .flatMap((block) => [block, ...descendantsOf(block.props.children)]);
}

export function textOf(node: ReactNode): string {
  return Children.toArray(node)
    .map((child) => (isBlock(child) ? textOf(child.props.children) : String(child)))
    .join("");
}

/** Whether a block has shell commands, which a try-it can run. */
export function hasCommands(block: Block): boolean {
  return descendantsOf(block).some(({ props }) => "data-source" in props);
}

/** An estimate of the lines that a text block takes. The browser corrects it by scaling the screen. */
export function linesOf(block: Block): number {
  const all = descendantsOf(block);
  const starts = all.filter(({ type }) => type === "li" || type === "p" || type === "br").length;
  const codeLines = all.flatMap(
    ({ props }) => props.dangerouslySetInnerHTML?.__html.match(/\n/g) ?? [],
  ).length;
  const pictures = all.filter(({ props }) => "src" in props || "display" in props).length;
  return textWidth(textOf(block)) / lineWidth + Math.max(1, starts) + codeLines + 3 * pictures;
}

/** A paragraph's last sentence, with its markup. */
export function lastSentenceOf(paragraph: Block): Block {
  const parts = Children.toArray(paragraph.props.children);
  // Matches through the last sentence end: ".", "!" or "?" before a space and no lowercase letter,
  // or Chinese end punctuation. A closing quote or bracket may follow the mark.
  const upToLastStop = /^.*(?:[.!?]["”)]?\s+(?![a-z])|[。！？][”）]?)/s;
  const at = parts.findLastIndex((part) => typeof part === "string" && upToLastStop.test(part));
  if (at < 0) return paragraph;
  return (
    <p>
      {(parts[at] as string).replace(upToLastStop, "")}
      {parts.slice(at + 1)}
    </p>
  );
}
