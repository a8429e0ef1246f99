/** The mechanical changes to the lines that an author or a student added to a starter. */
import ts from "typescript";
import { editsOf, type Edit } from "./operators";

export interface PlacedEdit {
  /** The node that the edit was made for. It contains the node that is replaced. */
  readonly node: ts.Node;
  readonly edit: Edit;
  readonly line: number;
}

/** All edits that start on one of the lines. The source must be parsed with parent pointers. */
export function editsOnLines(source: ts.SourceFile, lines: ReadonlySet<number>): PlacedEdit[] {
  const edits: PlacedEdit[] = [];
  const visit = (node: ts.Node): void => {
    if (hasNoBehavior(node)) return;
    for (const edit of editsOf(node)) {
      const line = lineOf(edit.node);
      if (lines.has(line)) edits.push({ node, edit, line });
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  return edits;
}

/** The number of the line on which a node starts, or of another offset in the node's file. */
export function lineOf(node: ts.Node, offset = node.getStart()): number {
  return node.getSourceFile().getLineAndCharacterOfPosition(offset).line + 1;
}

/** Imports, types and log lines. */
function hasNoBehavior(node: ts.Node): boolean {
  return (
    ts.isImportDeclaration(node) ||
    ts.isExportDeclaration(node) ||
    ts.isTypeNode(node) ||
    ts.isInterfaceDeclaration(node) ||
    (ts.isExpressionStatement(node) &&
      /^([\w#]+\.)*#?(log|console)\??\.(debug|log|info|warn|error)\(/.test(node.getText()))
  );
}

/** The name of the class member or top-level declaration that the node is in. */
export function scopeOf(node: ts.Node): string {
  const scope = ts.findAncestor(
    node,
    (each) =>
      ts.isClassElement(each) ||
      (ts.isFunctionDeclaration(each) && ts.isSourceFile(each.parent)) ||
      (ts.isVariableDeclaration(each) && ts.isSourceFile(each.parent.parent.parent)),
  );
  if (!scope) return "(module)";
  return ts.getNameOfDeclaration(scope as ts.Declaration)?.getText() ?? "constructor";
}
