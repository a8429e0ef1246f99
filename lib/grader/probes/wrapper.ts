import ts from "typescript";
import { hasStatements } from "../compile/declarations";
import type { Edit } from "../compile/edits";

/** Collects edits that put code around nodes. Of two wrappers of a node, the first is outside. */
export class Wrapper {
  readonly edits: Edit[] = [];
  readonly #layers = new Map<ts.Node, number>();

  wrapExpression(node: ts.Node, before: string, after: string): void {
    // The space is for `return(…)`.
    this.#wrap(node, [node.getStart(), node.end], [` ${before}`, after], true);
  }

  /** Adds statements around a statement, or inside a block or a case. */
  wrapStatement(node: ts.Node, before: string, after = ""): void {
    if (hasStatements(node)) {
      const end = ts.isBlock(node) ? node.end - 1 : node.end;
      this.#wrap(node, [node.statements.pos, end], [before, after]);
      return;
    }
    // A label must stay directly in front of its loop.
    let whole = node;
    while (ts.isLabeledStatement(whole.parent)) whole = whole.parent;
    const [open, close] = hasStatements(whole.parent) ? [";", ""] : ["{", "}"];
    this.#wrap(whole, [whole.getStart(), whole.end], [open + before, after + close]);
  }

  /** Inserts text inside a node, in front of the children that start at the offset. */
  insert(node: ts.Node, at: number, text: string): void {
    this.#wrap(node, [at, at], [text, ""]);
  }

  #wrap(
    node: ts.Node,
    [start, end]: readonly [number, number],
    [before, after]: readonly [string, string],
    hugs?: true,
  ): void {
    const layer = (this.#layers.get(node) ?? 1) + 1;
    this.#layers.set(node, layer);
    // The compiler's own edits have whole depths. Ours go between those of a node and its parent.
    const depth = measureDepth(node) - 1 / layer;
    const opening = { at: start, end: start, nests: { side: "open", depth } } as const;
    if (start === end) {
      this.edits.push({ ...opening, text: before + after });
      return;
    }
    this.edits.push({ ...opening, text: before });
    this.edits.push({ at: end, end, text: after, nests: { side: "close", depth }, hugs });
  }
}

function measureDepth(node: ts.Node): number {
  return ts.isSourceFile(node) ? 0 : measureDepth(node.parent) + 1;
}
