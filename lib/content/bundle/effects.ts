/** MDX has no plain statements, so authors run code with `export const _ = register(…)`. */
import { isValidElement } from "react";
import { isData } from "./nodes";
import { listComponents, type TextCode } from "./pieces";
import { sharedName } from "./shared-components";
import {
  listBoundNames,
  listDeclarators,
  listNodes,
  listStatements,
  listVariables,
  readKey,
  variableOfTag,
  type SyntaxNode,
} from "../mdx/javascript";

/** A definition that nothing reads, and whose code may change something. */
export interface Effect {
  readonly names: readonly string[];
  readonly line: number;
  /** Whether it can have no other purpose, because of its name or its lack of a result. */
  readonly isCertain: boolean;
}

/** The node types that only create a value, such as a function or an object. */
const inertNodeType = /Function|JSX|Literal|^(?:Object|Array|Class)Expression/;
/** The node types that may have a side effect. */
const executingNodeType = /^(?:Call|New|Assignment|Update|Import|TaggedTemplate)Expression$/;
/** The methods that leave their object unchanged. */
const readingMethod =
  /^(?:map|flatMap|flat|filter|every|some|find\w*|reduce|includes|indexOf|at|slice|concat|join|split|to[A-Z]\w*|keys|values|entries)$/;

export function listEffects(text: TextCode, values: ReadonlyMap<string, unknown>): Effect[] {
  const tags = listComponents(text.pieces).map(variableOfTag);
  const mentions = [...listVariables(text.tree), ...tags, sharedName];
  // The definition itself is one mention, so a name that is read has at least two.
  const isRead = (name: string): boolean => mentions.indexOf(name) < mentions.lastIndexOf(name);
  const declarators = listStatements(text.definitions).flatMap((one) => listDeclarators(one));
  return declarators.flatMap(({ id, init, loc }) => {
    const names = listBoundNames(id).filter((name) => !isRead(name));
    const operations = listNodes(init)
      .map(({ node }) => node)
      .filter((node) => executingNodeType.test(String(node.type)) || node.operator === "delete");
    if (names.length === 0 || operations.length === 0) return [];
    const isDiscarded = id.type === "Identifier" && /^_+\d*$/.test(id.name);
    if (!isDiscarded && (inertNodeType.test(init?.type ?? "") || operations.every(onlyReads)))
      return [];
    const isCertain = isDiscarded || !names.every((name) => isResult(values.get(name)));
    return { names, line: loc?.start.line ?? 1, isCertain };
  });
}

function onlyReads({ callee }: SyntaxNode): boolean {
  const { object, property, computed } = (callee ?? {}) as SyntaxNode;
  const owner = String((object as SyntaxNode | undefined)?.name);
  return /^(?:Math|JSON)$/.test(owner) || readingMethod.test(readKey(property, computed) ?? "");
}

/** Whether a value looks worth keeping, such as data or an element, and not like the leftover of a call. */
function isResult(value: unknown): boolean {
  if (!value || value === true) return false;
  if (isData(value) || Array.isArray(value) || value instanceof Map || value instanceof Set)
    return true;
  return isValidElement(value) || Object.values(value).some((inner) => isValidElement(inner));
}
