/**
 * YAML as Kubernetes reads it (sigs.k8s.io/yaml). That is mostly YAML 1.1: `0644` is octal, `yes` and `off` are booleans,
 * and `<<` merges mappings. Unlike in YAML 1.1, dates and `12:30` stay strings. The result is always JSON.
 */
import {
  Composer,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  Parser,
  type CST,
  type Document,
  type Scalar,
  type YAMLMap,
} from "yaml";
import { maxDocumentDepth, tooDeepMessage } from "./depth";

export interface YamlOptions {
  /** Called for a key that a mapping has twice. The later value wins. */
  readonly onDuplicate?: (key: string, line: number) => void;
}

/** Aliases can make a small text expand to a huge value. */
const maxAliasedNodes = 100_000;

const radixes: Readonly<Record<string, number>> = { "0x": 16, "0o": 8, "0b": 2, "0": 8 };

function numberIn(text: string): number | undefined {
  if (!/^[-+.\d]/.test(text)) return undefined;
  const plain = text.replaceAll("_", "").toLowerCase();
  const [, sign, integer] = /^([-+]?)(0x[\da-f]+|0o?[0-7]+|0b[01]+)$/.exec(plain) ?? [];
  if (integer) {
    const prefix = /^0[xob]?/.exec(integer)![0];
    return parseInt(sign + integer.slice(prefix.length), radixes[prefix]);
  }
  const isDecimal = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/.test(plain);
  return isDecimal && Number.isFinite(Number(plain)) ? Number(plain) : undefined;
}

/** The value of a scalar without quotes. */
export function plainValue(text: string): string | number | boolean | null {
  if (/^(~|null|Null|NULL|)$/.test(text)) return null;
  if (/^([yY]|[yY]es|YES|[tT]rue|TRUE|[oO]n|ON)$/.test(text)) return true;
  if (/^([nN]|[nN]o|NO|[fF]alse|FALSE|[oO]ff|OFF)$/.test(text)) return false;
  if (/^([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))$/.test(text)) return NaN;
  return numberIn(text) ?? text;
}

function scalarValue({ source = "", type, tag }: Scalar): unknown {
  const isTyped = tag === undefined ? type === "PLAIN" : /:(int|float|bool|null)$/.test(tag);
  const value = isTyped ? plainValue(source) : source;
  if (Number.isNaN(value)) throw new Error(`json: unsupported value: ${source}`);
  return value;
}

function toJson(document: Document, lines: LineCounter, { onDuplicate }: YamlOptions): unknown {
  const lineOf = (node: { range?: readonly number[] | null }) =>
    lines.linePos(node.range?.[0] ?? 0).line;
  const anchors = new Map<string, unknown>();
  const enclosingNodes = new Set<unknown>();
  let aliasDepth = 0;
  let aliasedNodes = 0;

  function entriesOf(map: YAMLMap): Map<string, unknown> {
    const entries = new Map<string, unknown>();
    for (const pair of map.items) {
      const isMerge = isScalar(pair.key) && pair.key.type === "PLAIN" && pair.key.source === "<<";
      const key = valueOf(pair.key);
      const value = valueOf(pair.value);
      if (typeof key === "object")
        throw new Error(`yaml: line ${lineOf(map)}: invalid map key: ${JSON.stringify(key)}`);
      if (!isMerge) {
        if (entries.has(String(key)) && aliasDepth === 0) {
          onDuplicate?.(
            String(key),
            lineOf(isScalar(pair.value) ? pair.value : (pair.key as Scalar)),
          );
        }
        entries.set(String(key), value);
        continue;
      }
      // Of several merged mappings the first wins, and all of them replace the keys above `<<`.
      for (const merged of [value].flat().reverse()) {
        if (typeof merged !== "object" || merged === null || Array.isArray(merged))
          throw new Error("yaml: map merge requires map or sequence of maps as the value");
        for (const [name, one] of Object.entries(merged)) entries.set(name, one);
      }
    }
    return entries;
  }

  function aliasedValue(name: string): unknown {
    const node = anchors.get(name);
    if (!node) throw new Error(`yaml: unknown anchor '${name}' referenced`);
    if (enclosingNodes.has(node)) throw new Error(`yaml: anchor '${name}' value contains itself`);
    aliasDepth++;
    const value = valueOf(node);
    aliasDepth--;
    return value;
  }

  function valueOf(node: unknown): unknown {
    if (aliasDepth > 0 && ++aliasedNodes > maxAliasedNodes)
      throw new Error("yaml: document contains excessive aliasing");
    if (isAlias(node)) return aliasedValue(node.source);
    if (!isScalar(node) && !isSeq(node) && !isMap(node)) return null;
    if (node.anchor && aliasDepth === 0) anchors.set(node.anchor, node);
    if (isScalar(node)) return scalarValue(node);
    enclosingNodes.add(node);
    const value = isSeq(node) ? node.items.map(valueOf) : Object.fromEntries(entriesOf(node));
    enclosingNodes.delete(node);
    return value;
  }

  const [error] = document.errors;
  if (error) throw new Error(`yaml: line ${lines.linePos(error.pos[0]).line}: ${error.message}`);
  return valueOf(document.contents);
}

/** The library builds a document recursively, so its depth is checked while the text is parsed. */
function* readTokens(text: string, lines: LineCounter): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    yield* parser.next(lexeme);
    if (parser.stack.length > maxDocumentDepth)
      throw new Error(`yaml: line ${lines.linePos(parser.offset).line}: ${tooDeepMessage}`);
  }
  yield* parser.end();
}

/** The documents of a text. An empty one is `null`. */
export function parseYamlDocuments(text: string, options: YamlOptions = {}): unknown[] {
  const lineCounter = new LineCounter();
  const composer = new Composer({ schema: "failsafe", resolveKnownTags: false, uniqueKeys: false });
  const tokens = readTokens(text.replace(/\r\n?/g, "\n"), lineCounter);
  return [...composer.compose(tokens)].map((document) => toJson(document, lineCounter, options));
}

/** The first document of a text. */
export const parseYaml = (text: string, options?: YamlOptions): unknown =>
  parseYamlDocuments(text, options)[0] ?? null;
