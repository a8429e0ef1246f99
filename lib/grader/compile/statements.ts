import ts from "typescript";
import { createInsertion, type Edit } from "./edits";

/** QuickJS records no position for these statements. */
const unplaced: ReadonlySet<ts.SyntaxKind> = new Set([
  ts.SyntaxKind.VariableStatement,
  ts.SyntaxKind.ReturnStatement,
  ts.SyntaxKind.IfStatement,
  ts.SyntaxKind.SwitchStatement,
  ts.SyntaxKind.WhileStatement,
  ts.SyntaxKind.ForStatement,
  ts.SyntaxKind.ForInStatement,
  ts.SyntaxKind.ForOfStatement,
]);

/**
 * Returns edits that put `0;` before statements. Without them, QuickJS blames an earlier line for
 * an error in `return this.a.b`. It keeps the position of `0;` and drops its code, which therefore
 * costs no fuel.
 */
export function markStatements(source: ts.SourceFile): Edit[] {
  const edits: Edit[] = [];
  const stack: ts.Node[] = [source];
  for (let node = stack.pop(); node; node = stack.pop()) {
    if (ts.isBlock(node) || ts.isCaseOrDefaultClause(node)) {
      for (const statement of node.statements) {
        if (unplaced.has(statement.kind))
          edits.push(createInsertion(statement.getStart(source), "0;"));
      }
    }
    ts.forEachChild(node, (child) => void stack.push(child));
  }
  return edits;
}
