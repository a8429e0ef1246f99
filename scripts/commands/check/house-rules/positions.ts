/** A student cannot tell which case the fourth of six booleans is about. `expectEach` names it. */
import ts from "typescript";
import { lineOf, nodesOf } from "./nodes";

const isBoolean = ({ kind }: ts.Node): boolean =>
  kind === ts.SyntaxKind.TrueKeyword || kind === ts.SyntaxKind.FalseKeyword;

/** The items of a list in the source, with those of its nested lists. */
function listItems(node: ts.Node | undefined): ts.Node[] {
  if (!node || !ts.isArrayLiteralExpression(node)) return [];
  return node.elements.flatMap((item) =>
    ts.isArrayLiteralExpression(item) ? listItems(item) : item,
  );
}

/** Whether this is `t.expect(…).toEqual([…])` with booleans, or with numbers for separate expressions. */
function comparesByPosition(node: ts.Node): boolean {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return false;
  const { name, expression: subject } = node.expression;
  if (name.text !== "toEqual" || !ts.isCallExpression(subject)) return false;
  if (!subject.expression.getText().endsWith(".expect")) return false;

  const expected = listItems(node.arguments[0]);
  const isAssembled = listItems(subject.arguments[0]).length > 1;
  const hasBooleans = expected.some(isBoolean) && (expected.length > 1 || isAssembled);
  return hasBooleans || (isAssembled && expected.some(ts.isNumericLiteral));
}

/** Lists the lines at which a visible test makes a student match values by position. */
export function findComparisonsByPosition(file: string, code: string): number[] {
  if (!/(\btests|\bbehaviours\b.*)\.ts$/.test(file)) return [];
  // Parsing is slow, and most files expect no list with a boolean or a number.
  if (!/toEqual\(\s*\[[^;]*?(true|false|\d)/.test(code)) return [];

  return nodesOf(code).filter(comparesByPosition).map(lineOf);
}
