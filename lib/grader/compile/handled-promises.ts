/** Recognizes the promises that code does not await on purpose. The trees have no parent pointers. */
import ts from "typescript";

export function isPromiseMethod(node: ts.Node): node is ts.PropertyAccessExpression {
  return ts.isPropertyAccessExpression(node) && /^(then|catch|finally)$/.test(node.name.text);
}

/**
 * Finds the expressions that need no `await` where they are:
 * - a value that is assigned to a name that the file awaits, because a test may end before that;
 * - background work with its own handlers, unless the code goes on to use it as a value.
 */
export function findHandledPromises(source: ts.SourceFile): Set<ts.Node> {
  const awaited = new Set<string | undefined>();
  const assigned = new Map<ts.Node, string | undefined>();
  const unusedValues: ts.Node[] = [];
  const stack: ts.Node[] = [source];
  for (let node = stack.pop(); node; node = stack.pop()) {
    if (ts.isAwaitExpression(node)) awaited.add(nameOf(node.expression));
    if (ts.isExpressionStatement(node)) unusedValues.push(node.expression);
    if (ts.isArrowFunction(node)) unusedValues.push(node.body);
    if (ts.isVariableDeclaration(node) && node.initializer)
      assigned.set(node.initializer, nameOf(node.name));
    if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.EqualsToken) {
      assigned.set(node.right, nameOf(node.left));
      if (ts.isPropertyAccessExpression(node.left)) unusedValues.push(node.right);
    }
    ts.forEachChild(node, (child) => void stack.push(child));
  }
  const awaitedLater = [...assigned].filter(([, name]) => name !== undefined && awaited.has(name));
  return new Set([...awaitedLater.map(([value]) => value), ...unusedValues.filter(hasHandlers)]);
}

/**
 * Whether a call is a chain of `then`, `catch` and `finally` that handles a rejection, or that only
 * adds callbacks to a promise in a variable.
 */
function hasHandlers(call: ts.Node): boolean {
  let link = call;
  while (ts.isCallExpression(link) && isPromiseMethod(link.expression)) {
    if (link.expression.name.text === "catch" || link.arguments.length > 1) return true;
    link = link.expression.expression;
  }
  return nameOf(link) !== undefined;
}

/** The name of a variable, or the last name in a path such as `this.done`. */
function nameOf(node: ts.Node): string | undefined {
  if (ts.isPropertyAccessExpression(node)) return `.${node.name.text}`;
  return ts.isIdentifier(node) ? node.text : undefined;
}
