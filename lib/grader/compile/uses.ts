import type { AnyNode, Program } from "acorn";

/** The names that a program reads or writes. Imports, re-exports and property keys do not count. */
export function namesInUse(program: Program): ReadonlySet<string> {
  const names = new Set<string>();
  const stack: AnyNode[] = [program];
  for (let node = stack.pop(); node; node = stack.pop()) {
    if (node.type === "ImportDeclaration" || node.type === "ExportSpecifier") continue;
    if (node.type === "Identifier") names.add(node.name);
    for (const [key, child] of Object.entries(node) as [string, unknown][]) {
      if (isPlainName(node, key)) continue;
      for (const one of Array.isArray(child) ? (child as unknown[]) : [child])
        if (isNode(one)) stack.push(one);
    }
  }
  return names;
}

/** `a.name`, `{ name: … }`, `name() {}`, `name:` before a loop. */
function isPlainName(node: AnyNode, key: string): boolean {
  if ("computed" in node && !node.computed && (key === "property" || key === "key")) return true;
  return key === "label";
}

function isNode(value: unknown): value is AnyNode {
  return (
    typeof value === "object" &&
    value !== null &&
    "type" in value &&
    typeof value.type === "string" &&
    "start" in value
  );
}
