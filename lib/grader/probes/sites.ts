/** Finds the places in a file at which probes count visits. The tree must have parent pointers. */
import ts from "typescript";
import type { Site, Step } from "../../contract/inspection";
import { positionOf } from "../compile/parse";
import { isErased } from "../compile/syntax";

export interface FoundSite {
  readonly kind: Site["kind"];
  /** The code that the student sees as this site. */
  readonly node: ts.Node;
  /** The probe goes before this statement or expression, or at the start of this block or case. */
  readonly anchor: ts.Node;
  /** The code whose variables are shown. */
  readonly parts: readonly ts.Node[];
  readonly result?: Result | undefined;
}

/** An expression whose value is recorded. */
export interface Result {
  readonly kind: Step["kind"];
  readonly value: ts.Expression;
}

const shortCircuits = new Set([
  ts.SyntaxKind.AmpersandAmpersandToken,
  ts.SyntaxKind.BarBarToken,
  ts.SyntaxKind.QuestionQuestionToken,
]);

/** Lists the nodes that are left after compilation, outermost first. */
export function listNodes(root: ts.Node): ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    if (isErased(node) || ts.isTypeNode(node) || ts.isEnumDeclaration(node)) return;
    nodes.push(node);
    ts.forEachChild(node, visit);
  };
  ts.forEachChild(root, visit);
  return nodes;
}

export function findSites(node: ts.Node): FoundSite[] {
  if (ts.isFunctionLike(node)) {
    const body = "body" in node ? node.body : undefined;
    if (!body) return [];
    const parameters = node.parameters.map(({ name }) => name);
    const site = { kind: "function", node, anchor: body } as const;
    if (ts.isBlock(body)) return [{ ...site, parts: parameters }];
    return [{ ...site, parts: [...parameters, body], result: { kind: "returns", value: body } }];
  }
  if (ts.isIterationStatement(node, false)) return findLoopSites(node);
  if (ts.isCaseOrDefaultClause(node)) return [{ kind: "statement", node, anchor: node, parts: [] }];
  if (ts.isCatchClause(node)) {
    const parts = node.variableDeclaration ? [node.variableDeclaration] : [];
    return [{ kind: "statement", node, anchor: node.block, parts }];
  }
  if (ts.isPropertyDeclaration(node) && node.initializer && !isDefinition(node.initializer))
    return [{ ...makeExpressionSite(node.initializer), node }];
  if (ts.isConditionalExpression(node))
    return [node.whenTrue, node.whenFalse].map(makeExpressionSite);
  if (ts.isBinaryExpression(node) && shortCircuits.has(node.operatorToken.kind)) {
    const rest = node.getSourceFile().text.slice(node.left.end, node.right.end);
    return rest.includes("\n") ? [makeExpressionSite(node.right)] : [];
  }

  const site = { kind: "statement", node, anchor: node } as const;
  const result = findResult(node);
  if (result) return [{ ...site, parts: [result.value], result }];
  if (ts.isVariableStatement(node)) {
    const parts = node.declarationList.declarations;
    const onlyDefines = parts.every(({ initializer }) => initializer && isDefinition(initializer));
    return onlyDefines ? [] : [{ ...site, parts }];
  }
  const isBare =
    ts.isReturnStatement(node) || ts.isBreakOrContinueStatement(node) || ts.isTryStatement(node);
  return isBare ? [{ ...site, parts: [] }] : [];
}

function isDefinition(value: ts.Expression): boolean {
  return ts.isFunctionLike(value) || ts.isClassLike(value);
}

function makeExpressionSite(value: ts.Expression): FoundSite {
  const result = { kind: "receives", value } as const;
  return { kind: "expression", node: value, anchor: value, parts: [value], result };
}

function findResult(node: ts.Node): Result | undefined {
  if (ts.isIfStatement(node)) return { kind: "decides", value: node.expression };
  if (ts.isThrowStatement(node)) return { kind: "throws", value: node.expression };
  if (ts.isReturnStatement(node) && node.expression)
    return { kind: "returns", value: node.expression };
  if (ts.isExpressionStatement(node) || ts.isSwitchStatement(node))
    return { kind: "receives", value: node.expression };
  return undefined;
}

function findLoopSites(node: ts.IterationStatement): FoundSite[] {
  const start = { kind: "loop", node, anchor: node } as const;
  const iteration = { kind: "iteration", node, anchor: node.statement } as const;
  if (ts.isForOfStatement(node) || ts.isForInStatement(node)) {
    return [
      { ...iteration, parts: [node.initializer] },
      { ...start, parts: [node.expression] },
    ];
  }
  const value = ts.isForStatement(node) ? node.condition : (node as ts.WhileStatement).expression;
  if (!value) {
    return [
      { ...iteration, parts: [] },
      { ...start, parts: [] },
    ];
  }
  const result = { kind: "decides", value } as const;
  // The condition of a `do` loop is on another line than its start.
  const parts = ts.isDoStatement(node) ? [] : [value];
  return [
    { ...iteration, parts },
    { kind: "condition", node: value, anchor: value, parts: [value], result },
    { ...start, parts },
  ];
}

export function identifySite({ kind, node }: Pick<FoundSite, "kind" | "node">): string {
  return `${node.getSourceFile().fileName}:${node.getStart()}-${node.end}:${kind}`;
}

export function describeSite(site: FoundSite): Site {
  const { kind, node, parts } = site;
  const source = node.getSourceFile();
  const start = node.getStart();
  // A loop's header runs even if the loop has no iteration.
  const { line, column } = positionOf(source, kind === "iteration" ? start : node.end);
  const lastLine = positionOf(source, parts.at(-1)?.end ?? start).line;
  const end = { line, column };
  const name = kind === "function" ? findFunctionName(node) : undefined;
  return { id: identifySite(site), kind, name, ...positionOf(source, start), end, lastLine };
}

function findFunctionName(node: ts.Node): string | undefined {
  if (ts.isConstructorDeclaration(node)) return "constructor";
  const declaration = ts.isPropertyDeclaration(node.parent) ? node.parent : node;
  return ts.getNameOfDeclaration(declaration as ts.Declaration)?.getText();
}
