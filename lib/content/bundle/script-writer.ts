/**
 * Writes the entry point of the script that readers download. An island's props are copied as values,
 * so the script has neither the expressions that computed them, nor the data that those read. Only
 * what cannot be copied, such as a function, is published as the code that its author wrote.
 */
import type { Nodes } from "mdast";
import { isValidElement, type ReactElement } from "react";
import { bundlesFolder, type Props } from "@/lib/contract/text-bundle";
import { isJsx } from "../mdx/elements";
import type { ComputedValue, TextUse } from "./bundled-text";
import { isData } from "./nodes";
import { listComponents, listPieceSources, writeFunction, type TextCode } from "./pieces";
import type { ReaderCode } from "./reader-code";
import {
  listDeclaredNames,
  listNodes,
  listStatements,
  listTags,
  listVariables,
  variableOfTag,
} from "../mdx/javascript";

/** The values of the names of each text that the page shows. The main text is the first. */
export type TextNames = ReadonlyMap<TextCode, ReadonlyMap<string, unknown>>;

interface Expression {
  readonly text: TextCode;
  readonly source: string;
  /** The components that it uses. */
  readonly components: readonly string[];
}

const assetUrl = new RegExp(String.raw`${bundlesFolder}/[\w-]+/index\.\w+`, "g");

export class ScriptWriter {
  readonly #texts: readonly TextCode[];
  /** The values that the script reads from a text's variables. */
  readonly #named = new Map<unknown, Expression>();
  /** The copied objects, and their variables. Props that share an object still do so in the script. */
  readonly #copies = new Map<unknown, string>();
  readonly #declarations: string[] = [];
  readonly #functions: { readonly text: TextCode; readonly source: string }[] = [];
  readonly #islands: string[] = [];
  readonly #readerCode: ReaderCode;

  constructor(names: TextNames, readerCode: ReaderCode) {
    this.#readerCode = readerCode;
    this.#texts = [...names.keys()];
    for (const [text, values] of names) {
      const shared = listComponentVariables(text);
      for (const [name, value] of values)
        if (!isData(value) || shared.has(name)) this.#addName(value, text, name);
    }
  }

  addIsland(path: string, island: ComputedValue): void {
    this.#islands.push(`"${path}": () => ${this.#write(island)},`);
  }

  /** The source of the exports that the entry point needs from a text. */
  writeExports(text: TextCode): string {
    const exports = this.#functions.flatMap((one, index) =>
      one.text === text ? `export const _value${index} = ${one.source};` : [],
    );
    return exports.join("\n");
  }

  writeEntry(): string {
    const from = ({ file }: TextCode): string => JSON.stringify(`@/${file}`);
    return [
      'import { jsx as _jsx } from "react/jsx-runtime";',
      ...this.#texts.map((text) => `import ${from(text)};`),
      ...this.#functions.map(({ text }, index) => `import { _value${index} } from ${from(text)};`),
      ...this.#declarations,
      `export default {${this.#islands.join("\n")}};`,
    ].join("\n");
  }

  #addName(value: unknown, text: TextCode, source: string): void {
    if (Object(value) !== value || this.#named.has(value)) return;
    this.#named.set(value, { text, source, components: [] });
    if (!isData(value)) return;
    for (const [key, inner] of Object.entries(value as object))
      this.#addName(inner, text, `${source}[${JSON.stringify(key)}]`);
  }

  #write(computed: ComputedValue): string {
    const { value, use, piece, access } = computed;
    let copy: string | undefined;
    if (isValidElement<Props>(value))
      copy = this.#writeElement(value, this.#writeProps(computed, Object.keys(value.props)));
    else if ("value" in computed) copy = this.#copy(value);
    if (copy !== undefined) return copy;
    const source = listPieceSources(use.text)[piece]!;
    const components = listComponents(use.text.pieces.slice(piece, piece + 1));
    return this.#evaluate({ text: use.text, source, components }, use) + access;
  }

  /** Writes some props of an element, unless one of them needs the whole piece. */
  #writeProps(element: ComputedValue, names: readonly string[]): string | undefined {
    const { value, use, piece, access } = element;
    const { props } = value as ReactElement<Props>;
    const node = access === "" ? use.text.pieces[piece] : undefined;
    const spreads = node && isJsx(node) ? node.attributes.filter((one) => !("name" in one)) : [];
    const unnamed = [...spreads, ...listInnerProps(use.text.pieces[piece])];
    if (this.#readerCode.dependsOnReader(unnamed, use.text)) return undefined;
    return writeObject(names, (name) => {
      const written = node && findExpression(node, name);
      const copy =
        written && this.#dependsOnReader(written, use) ? undefined : this.#copy(props[name]);
      if (copy !== undefined || !written) return copy;
      const expression = { text: use.text, source: written.value, components: listTags(written) };
      return this.#evaluate(expression, use);
    });
  }

  /** An included text's expression also depends on the props that it reads. */
  #dependsOnReader(expression: { readonly value: string }, { text, element }: TextUse): boolean {
    if (this.#readerCode.dependsOnReader(expression, text)) return true;
    const tag = element?.use.text.pieces[element.piece];
    if (!element || !tag) return false;
    return listReadProps(expression.value).some((name) => {
      const given = name ? findExpression(tag, name) : undefined;
      return given !== undefined && this.#dependsOnReader(given, element.use);
    });
  }

  #writeElement({ type, key }: ReactElement, props: string | undefined): string | undefined {
    const component = props && this.#copy(type);
    return component && `_jsx(${component}, ${props}, ${JSON.stringify(key ?? undefined)})`;
  }

  /** @param around the objects that contain the value */
  #copy(value: unknown, around: readonly unknown[] = []): string | undefined {
    if (Object(value) !== value) return writePrimitive(value);
    const named = this.#named.get(value);
    if (named) return this.#evaluate(named);
    if (this.#copies.has(value)) return this.#copies.get(value);
    if (around.includes(value)) return undefined;
    const copyInner = (inner: unknown) => this.#copy(inner, [...around, value]);
    if (isValidElement(value)) return this.#writeElement(value, copyFields(value.props, copyInner));
    const source = copyFields(value, copyInner);
    if (source === undefined || !isData(value)) return source;
    const variable = `_data${this.#copies.size}`;
    this.#copies.set(value, variable);
    this.#declarations.push(`const ${variable} = ${source};`);
    return variable;
  }

  /** Writes a call that evaluates an expression in its text's module. */
  #evaluate({ text, source, components }: Expression, use?: TextUse): string {
    const written = writeFunction(text, source, components);
    let index = this.#functions.findIndex((one) => one.text === text && one.source === written);
    if (index < 0) index = this.#functions.push({ text, source: written }) - 1;
    const props = use?.element ? this.#writeUsedProps(use.element, written) : "{}";
    return `_value${index}(${props})`;
  }

  /** Writes those props of an included text that some of its code reads. */
  #writeUsedProps(element: ComputedValue, code: string): string {
    const read = listReadProps(code.slice(code.indexOf("=>")));
    const all = Object.keys((element.value as ReactElement<Props>).props);
    const names = read.includes(undefined) ? all : all.filter((name) => read.includes(name));
    return this.#writeProps(element, names) ?? `${this.#write(element)}.props`;
  }
}

