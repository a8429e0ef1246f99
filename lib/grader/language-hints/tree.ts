import ts from "typescript";
import type { Bindings, Sort, Visit } from "./bindings";
import { code, type Code, type Finding, type Span } from "./finding";

/** The facts about a file that come from the rest of its lab. */
export interface LabContext {
  /** The names of the classes in the lab's files. */
  readonly classes: readonly string[];
  /** The names of the methods that the lab's files declare. */
  readonly methods: readonly string[];
  /** The values that `@reconcile/api` exports in this lab. */
  readonly api: readonly string[];
}

/** Reads the context from the text alone, because most of a lab's files are not parsed again. */
export function readLabContext(texts: readonly string[], api: readonly string[]): LabContext {
  const findNames = (name: RegExp): string[] =>
    [...new Set(texts.flatMap((text) => text.match(name) ?? []))].slice(0, 500);
  return {
    api,
    classes: findNames(/(?<=\bclass )[A-Z]\w*/g),
    // A method is a name that is indented by two spaces, and followed by a typed or wrapped
    // parameter list.
    methods: findNames(/(?<=^  (?:async )?)\w{1,40}(?=\((?:$|\): |\w{1,40}\??: ))/gm),
  };
}

/** A rule that looks at one node of a file without syntax errors. */
export type TreeRule = (file: Tree, visit: Visit) => Finding | undefined;

/** A file's syntax tree, and what is known about its names. */
export class Tree {
  readonly source: ts.SourceFile;
  readonly bindings: Bindings;
  readonly lab: LabContext;
  /** The uses of each name, in the order of the text. */
  readonly #uses = new Map<string, Visit[]>();

  constructor(source: ts.SourceFile, bindings: Bindings, lab: LabContext) {
    this.source = source;
    this.bindings = bindings;
    this.lab = lab;
    for (const visit of bindings.visits) {
      const { node, parent } = visit;
      if (!ts.isIdentifier(node) || bindings.isDeclaredAt(node.end)) continue;
      if (parent && ts.isPropertyAccessExpression(parent.node) && parent.node.name === node)
        continue;
      const uses = this.#uses.get(node.text) ?? [];
      uses.push(visit);
      this.#uses.set(node.text, uses);
    }
  }

  /** The first uses of a name inside a node. Later ones rarely change the advice, and would cost time. */
  usesOf(name: string, within: ts.Node): Visit[] {
    const uses = this.#uses.get(name)?.slice(0, 200) ?? [];
    return uses.filter(({ node }) => node.pos >= within.pos && node.end <= within.end);
  }

  hasMethod(name: string): boolean {
    return this.bindings.hasMember(name) || this.lab.methods.includes(name);
  }

  span(first: ts.Node, last = first): Span {
    return { start: first.getStart(this.source), end: last.end };
  }

  /** An expression as code that a dot may follow. */
  operand(node: ts.Node): Code {
    return ts.isLeftHandSideExpression(node) ? this.span(node) : code`(${this.span(node)})`;
  }

  sortOf(node: ts.Node, at: Visit): Sort | undefined {
    return this.bindings.sortOf(node, at);
  }
}

/** The node, if it is a binary expression with one of these operators. */
export function operation(
  node: ts.Node | undefined,
  ...operators: readonly ts.SyntaxKind[]
): ts.BinaryExpression | undefined {
  return node && ts.isBinaryExpression(node) && operators.includes(node.operatorToken.kind)
    ? node
    : undefined;
}

/** The innermost function around a node, or the file. */
export function functionAround(visit: Visit): ts.Node {
  let outer = visit;
  while (outer.parent && !ts.isFunctionLike(outer.node)) outer = outer.parent;
  return outer.node;
}

/** Whether the node is assigned to, incremented or decremented. */
export function isChanged({ node, parent }: Visit): boolean {
  const outer = parent?.node;
  if (!outer) return false;
  if (ts.isPrefixUnaryExpression(outer) || ts.isPostfixUnaryExpression(outer))
    return [ts.SyntaxKind.PlusPlusToken, ts.SyntaxKind.MinusMinusToken].includes(outer.operator);
  if (!ts.isBinaryExpression(outer) || outer.left !== node) return false;
  const { kind } = outer.operatorToken;
  return kind >= ts.SyntaxKind.FirstAssignment && kind <= ts.SyntaxKind.LastAssignment;
}

/** The operands of `a, b, c`. Any other expression is its own only operand. */
export function commaOperands(node: ts.Expression): ts.Expression[] {
  const operands: ts.Expression[] = [];
  let rest = node;
  for (; ts.isBinaryExpression(rest); rest = rest.left) {
    if (rest.operatorToken.kind !== ts.SyntaxKind.CommaToken) break;
    operands.push(rest.right);
  }
  return [rest, ...operands.reverse()];
}
