import ts from "typescript";

export const parseFile = (name: string, text: string): ts.SourceFile =>
  ts.createSourceFile(name, text, ts.ScriptTarget.Latest, true);

/** Lists all nodes of a file, or of a part of it, in the order of the text. */
export function listNodes(source: ts.Node): ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    node.forEachChild(visit);
  };
  visit(source);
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
  const clause = ts.findAncestor(node, ts.isImportDeclaration)?.importClause;
  if (!clause || clause.isTypeOnly) return clause !== undefined;
  const bindings = clause.name ? undefined : clause.namedBindings;
  const names = bindings && ts.isNamedImports(bindings) ? bindings.elements : [];
  return names.length > 0 && names.every(({ isTypeOnly }) => isTypeOnly);
}

/** Returns `file:line`. */
export function locate(node: ts.Node): string {
  const source = node.getSourceFile();
  return `${source.fileName}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}`;
}

export function depthOf(node: ts.Node): number {
  return node.parent ? depthOf(node.parent) + 1 : 0;
}