/**
 * The variables that are imported with a component, or that a component of the text reads. The
 * component may compare such an object with a prop, or change it, so a copy would not do.
 */
function listComponentVariables({ definitions, pieces }: TextCode): Set<string> {
  const components = listComponents(pieces).map(variableOfTag);
  const statements = listStatements(definitions).filter((statement) =>
    listDeclaredNames(statement).some((name) => components.includes(name)),
  );
  return new Set(listVariables(statements));
}

/** The expression that an element has for a prop, unless a later spread may replace it. */
function findExpression(node: Nodes, name: string): { readonly value: string } | undefined {
  if (!isJsx(node)) return undefined;
  const last = node.attributes.findLast((one) => !("name" in one) || one.name === name);
  return typeof last?.value === "object" ? (last.value ?? undefined) : undefined;
}

/** The props that some code reads. It has `undefined` if the code may read any. */
function listReadProps(code: string): (string | undefined)[] {
  return [...code.matchAll(/\bprops\b(?:\.([\w$]+))?/g)].map(([, name]) => name);
}

/**
 * The props of the elements inside an expression. There are none if it has a condition, because
 * evaluating it in the browser would publish what the condition switches off.
 */
function listInnerProps(piece: Nodes | undefined): unknown[] {
  if (!piece || isJsx(piece)) return [];
  const nodes = listNodes(piece).map(({ node }) => node);
  const hasCondition = nodes.some(({ type }) =>
    /^(?:Conditional|Logical|If|Switch)/.test(String(type)),
  );
  return hasCondition
    ? []
    : nodes.filter(({ type }) => /^JSX(?:Spread)?Attribute$/.test(String(type)));
}

function writePrimitive(value: unknown): string | undefined {
  if (typeof value === "bigint") return `${value}n`;
  // An asset's URL differs between a server and an export.
  if (typeof value === "string")
    return JSON.stringify(value).replace(assetUrl, '" + _lesson.siteUrl("$&") + "');
  if (typeof value !== "symbol") return String(value);
  const key = Symbol.keyFor(value);
  return key && `Symbol.for(${JSON.stringify(key)})`;
}

/** Copies an array or a plain object. React's contexts and memoized components only look plain. */
function copyFields(
  value: unknown,
  copy: (inner: unknown) => string | undefined,
): string | undefined {
  if (Array.isArray(value)) {
    const items = Array.from(value, copy);
    return items.includes(undefined) ? undefined : `[${items.join()}]`;
  }
  const fields = value as Props;
  const isPlain = Object.getPrototypeOf(value) === Object.prototype && !("$$typeof" in fields);
  return isPlain ? writeObject(Object.keys(fields), (name) => copy(fields[name])) : undefined;
}

function writeObject(
  names: readonly string[],
  write: (name: string) => string | undefined,
): string | undefined {
  const fields: string[] = [];
  for (const name of names) {
    const source = write(name);
    if (source === undefined) return undefined;
    fields.push(`${JSON.stringify(name)}: ${source}`);
  }
  return `({${fields.join()}})`;
}
