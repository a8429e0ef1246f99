/** Finds the variables that a piece of code uses, and those that it could use. */
import ts from "typescript";
import { boundNames, declaredNames, hasStatements } from "../compile/declarations";

/** A variable or a property path in the code, such as `request.term` or `this.#items`. */
export interface VariableUse {
  readonly path: string;
  readonly node: ts.Node;
}

export interface Variables {
  readonly uses: readonly VariableUse[];
  /** The paths of the uses, each once. */
  readonly used: readonly string[];
  /** The other local variables that are in scope. */
  readonly others: readonly string[];
}

/** The limit on each of the two lists of a site. */
const maxVariables = 16;

/**
 * @param parts the site's own code
 * @param anchor a node that sees the same variables as the probe
 */
export function findVariables(parts: readonly ts.Node[], anchor: ts.Node): Variables {
  const scopes = listAncestors(anchor);
  const owner = findThisOwner(anchor);
  const isVisible = (root: ts.Node): boolean => {
    if (!ts.isIdentifier(root)) return findThisOwner(root) === owner;
    const scope = listAncestors(root).find((node) => listDeclared(node).includes(root.text));
    return scope !== undefined && scopes.includes(scope) && !isCalled(root);
  };
  const uses = parts.flatMap((part) => findUses(part, isVisible));
  const paths = new Set(uses.map(({ path }) => path));
  // A line that only calls a method is not about the whole object.
  paths.delete("this");
  const used = [...paths].slice(0, maxVariables);
  const locals = scopes.filter((scope) => !ts.isSourceFile(scope)).flatMap(listDeclared);
  const inScope = new Set(owner && ts.isClassElement(owner) ? ["this", ...locals] : locals);
  const others = [...inScope].filter((name) => !used.includes(name));
  return { uses, used, others: others.slice(0, maxVariables) };
}

function listAncestors(node: ts.Node): ts.Node[] {
  return ts.isSourceFile(node) ? [] : [node.parent, ...listAncestors(node.parent)];
}

function findThisOwner(node: ts.Node): ts.Node | undefined {
  return listAncestors(node).find(
    (outer) => ts.isClassElement(outer) || (ts.isFunctionLike(outer) && !ts.isArrowFunction(outer)),
  );
}

/** The names that a node declares for the code inside it. */
function listDeclared(node: ts.Node): readonly string[] {
  if (ts.isFunctionLike(node)) return node.parameters.flatMap(({ name }) => boundNames(name));
  if (ts.isCatchClause(node))
    return node.variableDeclaration ? boundNames(node.variableDeclaration.name) : [];
  if (ts.isForStatement(node) || ts.isForOfStatement(node) || ts.isForInStatement(node)) {
    const { initializer } = node;
    if (!initializer || !ts.isVariableDeclarationList(initializer)) return [];
    return initializer.declarations.flatMap(({ name }) => boundNames(name));
  }
  if (!hasStatements(node)) return [];
  return node.statements.flatMap((statement) =>
    ts.isImportDeclaration(statement) ? listImported(statement) : declaredNames(statement).values,
  );
}

function listImported({ importClause }: ts.ImportDeclaration): string[] {
  const bindings = importClause?.namedBindings;
  return bindings && ts.isNamedImports(bindings)
    ? bindings.elements.map(({ name }) => name.text)
    : [];
}

/** @param isWanted is asked about each variable and each `this` that a path could start from */
export function findUses(code: ts.Node, isWanted: (root: ts.Node) => boolean): VariableUse[] {
  const uses: VariableUse[] = [];
  const visit = (node: ts.Node): void => {
    const isRoot =
      node.kind === ts.SyntaxKind.ThisKeyword || (ts.isIdentifier(node) && !isPropertyName(node));
    if (isRoot && isWanted(node)) uses.push(followPath(node));
    else if (!ts.isTypeNode(node)) ts.forEachChild(node, visit);
  };
  visit(code);
  return uses;
}

function isPropertyName(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isBindingElement(parent)) return parent.propertyName === node;
  const hasKey =
    ts.isPropertyAccessExpression(parent) ||
    ts.isPropertyAssignment(parent) ||
    ts.isClassElement(parent);
  return hasKey && parent.name === node;
}

function isCalled(node: ts.Node): boolean {
  return ts.isCallOrNewExpression(node.parent) && node.parent.expression === node;
}

/** The longest path from a root, without a called method. */
function followPath(root: ts.Node): VariableUse {
  let node = root;
  let path = root.getText();
  for (let outer = node.parent; ts.isPropertyAccessExpression(outer); outer = node.parent) {
    // Only compiled code can read a private field, and it must not read the properties before it.
    if (isCalled(outer) || (ts.isPrivateIdentifier(outer.name) && node !== root)) break;
    node = outer;
    path += `.${outer.name.text}`;
  }
  return { path, node };
}

/**
 * Whether a statement only reads an expression's value, so that a probe can go around it. That
 * rules out what is assigned to, and what an engine would quote in an error's message.
 */
export function isOnlyRead(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isBinaryExpression(parent)) {
    const { kind } = parent.operatorToken;
    const assigns = kind >= ts.SyntaxKind.FirstAssignment && kind <= ts.SyntaxKind.LastAssignment;
    return assigns ? node === parent.right : isOnlyRead(parent);
  }
  if (ts.isCallOrNewExpression(parent)) return node !== parent.expression;
  if (ts.isVariableDeclaration(parent)) return ts.isIdentifier(parent.name);
  if (ts.isPrefixUnaryExpression(parent)) return parent.operator === ts.SyntaxKind.ExclamationToken;
  const passesOn = [
    ts.isParenthesizedExpression,
    ts.isConditionalExpression,
    ts.isPropertyAssignment,
    ts.isObjectLiteralExpression,
    ts.isArrayLiteralExpression,
  ];
  if (passesOn.some((is) => is(parent))) return isOnlyRead(parent);
  if (ts.isForStatement(parent)) return node === parent.condition;
  const readers = [
    ts.isWhileStatement,
    ts.isDoStatement,
    ts.isIfStatement,
    ts.isReturnStatement,
    ts.isSwitchStatement,
    ts.isTemplateSpan,
  ];
  return readers.some((is) => is(parent));
}
