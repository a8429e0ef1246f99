/**
 * A student's module is read-only, so that student code cannot replace its exports. A test may
 * replace them. Where it changes an object, the build inserts a call of `openModule`.
 */
import ts from "typescript";
import { type Edit, wrapExpression } from "../compile/edits";
import { depthOf } from "./syntax";

const propertySetter =
  /^(Object\.(assign|definePropert(y|ies))|Reflect\.(set|defineProperty|deleteProperty))$/;

/** Returns the object whose property this node changes, as in `a.b = c` or `Object.assign(a, b)`. */
export function findChangedObject(node: ts.Node): ts.Node | undefined {
  if (ts.isCallExpression(node) && propertySetter.test(node.expression.getText()))
    return node.arguments.slice(0, 1).find((first) => !ts.isSpreadElement(first));
  if (!ts.isPropertyAccessExpression(node) && !ts.isElementAccessExpression(node)) return undefined;
  // A call around the object would end the optional chain of `delete a?.b.c`.
  if (ts.isOptionalChain(node.expression)) return undefined;
  const isSuper = node.expression.kind === ts.SyntaxKind.SuperKeyword;
  return isChanged(node) && !isSuper ? node.expression : undefined;
}

function isChanged(member: ts.Expression): boolean {
  const { parent } = member;
  if (ts.isParenthesizedExpression(parent) || ts.isAsExpression(parent)) return isChanged(parent);
  if (ts.isDeleteExpression(parent)) return true;
  if (!ts.isBinaryExpression(parent) || parent.left !== member) return false;
  const { kind } = parent.operatorToken;
  return kind >= ts.SyntaxKind.FirstAssignment && kind <= ts.SyntaxKind.LastAssignment;
}

/** The edits that let a test file replace exports. The file must import `__openModule`. */
export function openChangedModules(nodes: readonly ts.Node[]): Edit[] {
  return nodes
    .flatMap((node) => findChangedObject(node) ?? [])
    .filter((object) => object.kind !== ts.SyntaxKind.ThisKeyword)
    .flatMap((object) =>
      wrapExpression([object.getStart(), object.end], depthOf(object), " __openModule("),
    );
}
