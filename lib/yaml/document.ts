/**
 * Parses the YAML that authors and instructors write. Kubernetes manifests don't come here: they
 * keep Kubernetes' rules. This file also runs in the browser, so it does not use a schema.
 */
import {
  isAlias,
  isCollection,
  isNode,
  isScalar,
  LineCounter,
  parseDocument,
  visit,
  type Document,
  type Node,
  type Scalar,
  type YAMLError,
  type YAMLMap,
} from "yaml";
import { findChineseWraps } from "@/lib/i18n/line-wraps";
import { faultOf, isOpenQuote, type Fault } from "./faults";

export interface SyntaxFault {
  readonly fault: Fault;
  /** From 1. */
  readonly line: number;
}

/** Valid YAML that probably does not mean what its author typed. */
export interface YamlWarning extends SyntaxFault {
  readonly node?: Node;
  /** Whether our own files must not have it. A new kind is only a warning, or existing courses would fail. */
  readonly isError: boolean;
}

export interface TypedYaml {
  readonly document: Document;
  /** If there are any, the document is incomplete. */
  readonly errors: readonly SyntaxFault[];
  readonly doubts: readonly YamlWarning[];
  readonly lineOf: (node: unknown) => number;
}

/** Explaining a fault may scan the whole file, and an uploaded file can have thousands. */
const maxFaults = 100;

export function parseTyped(source: string): TypedYaml {
  const { text, document, lineCounter } = parseWithPlainSpaces(source, "core");
  const lines = text.split("\n");
  const lineAt = (offset: number) => Math.max(1, lineCounter.linePos(offset).line);
  const lineOf = (node: unknown) => lineAt(isNode(node) ? (node.range?.[0] ?? 0) : 0);
  // One mistake may cause several errors in its line, so only the first is explained.
  const explain = (all: readonly YAMLError[]): SyntaxFault[] =>
    firstInLine(all.map((error) => ({ error, line: lineAt(error.pos[0]) })))
      .slice(0, maxFaults)
      .map(({ error, line: reported }) => {
        const line = isOpenQuote(error) ? lineAt(openQuote(text, error.pos[0])) : reported;
        return { line, fault: faultOf(error, lines[line - 1] ?? "") };
      });
  // A tab causes further errors in the lines below it.
  const tabs = document.errors.filter(({ code }) => code === "TAB_AS_INDENT");
  const errors = firstInLine<SyntaxFault>(
    document.errors.length > 0
      ? explain(tabs.length > 0 ? tabs : document.errors)
      : repeatedKeys(document).map((key) => ({ fault: "duplicate", line: lineOf(key) })),
  );
  if (errors.length > 0) return { document, errors, doubts: [], lineOf };

  const doubts: YamlWarning[] = explain(document.warnings).map((one) => ({
    ...one,
    isError: true,
  }));
  visit(document, {
    Node(_key, node) {
      const doubt = doubtAbout(node, text);
      if (doubt) doubts.push({ ...doubt, node, line: lineOf(node) });
      if (isScalar(node)) joinChineseLines(node, text);
    },
  });
  return { document, errors, doubts: doubts.sort((a, b) => a.line - b.line), lineOf };
}

/** YAML folds the lines of a text with spaces, which Chinese does not have. */
function joinChineseLines(node: Scalar, text: string): void {
  if (typeof node.value !== "string" || node.type === "BLOCK_LITERAL" || !node.range) return;
  const typed = text.slice(node.range[0], node.range[1]).replaceAll("\r", "");
  let value = node.value;
  let searchFrom = 0;
  for (const { start, end } of findChineseWraps(typed)) {
    const index = value.indexOf(`${typed[start - 1]} ${typed[end]}`, searchFrom);
    if (index < 0) continue;
    searchFrom = index + 1;
    value = value.slice(0, index + 1) + value.slice(index + 2);
  }
  if (value !== node.value) Object.assign(node, { value, source: value });
}

/**
 * A document for a command that rewrites an author's file. Its scalars are all strings, so that
 * they are written back as they were typed. Its ranges are offsets in `source`.
 */
export function editableYaml(source: string): Document {
  return parseWithPlainSpaces(source, "failsafe").document;
}

/** A scalar as it was typed, even if YAML reads it as a number. Undefined for any other node. */
export function typedText(node: unknown): string | undefined {
  return isScalar(node) ? (node.source ?? String(node.value)) : undefined;
}

