/**
 * `emit` would turn the call of an import or of an exported variable into `module.f.call(…)`, and
 * `f?.()` into a method call. Other modules could then replace `f.call`, or get the module's exports
 * as `this`. So such a call becomes `(0,f)(…)` first.
 */
import ts from "typescript";
import { declaredNames, hasModifier, hasStatements } from "./declarations";
import { wrapExpression, createInsertion, type Edit } from "./edits";

/** @returns a function that gives a node's edits. Call it for parents before their children. */
export function createCallRewriter(
  source: ts.SourceFile,
): (node: ts.Node, depth: number) => Edit[] {
  const names = new Set(source.statements.flatMap(listModuleBindings));
  // A parenthesis at these offsets would continue a previous statement that has no semicolon.
  const statementStarts = new Set<number>();
  return (node, depth) => {
    if (hasStatements(node)) for (const { pos } of node.statements) statementStarts.add(pos);
    const callee = findCallee(node);
    if (!callee || !names.has(readName(callee))) return [];
    const start = callee.getStart(source);
    const separator = statementStarts.has(callee.pos) ? [createInsertion(start, ";")] : [];
    return [...separator, ...wrapExpression([start, callee.end], depth + 1, "(0,")];
  };
}

function listModuleBindings(statement: ts.Statement): readonly string[] {
  if (ts.isVariableStatement(statement) && hasModifier(statement, ts.SyntaxKind.ExportKeyword))
    return declaredNames(statement).values;
  const clause = ts.isImportDeclaration(statement) ? statement.importClause : undefined;
  const { name, namedBindings } = clause ?? {};
  const named = namedBindings && ts.isNamedImports(namedBindings) ? namedBindings.elements : [];
  return [name, ...named.map((element) => element.name)].flatMap((each) => each?.text ?? []);
}

function findCallee(node: ts.Node): ts.Expression | undefined {
  if (ts.isCallExpression(node)) return node.expression;
  return ts.isTaggedTemplateExpression(node) ? node.tag : undefined;
}

/** Returns "" unless the expression is a variable once its types and parentheses are gone. */
function readName(callee: ts.Expression): string {
  let node = callee;
  while (
    ts.isParenthesizedExpression(node) ||
    ts.isAssertionExpression(node) ||
    ts.isSatisfiesExpression(node) ||
    ts.isNonNullExpression(node)
  )
    node = node.expression;
  return ts.isIdentifier(node) ? node.text : "";
}
