/** Finds braces that are valid JavaScript, but were meant as text, such as the set {1, 2, 3} or a{2}. */
import type { Nodes, Parents, Root } from "mdast";
import { visit } from "unist-util-visit";
import { componentDocs } from "../schema/components";
import { isJsx } from "./elements";
import type { Expression } from "./literals";

type Braces = Extract<Nodes, { type: "mdxFlowExpression" | "mdxTextExpression" }>;

const arithmetic = new Set(["+", "-", "*", "/", "%", "**", "<<"]);
/** Matches a range, a date or a fraction, such as `1-5` or `1/2`. */
const joinedNumbers = /^-?[\d.]+(?:[-/][\d.]+)+$/;

/** The expressions whose values would replace some text that the author typed, in the text's order. */
export function findProseBraces(tree: Root): Braces[] {
  const found: Braces[] = [];
  visit(tree, (node, _index, parent) => {
    if (node.type !== "mdxFlowExpression" && node.type !== "mdxTextExpression") return;
    if (isProse(node, parent)) found.push(node);
  });
  return found;
}

function isProse({ value, data }: Braces, parent: Parents | undefined): boolean {
  const written = value.trim();
  const [statement] = data?.estree?.body ?? [];
  if (statement?.type !== "ExpressionStatement") return written === "";

  const { expression } = statement;
  // A comma keeps only the last value, and `x = 1` shows only the 1.
  if (/^(?:Sequence|Assignment)Expression$/.test(expression.type)) return true;
  if (!isConstant(expression) || holdsOnlyCode(parent)) return false;

  // A string is MDX's way to write a space or a brace.
  if (expression.type === "Literal") return typeof expression.value !== "string";
  const isCalculation =
    expression.type === "BinaryExpression" && arithmetic.has(expression.operator);
  return !isCalculation || joinedNumbers.test(written);
}

/** Whether an expression has no variable, call or element. */
function isConstant(node: { readonly type: string } | null): boolean {
  const expression = node as Expression | null;
  switch (expression?.type) {
    case "Literal":
      return true;
    case "Identifier":
      return /^(?:undefined|NaN|Infinity)$/.test(expression.name);
    case "UnaryExpression":
      return isConstant(expression.argument);
    case "BinaryExpression":
    case "LogicalExpression":
      return isConstant(expression.left) && isConstant(expression.right);
    case "ArrayExpression":
      return expression.elements.every(isConstant);
    case "SequenceExpression":
      return expression.expressions.every(isConstant);
    default:
      return false;
  }
}

/** In `<Counter>{3}</Counter>`, the braces pass a value. Built-in components hold prose. */
function holdsOnlyCode(parent: Parents | undefined): boolean {
  if (!parent || !isJsx(parent) || Object.hasOwn(componentDocs, parent.name ?? "")) return false;
  return parent.children.every((child) => child.type !== "text" || child.value.trim() === "");
}