/** In `{ label: one, two }`, the key `two` is the rest of a text. This returns the whole text. */
export function textCutAtComma(map: YAMLMap, key: string): string | undefined {
  const index = map.items.findIndex((pair) => typedText(pair.key) === key);
  if (!map.flow || map.items[index]?.value !== null) return undefined;
  const first = map.items.findLastIndex(({ value }, at) => at < index && value !== null);
  const start = typedText(map.items[first]?.value);
  if (start === undefined) return undefined;
  const end = map.items.findIndex(({ value }, at) => at > index && value !== null);
  const rest = map.items.slice(first + 1, end < 0 ? undefined : end);
  return [start, ...rest.map((pair) => typedText(pair.key))].join(", ");
}

/** Text that is copied from a web page has no-break spaces where YAML needs plain ones. */
const inBlocks = /^[ \u00a0-]*(?:[\w-]+:[ \u00a0]+)?/gm;
const inBlocksAndBrackets = /^[ \u00a0-]+|[:,{[][ \u00a0]+|\u00a0(?=[\]}]|$)/gm;

function parseWithPlainSpaces(source: string, schema: "core" | "failsafe") {
  const parse = (spaces: RegExp) => {
    const text = source
      .replace(/\r(?!\n)/g, "\n")
      .replace(spaces, (found) => found.replaceAll("\u00a0", " "));
    const lineCounter = new LineCounter();
    const document: Document = parseDocument(text, {
      lineCounter,
      prettyErrors: false,
      logLevel: "error",
      // The parser would compare every pair of keys. `repeatedKeys` takes linear time.
      uniqueKeys: false,
      ...(schema === "failsafe" && { schema }),
    });
    return { text, lineCounter, document };
  };
  const parsed = parse(inBlocksAndBrackets);
  if (parsed.document.errors.length === 0 || !source.includes("\u00a0")) return parsed;
  // A no-break space after a colon may also belong to a text.
  const second = parse(inBlocks);
  return second.document.errors.length === 0 && isCollection(second.document.contents)
    ? second
    : parsed;
}

/** Keys are compared as they were typed, so 1.1 and 1.10 are different. */
function repeatedKeys(document: Document): unknown[] {
  const repeated: unknown[] = [];
  visit(document, {
    Map(_key, { items }) {
      const seen = new Set<string>();
      for (const { key } of items) {
        if (!isScalar(key)) continue;
        const name = `${typeof key.value} ${key.source}`;
        if (seen.has(name)) repeated.push(key);
        seen.add(name);
      }
    },
  });
  return repeated;
}

function firstInLine<T extends { readonly line: number }>(faults: readonly T[]): T[] {
  const lines = new Set<number>();
  return faults.filter(({ line }) => !lines.has(line) && lines.add(line));
}

/** The offset of a value whose closing quote is missing. */
function openQuote(source: string, before: number): number {
  return [...source.slice(0, before).matchAll(/[:-] +["']/g)].at(-1)?.index ?? before;
}

function doubtAbout(node: Node, text: string): Omit<YamlWarning, "line"> | undefined {
  if (isAlias(node) || node.anchor !== undefined) return { fault: "anchor", isError: true };
  if (node.tag === "!") return { fault: "tag", isError: false };
  if (!isScalar(node) || node.type !== "PLAIN") return undefined;
  if (isCutByComment(node, text))
    return { fault: "comment", isError: /^[^\s#]/.test(node.comment ?? "") };
  // With such a colon, the fields of a text in two languages become one text.
  const colon = /(?:^|[\s，])(?:en|zh)(：|:(?=[^\s/]))/.exec(node.source ?? "")?.[1];
  if (!colon) return undefined;
  return { fault: colon === "：" ? "fullWidthColon" : "spaceAfterColon", isError: false };
}

/** `fixes #5`, `week # 2` and `the # of pods` are probably texts. `queue # for now` has a comment. */
function isCutByComment({ range, value }: Scalar, text: string): boolean {
  const cut =
    typeof value === "string" ? /[ \t]*#[^\s#]| # (?:\d+|of)(?![\w-])/y : /[ \t]*#[^\s#]/y;
  cut.lastIndex = range?.[1] ?? 0;
  return cut.test(text);
}
