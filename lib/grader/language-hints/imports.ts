/** Values that are imported as types. Neither Python nor Go has two kinds of import. */
import ts from "typescript";
import type { Visit } from "./bindings";
import type { TreeRule } from "./tree";

/** Whether a name is read when the code runs, and not only part of a type or a property's name. */
function isReadAsValue({ node, parent }: Visit): boolean {
  if (!parent) return false;
  const outer = parent.node;
  if (ts.isShorthandPropertyAssignment(outer)) return true;
  if (ts.isPropertyAccessExpression(outer))
    return outer.expression === node && isReadAsValue(parent);
  if (ts.isExpressionWithTypeArguments(outer)) return isBaseClass(parent);
  if ("initializer" in outer) return outer.initializer === node;
  return (
    ts.isExpression(outer) ||
    ts.isReturnStatement(outer) ||
    ts.isCaseClause(outer) ||
    ts.isTemplateSpan(outer)
  );
}

function isBaseClass({ parent: clause }: Visit): boolean {
  if (!clause?.parent || !ts.isHeritageClause(clause.node)) return false;
  return clause.node.token === ts.SyntaxKind.ExtendsKeyword && ts.isClassLike(clause.parent.node);
}

/** Finds `import type { f }` and `import { type f }`, where the code uses `f` as a value. */
export const typeOnlyImport: TreeRule = (file, { node }) => {
  const isUsed = (specifier: ts.ImportSpecifier): boolean => {
    const { text } = specifier.name;
    const reads = file.usesOf(text, file.source).filter(isReadAsValue);
    return reads.some((read) => file.bindings.resolve(text, read)?.node === specifier);
  };
  if (ts.isImportSpecifier(node) && node.isTypeOnly && isUsed(node)) {
    const write = file.span(node.propertyName ?? node.name, node);
    return { id: "typeImport", ...file.span(node), write, missingNames: [node.name.text] };
  }
  if (!ts.isImportDeclaration(node) || !node.importClause?.isTypeOnly) return undefined;
  const names = node.importClause.namedBindings;
  if (!names || !ts.isNamedImports(names)) return undefined;
  const missingNames = names.elements.filter(isUsed).map(({ name }) => name.text);
  if (missingNames.length === 0) return undefined;
  const { start } = file.span(node);
  return { id: "typeImport", start, end: names.pos, write: "import", missingNames };
};
