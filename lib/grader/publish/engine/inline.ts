import binaryen from "binaryen";
import { is, rewrite, type List, type Node } from "./tree";

/**
 * Functions of up to this many instructions are inlined. With 30, the interpreter gets so large
 * that V8 uses a simpler register allocator for it, and the gain is lost.
 */
const maxInlinedSize = 20;

/**
 * Renames the functions that must not be inlined to `$apart.…`, because binaryen selects them by
 * name.
 */
export function markInlined(module: List, hot: readonly string[]): void {
  const names = new Map<Node | undefined, string>();
  for (const item of module) {
    if (!is(item, "func")) continue;
    const name = item[1] as string;
    if (!hot.includes(name) && countInstructions(item) > maxInlinedSize)
      names.set(name, `$apart.${name.slice(1)}`);
  }
  rewrite(module, (list) => {
    if (list[0] === "elem") return list.map((item) => names.get(item) ?? item);
    const name = names.get(list[1]);
    if (name !== undefined && (list[0] === "func" || list[0] === "call")) list[1] = name;
    return undefined;
  });
}

/**
 * Inlines small functions. The interpreter calls them at every step, and V8 does not inline them.
 */
export function inline(module: binaryen.Module): void {
  binaryen.setAlwaysInlineMaxSize(100_000);
  binaryen.setPassArgument("no-inline", "apart.*");
  // V8 does the other optimizations. These passes only drop dead branches and keep frames small.
  module.runPasses(["no-inline", "precompute", "vacuum", "inlining", "coalesce-locals", "vacuum"]);
}

function countInstructions(node: Node): number {
  if (typeof node === "string" || ["param", "result", "local"].includes(node[0] as string))
    return 0;
  const ownCount = node[0] === "then" || node[0] === "else" ? 0 : 1;
  return node.reduce((sum: number, inner) => sum + countInstructions(inner), ownCount);
}
