import ts from "typescript";

export function hasModifier(node: ts.Node, kind: ts.SyntaxKind): boolean {
  return (
    (ts.canHaveModifiers(node) ? ts.getModifiers(node) : undefined)?.some(
      (modifier) => modifier.kind === kind,
    ) ?? false
  );
}

export function hasStatements(node: ts.Node): node is ts.BlockLike {
  return "statements" in node;
}

/** The variables that a name or a pattern declares. */
export function boundNames(name: ts.BindingName): string[] {
  if (ts.isIdentifier(name)) return [name.text];
  return name.elements.flatMap((element) =>
    ts.isBindingElement(element) ? boundNames(element.name) : [],
  );
}

/** The value names and type names that a statement declares, except imports. */
export function declaredNames(statement: ts.Statement): {
  readonly values: readonly string[];
  readonly types: readonly string[];
} {
  const isErased = hasModifier(statement, ts.SyntaxKind.DeclareKeyword);
  const names = namesOf(statement);
  const isType =
    isErased ||
    ts.isInterfaceDeclaration(statement) ||
    ts.isTypeAliasDeclaration(statement) ||
    (ts.isModuleDeclaration(statement) && !isValueNamespace(statement));
  return isType ? { values: [], types: names } : { values: names, types: [] };
}

function namesOf(statement: ts.Statement): string[] {
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.flatMap(({ name }) => boundNames(name));
  const hasName =
    ts.isFunctionDeclaration(statement) ||
    ts.isClassDeclaration(statement) ||
    ts.isEnumDeclaration(statement) ||
    ts.isInterfaceDeclaration(statement) ||
    ts.isTypeAliasDeclaration(statement) ||
    ts.isModuleDeclaration(statement);
  return hasName && statement.name && ts.isIdentifier(statement.name) ? [statement.name.text] : [];
}

/** Whether a namespace contains values. A namespace with only types is erased. */
export function isValueNamespace(node: ts.Node): node is ts.ModuleDeclaration {
  if (
    !ts.isModuleDeclaration(node) ||
    !ts.isIdentifier(node.name) ||
    hasModifier(node, ts.SyntaxKind.DeclareKeyword)
  )
    return false;
  const { body } = node;
  if (!body || ts.isIdentifier(body)) return false;
  if (ts.isModuleDeclaration(body)) return isValueNamespace(body);
  return body.statements.some(
    (statement) =>
      !ts.isInterfaceDeclaration(statement) &&
      !ts.isTypeAliasDeclaration(statement) &&
      (!ts.isModuleDeclaration(statement) || isValueNamespace(statement)),
  );
}
