import ts from "typescript";
import type { AwaitMistake } from "../../contract/missing-await";
import type { ResultMark } from "../harness/unawaited";
import { hasModifier } from "./declarations";
import { wrapExpression, type Edit } from "./edits";
import { findHandledPromises, isPromiseMethod } from "./handled-promises";
import { limits } from "./limits";
import { positionOf } from "./parse";
import { yieldsRightOperand } from "./returns";
import { isErased } from "./syntax";

interface Visit {
  readonly node: ts.Node;
  readonly depth: number;
  /** The mistake of losing a promise in this function. Undefined if the function cannot wait. */
  readonly scope: AwaitMistake | undefined;
  /** The mistake if this node's value is a promise. Undefined if its parent takes care of that. */
  readonly mistake: ResultMark | undefined;
  readonly isInAsync: boolean;
  /** The mistake of returning a promise here. Undefined unless a `catch` or `finally` follows. */
  readonly guard: "try" | "catch" | undefined;
  /** The name of the array method whose callback this node is. */
  readonly callbackOf: string | undefined;
}

/** These array methods call their callback at once, and do not wait for its promise. */
const arrayMethods = /^(forEach|map|flatMap|filter|find|findIndex|some|every)$/;

const outsideFunction = {
  scope: undefined,
  mistake: undefined,
  isInAsync: false,
  guard: undefined,
  callbackOf: undefined,
} as const;

/**
 * Returns edits that turn `f(x)` into `__result(f(x), line)` wherever an `await` could be missing.
 * The compiler knows no types, so the harness checks which results are promises. Only functions
 * that return a promise are edited, and all other code costs no extra fuel.
 */
export function markResults(source: ts.SourceFile): Edit[] {
  const edits: Edit[] = [];
  const wrap = ({ node, depth }: Visit, open: string, end: string, mistake: ResultMark): void => {
    const start = node.getStart(source);
    const { line } = positionOf(source, start);
    const [before, after] = wrapExpression([start, node.end], depth, open);
    const rest = mistake === "call" ? "" : `,"${mistake}"`;
    edits.push(before, { ...after, text: `${end},${line}${rest})` });
  };
  const handled = findHandledPromises(source);
  const stack: Visit[] = [{ ...outsideFunction, node: source, depth: 0 }];
  for (let top = stack.pop(); top; top = stack.pop()) {
    const visit = top;
    const { node, depth, mistake, callbackOf } = visit;
    // The edits can double the depth of the tree, which must stay within the engines' limit.
    if (depth > limits.depth / 2) return [];
    if (isErased(node) || (ts.isTypeNode(node) && !ts.isExpressionWithTypeArguments(node)))
      continue;
    const mayBeLost =
      mistake === "try" || mistake === "catch"
        ? mayMakePromise(node) || ts.isIdentifier(node)
        : mayMakePromise(node) && !handled.has(node);
    // The space is for `return[…]` and `case(…)`.
    if (mistake && mayBeLost) wrap(visit, " __result(", "", mistake);
    else if (callbackOf && ts.isArrowFunction(node) && isAsync(node))
      wrap(visit, "(...__all)=>__result((", ")(...__all)", "callback");
    ts.forEachChild(node, (child) => void stack.push(visitOf(child, visit)));
  }
  return edits;
}

function visitOf(node: ts.Node, parent: Visit): Visit {
  const outer = parent.node;
  const depth = parent.depth + 1;
  if (ts.isFunctionLike(outer) || ts.isClassLike(outer)) {
    const scope = "body" in outer && node === outer.body ? scopeOf(outer, parent) : undefined;
    // An arrow function's expression is returned, which only an array method's callback loses.
    const mistake = scope === "callback" ? scope : undefined;
    return { ...outsideFunction, node, depth, scope, mistake, isInAsync: isAsync(outer) };
  }
  const { scope, isInAsync } = parent;
  const method = scope && ts.isCallExpression(outer) && node === outer.arguments[0] && outer;
  return {
    node,
    depth,
    scope,
    mistake: scope && mistakeOf(node, parent),
    isInAsync,
    guard: guardOf(node, parent),
    callbackOf: method ? arrayMethodOf(method) : undefined,
  };
}

/** A `finally` always runs too early, but a `catch` misses only a promise that is rejected. */
function guardOf(node: ts.Node, { node: outer, guard, isInAsync }: Visit): Visit["guard"] {
  if (!ts.isTryStatement(outer) || node === outer.finallyBlock) return guard;
  if (outer.finallyBlock) return "try";
  if (node !== outer.tryBlock) return guard;
  return guard ?? (isInAsync ? "catch" : "try");
}

function scopeOf(fn: ts.Node, { callbackOf }: Visit): AwaitMistake | undefined {
  if (isAsync(fn) || declaresPromise(fn)) return "call";
  return callbackOf === "forEach" || callbackOf === "map" ? "callback" : undefined;
}

function mistakeOf(node: ts.Node, parent: Visit): ResultMark | undefined {
  const { node: outer, scope } = parent;
  if (ts.isAwaitExpression(outer) || ts.isVoidExpression(outer)) return undefined;
  if (ts.isReturnStatement(outer)) return scope === "callback" ? scope : parent.guard;
  // A wrapper inside `a?.b().c` would end the chain.
  if (ts.isOptionalChain(node) && ts.isOptionalChain(outer) && node === outer.expression)
    return undefined;
  if (isPromiseMethod(outer)) return undefined;
  return passesOn(outer, node) ? parent.mistake : scope;
}

/** Whether the value of `outer` may be that of its operand `node`. */
function passesOn(outer: ts.Node, node: ts.Node): boolean {
  if (ts.isConditionalExpression(outer)) return node !== outer.condition;
  if (ts.isBinaryExpression(outer))
    return node === outer.right && yieldsRightOperand.has(outer.operatorToken.kind);
  return (
    ts.isParenthesizedExpression(outer) ||
    ts.isAssertionExpression(outer) ||
    ts.isSatisfiesExpression(outer) ||
    ts.isNonNullExpression(outer)
  );
}

function mayMakePromise(node: ts.Node): boolean {
  if (ts.isCallExpression(node)) return node.expression.kind !== ts.SyntaxKind.SuperKeyword;
  return ts.isNewExpression(node) && isNamedPromise(node.expression);
}

function arrayMethodOf({ expression }: ts.CallExpression): string | undefined {
  return ts.isPropertyAccessExpression(expression) && arrayMethods.test(expression.name.text)
    ? expression.name.text
    : undefined;
}

function isAsync(node: ts.Node): boolean {
  return hasModifier(node, ts.SyntaxKind.AsyncKeyword);
}

function declaresPromise(node: ts.Node): boolean {
  const type = ts.isFunctionLike(node) ? node.type : undefined;
  return type !== undefined && ts.isTypeReferenceNode(type) && isNamedPromise(type.typeName);
}

function isNamedPromise(node: ts.Node): boolean {
  return ts.isIdentifier(node) && node.text === "Promise";
}
