import type { Node, Program } from "acorn";
import type { AsyncBounds } from "../harness/stack";

/**
 * Finds where a program's async functions begin and end.
 * @param program parsed with locations
 */
export function asyncBoundsOf(program: Program): AsyncBounds {
  const bounds: [number, number][] = [];
  const pending: { readonly node: Node; readonly isAsync: boolean }[] = [
    { node: program, isAsync: false },
  ];
  for (let top = pending.pop(); top; top = pending.pop()) {
    const { node } = top;
    const isInAsyncCode = isFunction(node) ? node.async && !node.generator : top.isAsync;
    if (isInAsyncCode !== top.isAsync && node.loc) {
      bounds.push(
        ...[node.loc.start, node.loc.end].map(({ line, column }): [number, number] => [
          line,
          column + 1,
        ]),
      );
    }
    for (const child of Object.values(node) as unknown[]) {
      if (isNode(child)) {
        pending.push({ node: child, isAsync: isInAsyncCode });
      } else if (Array.isArray(child)) {
        for (const one of child)
          if (isNode(one)) pending.push({ node: one, isAsync: isInAsyncCode });
      }
    }
  }
  return bounds;
}

const isNode = (value: unknown): value is Node =>
  typeof value === "object" && value !== null && "type" in value;
const isFunction = (
  node: Node,
): node is Node & { readonly async: boolean; readonly generator: boolean } =>
  "async" in node && "generator" in node;
