/**
 * Finds the expressions that may have another value for each reader. It follows their variables
 * through the bundle, which has the definitions of all imported files under distinct names.
 */
import { parse } from "acorn";
import { bundlesFolder } from "@/lib/contract/text-bundle";
import type { BundledText } from "./bundled-text";
import type { TextCode } from "./pieces";
import {
  isVariable,
  listBoundNames,
  listNodes,
  type Child,
  type Declarator,
  type SyntaxNode,
} from "../mdx/javascript";

const browserVariable = /^(?:crypto|window|document|navigator|location|(?:local|session)Storage)$/;
/** These count only in the expression itself, because many functions use them for a fixed result. */
const directName = /^(?:Date|Intl|globalThis|useLocale|siteUrl)$/;

const nameOf = (node: unknown): string => String((node as SyntaxNode | undefined)?.name);
const parseScript = (source: string): unknown => parse(`(${source})`, { ecmaVersion: "latest" });

export class ReaderCode {
  readonly #code: string;
  readonly #texts: ReadonlyMap<TextCode, BundledText>;
  #definitions: ReadonlyMap<string, readonly unknown[]> | undefined;
  /** The bundle's variables that are known not to depend on the reader. */
  readonly #readerIndependent = new Set<string>();

  /** @param code the bundle of all the text's code */
  constructor(code: string, texts: ReadonlyMap<TextCode, BundledText>) {
    this.#code = code;
    this.#texts = texts;
  }

  dependsOnReader(expression: unknown, text: TextCode): boolean {
    const nodes = listNodes(expression);
    if (nodes.some(({ node }) => node.name === "random")) return true;
    const variables = nodes.filter(isVariable);
    const names = variables.map(({ node }) => nameOf(node));
    if (names.some((name) => directName.test(name) || browserVariable.test(name))) return true;
    // A function that is only a prop's or a field's value does not run.
    const operands = variables.filter(({ field }) => !/^(?:value|expression)$/.test(field));
    const getters = (this.#texts.get(text)?.names ?? []).filter(
      ([name, read]) =>
        operands.some(({ node }) => node.name === name) ||
        (names.includes(name) && typeof read() !== "function"),
    );
    // The source of a variable's getter has the name that the bundle gives to that variable.
    return this.#reachesReader(getters.map(([, read]) => parseScript(String(read))));
  }

  #reachesReader(roots: readonly unknown[]): boolean {
    const seen = new Set<string>();
    // The array grows during the loop.
    const trees = [...roots];
    for (const tree of trees) {
      for (const child of listNodes(tree)) {
        if (readsEnvironment(child)) return true;
        const name = nameOf(child.node);
        if (
          !isVariable(child) ||
          isTag(child) ||
          seen.has(name) ||
          this.#readerIndependent.has(name)
        )
          continue;
        seen.add(name);
        this.#definitions ??= findDefinitions(this.#code);
        trees.push(...(this.#definitions.get(name) ?? []));
      }
    }
    for (const name of seen) this.#readerIndependent.add(name);
    return false;
  }
}

function readsEnvironment(child: Child): boolean {
  const { node, parent, field } = child;
  const name = nameOf(node);
  const member = `${nameOf(node.object)}.${nameOf(node.property)}`;
  const [argument] = (parent.arguments ?? []) as SyntaxNode[];
  if (/^(?:Math\.random|Date\.now)$|\.useLocale$/.test(member)) return true;
  // An asset's URL can be copied.
  if (member.endsWith(".siteUrl")) return !String(argument?.value).includes(bundlesFolder);
  if (name === "Date") return field === "callee" && !argument;
  return isVariable(child) && browserVariable.test(name);
}

/** Creating an element does not run its component. */
function isTag({ node, parent }: Child): boolean {
  const isFirst = Array.isArray(parent.arguments) && parent.arguments[0] === node;
  return isFirst && listNodes(parent.callee).some((one) => /^jsxs?$/.test(nameOf(one.node)));
}

/** The code that gives each of the bundle's top-level variables its value. */
function findDefinitions(code: string): Map<string, unknown[]> {
  const parts = listTopLevel(parseScript(code));
  const definitions = new Map<string, unknown[]>();
  for (const { id, init, body, params } of parts) {
    for (const name of listBoundNames((id ?? null) as Declarator["id"] | null))
      definitions.set(name, [init, params, body]);
  }
  // Other statements assign to a variable, or add to it as `__export(namespace, {…})` does.
  for (const part of parts.filter(({ id }) => !id)) {
    const assigned = listNodes(part).flatMap(({ node }) =>
      node.type === "AssignmentExpression" ? [node.left] : [],
    );
    const extended = nameOf(part.callee) === "__export" ? (part.arguments as unknown[]) : [];
    for (const target of [...assigned, ...extended]) definitions.get(nameOf(target))?.push(part);
  }
  return definitions;
}

/** The declarations and steps of the function in which esbuild wraps all modules. */
function listTopLevel(tree: unknown): SyntaxNode[] {
  return (findWrapperBody(tree) ?? []).flatMap((statement) => {
    const step =
      statement.type === "ExpressionStatement" ? (statement.expression as SyntaxNode) : statement;
    return (step.declarations ?? step.expressions ?? [step]) as SyntaxNode[];
  });
}

function findWrapperBody(tree: unknown): SyntaxNode[] | undefined {
  if (typeof tree !== "object" || tree === null) return undefined;
  const node = tree as SyntaxNode;
  if (node.type === "ArrowFunctionExpression") return (node.body as { body: SyntaxNode[] }).body;
  return Object.values(node).map(findWrapperBody).find(Boolean);
}
