import ts from "typescript";
import type { Step } from "../../contract/inspection";

export interface FoundStep {
  readonly kind: Step["kind"];
  /** The node on whose line the step is shown. */
  readonly node: ts.Node;
  /** A `catch` and a bare `return` have no value. */
  readonly value?: ts.Expression | undefined;
}

/** Lists the places at which a call decides something, gets a value from elsewhere, or ends. */
export function findSteps(body: ts.Node): FoundStep[] {
  const steps: FoundStep[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isFunctionLike(node) || ts.isClassLike(node)) return;
    const condition = findCondition(node);
    if (condition) steps.push({ kind: "decides", node: condition, value: condition });
    else if (isReceived(node)) steps.push({ kind: "receives", node, value: node });
    else if (ts.isThrowStatement(node))
      steps.push({ kind: "throws", node, value: node.expression });
    else if (ts.isCatchClause(node)) steps.push({ kind: "catches", node });
    else if (ts.isReturnStatement(node))
      steps.push({ kind: "returns", node, value: node.expression });
    ts.forEachChild(node, visit);
  };
  visit(body);
  return steps;
}

function findCondition(node: ts.Node): ts.Expression | undefined {
  if (ts.isIfStatement(node) || ts.isWhileStatement(node)) return node.expression;
  return ts.isConditionalExpression(node) ? node.condition : undefined;
}

/** Whether the node is a value from elsewhere: an awaited one, or a variable's from `this.…()`. */
function isReceived(node: ts.Node): node is ts.AwaitExpression | ts.CallExpression {
  if (ts.isAwaitExpression(node)) return !ts.isExpressionStatement(node.parent);
  return (
    ts.isCallExpression(node) &&
    ts.isVariableDeclaration(node.parent) &&
    /^this(\.[\w$#]+)+$/.test(node.expression.getText())
  );
}
