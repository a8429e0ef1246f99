import ts from "typescript";

/** Parses a file, and lists all of its nodes in the order of the text. */
export function listNodes(name: string, text: string): ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile(name, text, ts.ScriptTarget.Latest, true));
  return nodes;
}

/** Whether this string names a module, in an import, an export or a call of `require`. */
export function isSpecifier(node: ts.Node): node is ts.StringLiteralLike {
  if (!ts.isStringLiteralLike(node)) return false;
  const { parent } = node;
  if (ts.isCallExpression(parent)) return /^(require|import)$/.test(parent.expression.getText());
  return (
    ts.isImportDeclaration(parent) ||
    ts.isExportDeclaration(parent) ||
    ts.isExternalModuleReference(parent)
  );
}

export function isInTypeImport(node: ts.Node): boolean {
  return ts.findAncestor(node, ts.isImportDeclaration)?.importClause?.isTypeOnly ?? false;
}

/** Returns `file:line`. */
export function locate(node: ts.Node): string {
  const source = node.getSourceFile();
  return `${source.fileName}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}`;
}
