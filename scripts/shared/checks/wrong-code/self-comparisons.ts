/** Recognizes an assertion that has the same value on both sides, as in `expect(r).toEqual(r.sort())`. */
import ts from "typescript";
import type { SourceFiles } from "@/lib/contract/report";
import { listNodes, parseFile } from "@/lib/grader/publish/syntax";

/** These methods of an array change it, and return the array itself. */
const inPlaceMethods = ["sort", "reverse", "fill", "copyWithin"];
const expectCall = /^(?:\w+\.)?expect(?:\.soft)?$/;
const equalityMatcher =
  /^(?:(?:to|be|deep)\.)*(?:toBe|to(?:Strict)?Equal|toMatchObject|equals?|eql?)$/;
const equalityAssert = /^assert(?:\.strict)?\.(?:equal|(?:strict|deep|deepStrict)Equal)$/;

/** An expression without the parts that leave its value the same object. */
interface Value {
  readonly origin: ts.Expression;
  /** Whether one of those parts changes the object. */
  readonly isChanged: boolean;
}

export class SelfComparisons {
  readonly #checker: ts.TypeChecker;
  readonly #inPlaceMethods: readonly string[];

  constructor(checker: ts.TypeChecker, solution: SourceFiles) {
    this.#checker = checker;
    // A test may well ask whether the student's own `sort` returns its object.
    const ownMembers = listMemberNames(solution);
    this.#inPlaceMethods = inPlaceMethods.filter((name) => !ownMembers.includes(name));
  }

  includes(node: ts.Node): boolean {
    const [first, second] = ts.isCallExpression(node) ? listComparedValues(node) : [];
    if (!first || !second) return false;

    const left = this.#trace(first);
    const copied = this.#changesInPlace(first) ? findCopiedArray(second) : undefined;
    const right = this.#trace(copied ?? second);
    // A getter may return another object each time, and a test may be about that.
    const isChanged = left.isChanged || right.isChanged;
    if (!isChanged && !ts.isIdentifier(left.origin)) return false;
    return this.#isSamePath(left.origin, right.origin);
  }

  #changesInPlace(node: ts.Node): node is ts.CallExpression & {
    expression: ts.PropertyAccessExpression;
  } {
    return (
      ts.isCallExpression(node) &&
      ts.isPropertyAccessExpression(node.expression) &&
      this.#inPlaceMethods.includes(node.expression.name.text)
    );
  }

  /** @param followed the constants that led here, which may form a cycle in faulty code */
  #trace(node: ts.Expression, followed: readonly ts.Node[] = []): Value {
    if (
      ts.isParenthesizedExpression(node) ||
      ts.isNonNullExpression(node) ||
      ts.isAsExpression(node)
    )
      return this.#trace(node.expression, followed);
    if (this.#changesInPlace(node))
      return { ...this.#trace(node.expression.expression, followed), isChanged: true };

    const initializer = this.#findConstant(node)?.initializer;
    const isNew = initializer && !followed.includes(initializer);
    const earlier = isNew ? this.#trace(initializer, [...followed, initializer]) : undefined;
    // Anything but a constant may have got another value since.
    return earlier && this.#findConstant(earlier.origin)
      ? earlier
      : { origin: node, isChanged: false };
  }

  #findConstant(node: ts.Node): ts.VariableDeclaration | undefined {
    const symbol = ts.isIdentifier(node) ? this.#checker.getSymbolAtLocation(node) : undefined;
    const declaration = symbol?.valueDeclaration;
    if (!declaration || !ts.isVariableDeclaration(declaration)) return undefined;
    return declaration.parent.flags & ts.NodeFlags.Const ? declaration : undefined;
  }

  #isSamePath(one: ts.Expression, other: ts.Expression): boolean {
    if (ts.isPropertyAccessExpression(one) && ts.isPropertyAccessExpression(other)) {
      const hasSameName = one.name.text === other.name.text;
      return hasSameName && this.#isSamePath(one.expression, other.expression);
    }

    const symbol = ts.isIdentifier(one) ? this.#checker.getSymbolAtLocation(one) : undefined;
    return (
      symbol?.declarations !== undefined && symbol === this.#checker.getSymbolAtLocation(other)
    );
  }
}

/** The two values of an assertion of equality, in the order in which they are evaluated. */
function listComparedValues(call: ts.CallExpression): (ts.Expression | undefined)[] {
  if (equalityAssert.test(call.expression.getText())) return [...call.arguments];

  const names: string[] = [];
  let start: ts.Expression = call.expression;
  for (; ts.isPropertyAccessExpression(start); start = start.expression)
    names.unshift(start.name.text);
  if (!ts.isCallExpression(start) || !expectCall.test(start.expression.getText())) return [];
  return equalityMatcher.test(names.join(".")) ? [start.arguments[0], call.arguments[0]] : [];
}

/** The `list` of `[...list]`. */
function findCopiedArray(node: ts.Node): ts.Expression | undefined {
  const [only, ...others] = ts.isArrayLiteralExpression(node) ? node.elements : [];
  return only && others.length === 0 && ts.isSpreadElement(only) ? only.expression : undefined;
}

function listMemberNames(files: SourceFiles): string[] {
  return Object.entries(files)
    .flatMap(([name, text]) => listNodes(parseFile(name, text)))
    .flatMap((node) =>
      ts.isClassElement(node) || ts.isObjectLiteralElement(node)
        ? (node.name?.getText() ?? [])
        : [],
    );
}
