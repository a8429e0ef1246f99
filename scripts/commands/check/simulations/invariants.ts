/** Recognizes an invariant that can never fail. Only a string or an exception ends a run. */
import ts from "typescript";
import { listNodes } from "@/lib/grader/publish/syntax";
import { findCall, type Place } from "./calls";

/** The kind of an expression's value, as far as its syntax shows. */
type Shape = "text" | "other" | "unknown";

const { SyntaxKind } = ts;
const eitherSide = [
  SyntaxKind.AmpersandAmpersandToken,
  SyntaxKind.BarBarToken,
  SyntaxKind.QuestionQuestionToken,
];
const keywords = /^(true|false|null|undefined)$/;

const advice = "Return a string that says what is wrong, and otherwise nothing.";

/**
 * @param returned the types of the values that it returned in the solution's runs
 */
export function findInvariantMistake(
  returned: ReadonlySet<string>,
  at: Place | undefined,
): string | undefined {
  if (returned.size === 0)
    return "This invariant is never checked. Add it before the simulation runs.";
  if (returned.has("promise")) return `This invariant is async, so it can never fail. ${advice}`;
  const check = at && findCheck(at);
  const shape = check ? classifyFunction(check) : "unknown";
  if (shape === "text") return undefined;
  if (returned.has("boolean"))
    return `This invariant returns a boolean, so it can never fail. ${advice}`;
  return shape === "other" || returned.has("other")
    ? `This invariant returns no string, so it can never fail. ${advice}`
    : undefined;
}

function findCheck(at: Place): ts.Node | undefined {
  const check = findCall(at, "invariant")?.arguments[1];
  if (!check || !ts.isIdentifier(check)) return check;
  const declared = listNodes(check.getSourceFile()).find(
    (node) =>
      (ts.isFunctionDeclaration(node) || ts.isVariableDeclaration(node)) &&
      node.name?.getText() === check.text,
  );
  return declared && ts.isVariableDeclaration(declared) ? declared.initializer : declared;
}

function classifyFunction(check: ts.Node): Shape {
  const body = ts.isFunctionLike(check) && "body" in check ? check.body : undefined;
  if (!body) return "unknown";
  if (/\b(throw|expect|assert|fail)\b/.test(body.getText())) return "text";
  if (!ts.isBlock(body)) return classify(body);
  const nodes = listNodes(body);
  const results = nodes
    .filter(ts.isReturnStatement)
    .filter((node) => ts.findAncestor(node, ts.isFunctionLike) === check)
    .map(({ expression }) => (expression ? classify(expression) : "other"));
  // A helper may assert.
  const callsHelper = nodes.some(
    (node) => ts.isExpressionStatement(node) && ts.isCallExpression(node.expression),
  );
  return combine([...results, callsHelper ? "unknown" : "other"]);
}

function classify(node: ts.Expression): Shape {
  if (ts.isStringLiteralLike(node) || ts.isTemplateExpression(node)) return "text";
  if (ts.isParenthesizedExpression(node)) return classify(node.expression);
  if (ts.isConditionalExpression(node))
    return combine([node.whenTrue, node.whenFalse].map(classify));
  if (ts.isPrefixUnaryExpression(node) || keywords.test(node.getText())) return "other";
  if (!ts.isBinaryExpression(node)) return "unknown";
  const { kind } = node.operatorToken;
  const passesOperand = kind === SyntaxKind.PlusToken || eitherSide.includes(kind);
  return passesOperand ? combine([node.left, node.right].map(classify)) : "other";
}

function combine(shapes: readonly Shape[]): Shape {
  return (["text", "unknown"] as const).find((shape) => shapes.includes(shape)) ?? "other";
}
