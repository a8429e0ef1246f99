import ts from "typescript";

/** The offsets of a returned expression that ends in a call. */
export type ReturnedCall = readonly [start: number, end: number];

/**
 * Finds the returned expression of a `return` or a concise arrow function, if it is a tail call.
 * WebKit drops the caller's frame in a tail call. A failure would lose its position, and endless
 * recursion would never overflow the stack.
 */
export function returnedCall(node: ts.Node, source: ts.SourceFile): ReturnedCall | undefined {
  const value = ts.isReturnStatement(node)
    ? node.expression
    : ts.isArrowFunction(node) && !ts.isBlock(node.body)
      ? node.body
      : undefined;
  return value && endsInCall(value) ? [value.getStart(source), value.end] : undefined;
}

/** Follows the last operand in a loop, because a chain of operators can be very long. */
function endsInCall(value: ts.Expression): boolean {
  const pending = [value];
  for (let last = pending.pop(); last; last = pending.pop()) {
    if (ts.isCallExpression(last) || ts.isTaggedTemplateExpression(last)) return true;
    if (
      ts.isParenthesizedExpression(last) ||
      ts.isAsExpression(last) ||
      ts.isSatisfiesExpression(last) ||
      ts.isNonNullExpression(last)
    )
      pending.push(last.expression);
    else if (ts.isConditionalExpression(last)) pending.push(last.whenTrue, last.whenFalse);
    else if (ts.isBinaryExpression(last)) {
      const operator = last.operatorToken.kind;
      // The compiler turns `**` into a call.
      if (operator === ts.SyntaxKind.AsteriskAsteriskToken) return true;
      if (yieldsRightOperand.has(operator)) pending.push(last.right);
    }
  }
  return false;
}

/** Operators that may return their right operand unchanged. */
export const yieldsRightOperand: ReadonlySet<ts.SyntaxKind> = new Set([
  ts.SyntaxKind.CommaToken,
  ts.SyntaxKind.AmpersandAmpersandToken,
  ts.SyntaxKind.BarBarToken,
  ts.SyntaxKind.QuestionQuestionToken,
]);
