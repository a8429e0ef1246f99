/** Finds the functions of a lab's tests, and prepares them to be copied into a scratch test. */
import ts from "typescript";
import type { OmittedRange, TestBody } from "../../contract/test-sources";
import type { Text } from "../../contract/text";
import { type Edit, wrapExpression } from "../compile/edits";
import { depthOf, listNodes } from "./syntax";

/** Matches `lab.test`, `it` and `test.each(…)`. */
const declaresTest = /^(\w+\.)?(test|it)($|[.(])/;

export interface CopyableTests {
  /** They wrap each function in a call of harness/scratch.ts's `copyable`. No line moves. */
  readonly edits: readonly Edit[];
  /** By the `site` that `copyable` gets. */
  readonly bodies: ReadonlyMap<string, TestBody>;
}

/**
 * @param path the file's path in the lab's folder
 * @param callee the expression by which the file calls `copyable`
 * @param globals the names that test files have, and a student's files lack
 */
export function findCopyableTests(
  nodes: readonly ts.Node[],
  path: string,
  callee: string,
  globals: readonly string[] = [],
): CopyableTests {
  const edits: Edit[] = [];
  const bodies = new Map<string, TestBody>();
  for (const node of nodes.filter(isTestFunction)) {
    const range = [node.getStart(), node.end] as const;
    const site = `${path}:${range[0]}`;
    const inside = listNodes(node);
    const around = new Set([...globals, ...listNamesAround(node)]);
    const used = inside.filter(isValueName).map(({ text }) => text);
    const names = [...new Set(used)].filter((name) => around.has(name));
    const cuts = { en: cutMessages(inside, "en"), zh: cutMessages(inside, "zh") };
    bodies.set(site, { path, range, names, cuts });

    const [open, close] = wrapExpression(range, depthOf(node) - 0.5, ` ${callee}(`);
    const text = `, ${JSON.stringify(site)}, () => ({ ${names.join()} }))`;
    edits.push(open, { ...close, text });
  }
  return { edits, bodies };
}

function isTestFunction(node: ts.Node): boolean {
  if (!ts.isArrowFunction(node) && !ts.isFunctionExpression(node)) return false;
  const { parent } = node;
  if (!ts.isCallExpression(parent) || parent.arguments.indexOf(node) < 1) return false;
  return declaresTest.test(parent.expression.getText());
}

/** Whether a node is a name that may stand for a variable, and not for a type or a property. */
function isValueName(node: ts.Node): node is ts.Identifier {
  if (!ts.isIdentifier(node)) return false;
  const { parent } = node;
  if (ts.isShorthandPropertyAssignment(parent)) return true;
  const { name, propertyName } = parent as ts.BindingElement;
  if (name === node || propertyName === node) return false;
  return !ts.findAncestor(parent, (each) => ts.isTypeNode(each) && !isExtended(each));
}

const isExtended = ({ parent }: ts.Node): boolean =>
  ts.isHeritageClause(parent) && parent.token === ts.SyntaxKind.ExtendsKeyword;

/** The names of the variables in the scopes that contain a node. */
function listNamesAround({ parent: scope }: ts.Node): string[] {
  if (!scope) return [];
  const declarations: ts.Node[] = [];
  scope.forEachChild((child) => void declarations.push(child));
  return [...declarations.flatMap(listDeclaredNames), ...listNamesAround(scope)];
}

function listDeclaredNames(node: ts.Node | undefined): string[] {
  if (!node || ts.isTypeOnlyImportDeclaration(node)) return [];
  if (ts.isVariableStatement(node)) return listDeclaredNames(node.declarationList);
  if (ts.isVariableDeclarationList(node)) return node.declarations.flatMap(listDeclaredNames);
  if (ts.isImportDeclaration(node)) return listDeclaredNames(node.importClause);
  if (ts.isNamedImports(node)) return node.elements.flatMap(listDeclaredNames);
  if (ts.isImportClause(node))
    return [...listBoundNames(node.name), ...listDeclaredNames(node.namedBindings)];

  const isDeclaration =
    ts.isVariableDeclaration(node) ||
    ts.isParameter(node) ||
    ts.isBindingElement(node) ||
    ts.isFunctionDeclaration(node) ||
    ts.isClassDeclaration(node) ||
    ts.isEnumDeclaration(node) ||
    ts.isImportSpecifier(node) ||
    ts.isNamespaceImport(node);
  return isDeclaration ? listBoundNames(node.name) : [];
}

function listBoundNames(name: ts.BindingName | undefined): string[] {
  if (!name) return [];
  if (ts.isIdentifier(name)) return [name.text];
  return name.elements.flatMap<string>(listDeclaredNames);
}

/**
 * Leaves one language of the messages that go straight to `t.expect` or `t.fail`, which accept a
 * string. Any other `{ en, zh }` may be read by code that needs both.
 */
function cutMessages(nodes: readonly ts.Node[], language: keyof Text): OmittedRange[] {
  const cuts = nodes.filter(ts.isObjectLiteralExpression).flatMap((object): OmittedRange[] => {
    const { parent, properties } = object;
    if (!ts.isCallExpression(parent)) return [];
    const position = { "t.fail": 0, "t.expect": 1 }[parent.expression.getText()];
    const isMessage = position !== undefined && parent.arguments[position] === object;
    const kept = properties.find(({ name }) => name?.getText() === language);
    if (!isMessage || !kept || !ts.isPropertyAssignment(kept)) return [];
    return [
      [object.getStart(), kept.initializer.getStart()],
      [kept.initializer.end, object.end],
    ];
  });
  return cuts.sort(([a], [b]) => a - b);
}
