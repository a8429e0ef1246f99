/** Recognizes assertions in the source of a test, in either form of a lab. */
import ts from "typescript";
import { listNodes } from "./syntax";

/** A call that marks a line as unreachable is meant to be skipped, so it does not count. */
const assertion = /^(\w+\.)?(expect|assert)(?!\.(unreachable|fail|assertions|hasAssertions)\b)/;

export function isAssertion(node: ts.Node): boolean {
  return ts.isCallExpression(node) && assertion.test(node.expression.getText());
}

/** Whether this code has an assertion, perhaps in a callback. */
export const hasAssertion = (node: ts.Node): boolean => listNodes(node).some(isAssertion);

/** Whether this statement starts async code that has an assertion, and drops its promise. */
export function dropsAssertion(node: ts.Node): node is ts.ExpressionStatement {
  if (!ts.isExpressionStatement(node) || !ts.isCallExpression(node.expression)) return false;

  const callee = node.expression.expression;
  if (ts.isPropertyAccessExpression(callee))
    return /^(then|catch|finally)$/.test(callee.name.text) && hasAssertion(node);

  const called = ts.isParenthesizedExpression(callee) ? callee.expression : findFunction(callee);
  return called !== undefined && isAsync(called) && hasAssertion(called);
}

export function isAsync(node: ts.Node): boolean {
  return (
    ts.isFunctionLike(node) && (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Async) > 0
  );
}

/** Finds the value of a name that a block around it declares. */
function findFunction(name: ts.Node): ts.Node | undefined {
  if (!ts.isIdentifier(name)) return undefined;

  for (let scope = name.parent; scope; scope = scope.parent) {
    const statements = ts.isBlock(scope) || ts.isSourceFile(scope) ? scope.statements : [];
    for (const statement of statements) {
      if (ts.isFunctionDeclaration(statement) && statement.name?.text === name.text)
        return statement;
      const variables = ts.isVariableStatement(statement) && statement.declarationList.declarations;
      const variable = variables && variables.find((each) => each.name.getText() === name.text);
      if (variable) return variable.initializer;
    }
  }
  return undefined;
}
