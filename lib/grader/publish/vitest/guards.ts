/** Inserts the calls that harness/vitest/modules.ts provides. Every line keeps its number. */
import ts from "typescript";

const spyMember = /^(mock([A-Z]\w*)?|getMock\w+|withImplementation)$/;
const promiseMethod = /^(then|catch|finally)$/;

/** @param adoptsThenables false for a lab in which students write a promise of their own */
export function insertGuards(
  text: string,
  nodes: readonly ts.Node[],
  adoptsThenables: boolean,
): string {
  const insertions: [at: number, text: string][] = [];
  const wrapReceiver = (node: ts.PropertyAccessExpression, guard: string): void => {
    // The call ends an optional chain, so the access after it must be optional too.
    if (ts.isOptionalChain(node) && !node.questionDotToken)
      insertions.push([node.name.pos - 1, ")?"]);
    else insertions.push([node.expression.end, ")"]);
    insertions.push([node.getStart(), ` __guards.${guard}(`]);
  };
  for (const node of nodes) {
    if (ts.isCatchClause(node)) insertions.push(...guardCatch(node));
    if (!ts.isPropertyAccessExpression(node)) continue;
    if (node.expression.kind === ts.SyntaxKind.SuperKeyword) continue;
    if (spyMember.test(node.name.text)) wrapReceiver(node, "openSpy");
    if (adoptsThenables && startsPromiseChain(node)) wrapReceiver(node, "adoptThenable");
  }
  let result = "";
  let copied = 0;
  for (const [at, inserted] of insertions.sort(([a], [b]) => a - b)) {
    result += text.slice(copied, at) + inserted;
    copied = at;
  }
  return result + text.slice(copied);
}

/** A failed assertion fails its test, unless the test itself catches it. */
function guardCatch({ variableDeclaration, block }: ts.CatchClause): [number, string][] {
  const name = variableDeclaration?.name;
  if (name && !ts.isIdentifier(name)) return [];
  const start = block.getStart();
  return [
    [start, name ? "" : "(__error)"],
    [start + 1, `__guards.markHandled(${name?.text ?? "__error"});`],
  ];
}

function callsPromiseMethod(node: ts.Node): node is ts.CallExpression {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return false;
  return promiseMethod.test(node.expression.name.text);
}

/** Adoption takes a microtask, so chains that only record the order of events are left alone. */
function startsPromiseChain(node: ts.PropertyAccessExpression): boolean {
  const call = node.parent;
  if (!callsPromiseMethod(call) || call.expression !== node) return false;
  if (callsPromiseMethod(node.expression)) return false;
  let chain: ts.Node = call;
  while (ts.isPropertyAccessExpression(chain.parent)) chain = chain.parent.parent;
  return (
    !ts.isExpressionStatement(chain.parent) || /\b(expect|assert|done)\b/.test(chain.getText())
  );
}

/** Whether this node declares a method or property called `then`. */
export function declaresThen(node: ts.Node): boolean {
  const isMember = ts.isClassElement(node) || ts.isObjectLiteralElement(node);
  return isMember && node.name?.getText() === "then";
}
