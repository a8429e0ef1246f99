/** Inserts the calls that harness/vitest/guards.ts provides. Every line keeps its number. */
import ts from "typescript";
import { applyEdits, wrapExpression, type Edit } from "../../compile/edits";
import { dropsAssertion } from "../assertion-syntax";
import { findChangedObject } from "../replaced-exports";
import { depthOf } from "../syntax";
import { markOnPurpose, watchFunction } from "./watched-functions";

const spyMember = /^(mock([A-Z]\w*)?|getMock\w+|withImplementation)$/;
const promiseMethod = /^(then|catch|finally)$/;
/** These methods of `vi` return `vi`. */
const chainable = /^(use|advance|run|clear|reset|restore|setSystemTime)(?!\w*Async)/;
const builtInObject = /^\(?(globalThis|global|Date|Math|performance)( as .*\))?$/;

/**
 * @param adoptsThenables false for a lab in which students write a promise of their own
 * @param otherEdits are made together with the guards
 */
export function insertGuards(
  text: string,
  nodes: readonly ts.Node[],
  adoptsThenables: boolean,
  otherEdits: readonly Edit[] = [],
): string {
  const edits = [...otherEdits];
  // An `import` gives a copy of a module, but `require` gives the module, in which Jest allows stubs.
  const usesRequire = nodes.some((node) => ts.isIdentifier(node) && node.text === "require");
  for (const node of nodes) {
    edits.push(...watchFunction(node), ...markOnPurpose(node));
    const changed = usesRequire ? findChangedObject(node) : undefined;
    if (changed) edits.push(...wrap(changed, "openModule("));
    if (ts.isCatchClause(node)) edits.push(...guardCatch(node));
    if (ts.isCallExpression(node)) edits.push(...guardRejections(node));
    if (adoptsThenables && dropsAssertion(node))
      edits.push(...wrap(node.expression, "awaitAtEnd("));
    if (isUsing(node)) edits.push(...wrap(node.initializer, "makeDisposable("));
    if (!ts.isPropertyAccessExpression(node)) continue;
    const owner = findChainOwner(node.expression);
    if (owner) edits.push(...wrap(node.expression, `continueChain(${owner},`));
    if (node.expression.kind === ts.SyntaxKind.SuperKeyword) continue;
    if (replacesBuiltIn(node))
      edits.push(...wrapReceiver(node, `openBuiltIn("${node.name.text}",`));
    else if (spyMember.test(node.name.text)) edits.push(...wrapReceiver(node, "openSpy("));
    else if (adoptsThenables && startsPromiseChain(node))
      edits.push(...wrapReceiver(node, "adoptThenable("));
  }
  return applyEdits(text, edits).text;
}

/** Wraps a node in a call of a guard. The fraction puts it outside the node's other wrappers. */
function wrap(node: ts.Node, call: string): Edit[] {
  return wrapExpression([node.getStart(), node.end], depthOf(node) - 0.75, ` __guards.${call}`);
}

/** Returns the name of `vi`, if this is a call that returns it. */
function findChainOwner(node: ts.Node): string | undefined {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression))
    return undefined;
  const { name, expression: receiver } = node.expression;
  if (!chainable.test(name.text)) return undefined;
  return /^(vi|jest)$/.exec(receiver.getText())?.[0] ?? findChainOwner(receiver);
}

function isUsing(node: ts.Node): node is ts.VariableDeclaration & { initializer: ts.Node } {
  if (!ts.isVariableDeclaration(node) || !node.initializer) return false;
  return (node.parent.flags & ts.NodeFlags.Using) !== 0;
}

function wrapReceiver(node: ts.PropertyAccessExpression, call: string): Edit[] {
  const range = [node.getStart(), node.expression.end] as const;
  const [open, close] = wrapExpression(range, depthOf(node) + 0.5, ` __guards.${call}`);
  if (!ts.isOptionalChain(node) || node.questionDotToken) return [open, close];
  // The call ends an optional chain, so the access after it must be optional too.
  const dot = node.name.pos - 1;
  return [open, { at: dot, end: dot, text: ")?" }];
}

/** Whether this is the target of an assignment such as `Date.now = vi.fn()`. */
function replacesBuiltIn(node: ts.PropertyAccessExpression): boolean {
  return isAssigned(node) && builtInObject.test(node.expression.getText());
}

function isAssigned(node: ts.Node): boolean {
  const { parent } = node;
  if (!ts.isBinaryExpression(parent) || parent.left !== node) return false;
  return parent.operatorToken.kind === ts.SyntaxKind.EqualsToken;
}

/** A failed assertion fails its test, unless the test itself catches it. */
function guardCatch({ variableDeclaration, block }: ts.CatchClause): Edit[] {
  const name = variableDeclaration?.name;
  if (name && !ts.isIdentifier(name)) return [];
  const at = block.getStart();
  const mark = `{__guards.markHandled(${name?.text ?? "__error"});`;
  return [{ at, end: at + 1, text: name ? mark : `(__error)${mark}` }];
}

/** An error that reaches the test's `catch`, `then` or `allSettled` is no accident. */
function guardRejections(call: ts.CallExpression): Edit[] {
  // These calls go inside the `try` of an arrow function, whose body the node may be.
  const watch = (node: ts.Node, guard: string): Edit[] =>
    wrapExpression([node.getStart(), node.end], depthOf(node) - 0.25, ` __guards.${guard}(`);
  if (!ts.isPropertyAccessExpression(call.expression)) return [];
  if (/^Promise\s*\.allSettled$/.test(call.expression.getText()))
    return watch(call, "watchSettled");
  // The rejection handler is argument 0 of `catch`, and argument 1 of `then`.
  const handler = call.arguments[["catch", "then"].indexOf(call.expression.name.text)];
  return handler && !ts.isSpreadElement(handler) ? watch(handler, "watchHandler") : [];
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
