/** Finds hidden cases inside a value that visible tests need too, from which they cannot be cut. */
import ts from "typescript";
import { listNodes, locate } from "../syntax";

const flagName = /^(is[-_]?)?hidden$/i;
const listName = /^(hidden|private|secret)[-_]?(tests?)?[-_]?(cases)?$/i;

/**
 * @param shared the JSON files and the statements that both kinds of test need
 * @param visible the visible tests themselves
 * @param hidden the hidden tests, and the helpers' statements that they need
 * @returns a problem for each of `shared` that has such cases
 */
export function findExposedCases(
  shared: readonly ts.Node[],
  visible: readonly ts.Node[],
  hidden: readonly ts.Node[],
): string[] {
  const listRead = (code: readonly ts.Node[]) => code.flatMap(listNodes).flatMap(listReadName);
  const readByVisible = new Set(listRead(visible));
  const readByHidden = new Set(listRead(hidden));
  function marksHiddenCases(field: Field): boolean {
    const name = nameOf(field);
    if (isHiddenFlag(field)) return readByVisible.has(name) || readByHidden.has(name);
    // A list that a visible test reads is ordinary data, whatever its name.
    return isHiddenList(field) && readByHidden.has(name) && !readByVisible.has(name);
  }

  return shared.flatMap((part) => {
    const field = listNodes(part).filter(isField).find(marksHiddenCases);
    if (!field) return [];
    return `${locate(field)}: students would get the cases that \`${nameOf(field)}\` marks, because a visible test imports the value that has them. Move the hidden tests' data to a file that only they import.`;
  });
}

type Field = ts.PropertyAssignment | ts.ShorthandPropertyAssignment;

const isField = (node: ts.Node): node is Field =>
  ts.isPropertyAssignment(node) || ts.isShorthandPropertyAssignment(node);

const nameOf = ({ name }: Field): string => ("text" in name ? name.text : "");

function listReadName(node: ts.Node): string[] {
  let name: ts.Node | undefined;
  if (ts.isPropertyAccessExpression(node)) name = node.name;
  else if (ts.isStringLiteralLike(node) && !isField(node.parent)) name = node;
  else if (ts.isBindingElement(node) || ts.isImportSpecifier(node))
    name = node.propertyName ?? node.name;
  return name && (ts.isIdentifier(name) || ts.isStringLiteralLike(name)) ? [name.text] : [];
}

const valueOf = (field: Field): ts.Node | undefined =>
  ts.isPropertyAssignment(field) ? field.initializer : undefined;

const isHiddenFlag = (field: Field): boolean =>
  flagName.test(nameOf(field)) && valueOf(field)?.kind === ts.SyntaxKind.TrueKeyword;

/** Ordinary data often has a field `secret` or `private`, so those count only with an array literal. */
function isHiddenList(field: Field): boolean {
  const name = nameOf(field);
  const value = valueOf(field);
  if (!listName.test(name)) return false;
  if (value && ts.isArrayLiteralExpression(value)) return true;
  const isComputed = ts.findAncestor(field, ts.isFunctionLike) !== undefined;
  return /hidden/i.test(name) && !isComputed && !(value && isScalar(value));
}

const isScalar = (node: ts.Node): boolean =>
  ts.isLiteralExpression(node) ||
  node.kind === ts.SyntaxKind.TrueKeyword ||
  node.kind === ts.SyntaxKind.FalseKeyword;
