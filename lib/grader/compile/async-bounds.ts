import type { Node, Program } from "acorn";
import type { AsyncBounds } from "../harness/stack";

/**
 * Finds where a program's async functions begin and end.
 * @param program parsed with locations
 */
export function asyncBoundsOf(program: Program): AsyncBounds {
  const bounds: [number, number][] = [];
  const open: { readonly node: Node; readonly isAsync: boolean }[] = [
    { node: program, isAsync: false },
  ];
  for (let top = open.pop(); top; top = open.pop()) {
    const { node } = top;
    const own = isFunction(node) ? node.async && !node.generator : top.isAsync;
    if (own !== top.isAsync && node.loc)
      bounds.push(
        ...[node.loc.start, node.loc.end].map(({ line, column }): [number, number] => [
          line,
          column + 1,
        ]),
      );
    for (const child of Object.values(node) as unknown[]) {
      if (isNode(child)) open.push({ node: child, isAsync: own });
      else if (Array.isArray(child))
        for (const one of child) if (isNode(one)) open.push({ node: one, isAsync: own });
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
