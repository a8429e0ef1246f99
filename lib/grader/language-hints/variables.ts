/** Variables and classes that are used as in Python. */
import ts from "typescript";
import type { Visit } from "./bindings";
import { code, commaSeparated } from "./finding";
import { typeFor } from "./forms";
import {
  commaOperands,
  functionAround,
  isChanged,
  operation,
  type Tree,
  type TreeRule,
} from "./tree";

const { EqualsToken } = ts.SyntaxKind;

function isUndeclared({ bindings }: Tree, node: ts.Node, at: Visit): node is ts.Identifier {
  // Capitalized names are the language's own, and `exports` is the module's.
  return (
    ts.isIdentifier(node) &&
    bindings.isWhole &&
    !bindings.resolve(node.text, at) &&
    !/^([A-Z][a-z]|(exports|console|undefined|globalThis)$)/.test(node.text)
  );
}

const undeclared: TreeRule = (file, visit) => {
  const assignment = operation(visit.node, EqualsToken);
  const outer = visit.parent;
  if (!assignment || !outer || !isUndeclared(file, assignment.left, visit)) return undefined;
  const { left, operatorToken } = assignment;
  const { text: name } = left;
  const span = file.span(left, operatorToken);
  if (ts.isForStatement(outer.node)) return { id: "declaration", ...span, write: `let ${name} =` };
  const block = outer.parent;
  if (!ts.isExpressionStatement(outer.node) || !block) return undefined;
  // In `name: type = value`, TypeScript sees a label and an assignment to the type.
  if (ts.isLabeledStatement(block.node)) {
    const write = `let ${block.node.label.text}: ${typeFor(name)} =`;
    return { id: "declaration", ...file.span(block.node, operatorToken), write };
  }
  const uses = file.usesOf(name, functionAround(visit));
  const changes = uses.filter(isChanged);
  if (changes[0]?.node !== left) return undefined;
  const isInBlock = ts.isBlock(block.node) || ts.isSourceFile(block.node);
  if (!isInBlock || uses.some(({ node }) => node.end > block.node.end))
    return { id: "outerDeclaration", ...span, write: `let ${name}; … ${name} =`, isSketch: true };
  return { id: "declaration", ...span, write: `${changes.length > 1 ? "let" : "const"} ${name} =` };
};

/** The `const` statement that declares a name, if that is how it is declared. */
function findConstDeclaration(
  file: Tree,
  name: ts.Identifier,
  at: Visit,
): ts.VariableDeclarationList | undefined {
  const list = file.bindings.resolve(name.text, at)?.parent?.node;
  if (!list || !ts.isVariableDeclarationList(list)) return undefined;
  return (list.flags & ts.NodeFlags.BlockScoped) === ts.NodeFlags.Const ? list : undefined;
}

const constant: TreeRule = (file, visit) => {
  if (!ts.isIdentifier(visit.node) || !isChanged(visit)) return undefined;
  const outer = visit.parent?.parent?.node;
  const isKeywordArgument =
    outer && ts.isCallOrNewExpression(outer) && operation(visit.parent?.node, EqualsToken);
  const list = findConstDeclaration(file, visit.node, visit);
  const [first] = list?.declarations ?? [];
  if (!list || !first || isKeywordArgument) return undefined;
  const write = code`let ${file.span(first.name)}`;
  return { id: "constant", ...file.span(list, first.name), write, thrownAt: visit.node.end };
};

/** Arguments such as `image=name`, if one of them cannot be meant as an assignment. */
const keywordArguments: TreeRule = (file, visit) => {
  if (!ts.isCallOrNewExpression(visit.node)) return undefined;
  const assignments = (visit.node.arguments ?? []).flatMap(
    (one) => operation(one, EqualsToken) ?? [],
  );
  const throws = assignments.some(
    ({ left }) =>
      ts.isIdentifier(left) &&
      (findConstDeclaration(file, left, visit) ?? isUndeclared(file, left, visit)),
  );
  const [first] = assignments;
  if (!first || !throws) return undefined;
  const fields = assignments.map(
    ({ left, right }) => code`${file.span(left)}: ${file.span(right)}`,
  );
  const write = code`{ ${commaSeparated(fields)} }`;
  return { id: "keywordArgument", ...file.span(first, assignments.at(-1)), write, isSketch: true };
};

/** `a, b = b, a`, in which TypeScript sees one assignment between two unused values. */
const tupleAssignment: TreeRule = (file, visit) => {
  const { node } = visit;
  if (!ts.isExpressionStatement(node)) return undefined;
  const operands = commaOperands(node.expression);
  const index = operands.findIndex((one) => operation(one, EqualsToken));
  const middle = operation(operands[index], EqualsToken);
  const targets = operands.slice(0, index);
  if (!middle || index < 1 || targets.some((one) => !isTarget(one))) return undefined;
  const spans = (nodes: readonly ts.Node[]) => commaSeparated(nodes.map((one) => file.span(one)));
  const values = [middle.right, ...operands.slice(index + 1)];
  const isNew = isUndeclared(file, middle.left, visit);
  const value = values.length > 1 ? code`[${spans(values)}]` : spans(values);
  return {
    id: "tuple",
    kind: isNew ? "name" : "meaning",
    ...file.span(node.expression),
    write: code`${isNew ? "const " : ""}[${spans([...targets, middle.left])}] = ${value}`,
    // Without a semicolon before it, the bracket would continue the line above.
    isSketch: !isNew && !/[;{}]/.test(file.source.text.charAt(node.pos - 1)),
  };
};

function isTarget(node: ts.Node): boolean {
  return (
    ts.isIdentifier(node) ||
    ts.isPropertyAccessExpression(node) ||
    ts.isElementAccessExpression(node)
  );
}

const missingNew: TreeRule = (file, visit) => {
  const { node } = visit;
  if (!ts.isCallExpression(node)) return undefined;
  const { expression: callee } = node;
  if (!ts.isIdentifier(callee) || !/^[A-Z]/.test(callee.text)) return undefined;
  const declared = file.bindings.resolve(callee.text, visit)?.node;
  const isImportedClass =
    declared !== undefined &&
    ts.isImportSpecifier(declared) &&
    (file.lab.classes.includes(callee.text) || file.lab.api.includes(callee.text));
  const isClass = declared
    ? isImportedClass || ts.isClassDeclaration(declared)
    : /^(Map|Set|WeakMap|WeakSet|Promise)$/.test(callee.text) &&
      !file.bindings.declares(callee.text);
  return isClass
    ? { id: "new", ...file.span(node), write: code`new ${file.span(node)}` }
    : undefined;
};

/** Types are erased, so only the editor's type checker minds these. */
const foreignType: TreeRule = (file, visit) => {
  const { node } = visit;
  if (!ts.isTypeReferenceNode(node) || !isUndeclared(file, node.typeName, visit)) return undefined;
  const write = typeFor(node.typeName.text);
  return write === node.typeName.text
    ? undefined
    : { id: "type", kind: "suspected", ...file.span(node), write };
};

export const variableRules: readonly TreeRule[] = [
  undeclared,
  constant,
  keywordArguments,
  tupleAssignment,
  missingNew,
  foreignType,
];
