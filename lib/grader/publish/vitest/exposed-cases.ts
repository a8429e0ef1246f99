/** Finds hidden cases inside a value that visible tests need too, from which they cannot be cut. */
import ts from "typescript";
import { listNodes, locate } from "../syntax";

const flagName = /^(is[-_]?)?hidden$/i;
const listName = /^(hidden|private|secret)[-_]?(tests?)?[-_]?(cases)?$/i;

/**
 * @param shared the JSON files and the statements that both kinds of test need
 * @param code the statements of all tests and their helpers
 * @returns a problem for each of `shared` that has such cases
 */
export function findExposedCases(shared: readonly ts.Node[], code: readonly ts.Node[]): string[] {
  const readNames = new Set(code.flatMap(listNodes).flatMap(listReadName));
  return shared.flatMap((part) => {
    const field = listNodes(part)
      .filter(isField)
      .find((each) => readNames.has(nameOf(each)) && marksHiddenCases(each));
    if (!field) return [];
    return `${locate(field)}: students would get the cases that \`${nameOf(field)}\` marks, because a visible test imports the value that has them. Move the hidden tests' data to a file that only they import.`;
  });
}

type Field = ts.PropertyAssignment | ts.ShorthandPropertyAssignment;

const isField = (node: ts.Node): node is Field =>
  ts.isPropertyAssignment(node) || ts.isShorthandPropertyAssignment(node);

const nameOf = ({ name }: Field): string => ("text" in name ? name.text : "");

function listReadName(node: ts.Node): string[] {
  const isName = ts.isIdentifier(node) || ts.isStringLiteralLike(node);
  return isName && !isField(node.parent) ? [node.text] : [];
}

/** Ordinary data often has a field `secret` or `private`, so those count only as lists. */
function marksHiddenCases(field: Field): boolean {
  const name = nameOf(field);
  const value = ts.isPropertyAssignment(field) ? field.initializer : undefined;
  if (value && ts.isArrayLiteralExpression(value)) return listName.test(name);
  if (!/hidden/i.test(name)) return false;
  if (value?.kind === ts.SyntaxKind.TrueKeyword) return flagName.test(name);
  return listName.test(name) && !(value && isScalar(value));
}

const isScalar = (node: ts.Node): boolean =>
  ts.isLiteralExpression(node) || node.kind === ts.SyntaxKind.FalseKeyword;
