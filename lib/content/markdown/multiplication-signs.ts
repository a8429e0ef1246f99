/** Markdown takes the asterisks of `2*3 + 4*5` or `2**8 + 2**4` for emphasis, and drops them. */
import { childrenOf, text, type Item } from "./nodes";
import type { Reading } from "./reading";

/** Whether a node is emphasis whose two delimiters are both between operands. */
export function isMultiplication({ type, position }: Item, { source, isMdx }: Reading): boolean {
  if (isMdx || (type !== "emphasis" && type !== "strong")) return false;
  const start = position?.start.offset ?? 0;
  const end = position?.end.offset ?? 0;
  const written = source.slice(Math.max(0, start - 1), end + 1);
  // Some letters of a word may be emphasized, as in "un*bound*ed".
  return (
    source[start] === "*" &&
    /^[a-z\d)\]](\*\*?)[a-z\d([](?:[^]*[a-z\d)\]])?\1[a-z\d([]$/i.test(written) &&
    !/^[a-z](?:\*[a-z]{2,}\*|\*\*[a-z]+\*\*)[a-z]$/i.test(written)
  );
}

/** Puts the asterisks back. GitHub keeps them in a block of HTML. */
export function restoreMultiplicationSigns(nodes: readonly Item[], reading: Reading): Item[] {
  return nodes.flatMap((node) => {
    if (!isMultiplication(node, reading)) return [node];
    const sign = node.type === "strong" ? "**" : "*";
    return [
      text(sign, node),
      ...restoreMultiplicationSigns(childrenOf(node), reading),
      text(sign, node),
    ];
  });
}
