// Reads one YAML 1.1 document, as Helm does: `yes` is true and `010` is 8. Complex keys aren't supported.
import { deepCopy } from "@reconcile/api";
import { set, type Values } from "./chart";
import { unescape } from "./go";

export function parseYaml(text: string): unknown {
  const source = text.replace(/^\ufeff/, "").replaceAll("\r\n", "\n");
  return new Reader(source).document();
}

export function plainValue(text: string): unknown {
  if (/^(~|null|Null|NULL|)$/.test(text)) return null;
  if (/^([yY]|[yY]es|YES|[tT]rue|TRUE|[oO]n|ON)$/.test(text)) return true;
  if (/^([nN]o?|NO|[fF]alse|FALSE|[oO]ff|OFF)$/.test(text)) return false;
  if (!/^[+-]?\.?\d\S*$/.test(text)) return text;
  const number = Number(text.replace(/^[+-]|_/g, "").replace(/^0(?=[0-7]+$)/, "0o"));
  return !Number.isFinite(number) ? text : text.startsWith("-") ? -number : number;
}

const fold = (text: string) =>
  text.replace(/[ \t]*\n\s*/g, (gap) => gap.replace(/[^\n]/g, "").slice(1) || " ");

const tokens = {
  blank: /(?:\s+|#.*)*/y,
  marker: /^(?:---|\.\.\.)(?!\S)/my,
  dash: /-(?!\S)/y,
  key: /(?:"(?:[^"\\\n]|\\.)*"|'(?:[^'\n]|'')*'|(?!-\s)[^\s"'[{&*!|>#](?:(?! #).)*?)[ \t]*:(?!\S)/y,
  property: /[&*!][^\s,\]}]*/y,
  quoted: /"(?:[^"\\]|\\[^])*"|'(?:[^']|'')*'/y,
  plain: /(?:(?![ \t]#|:(?!\S)).)*/y,
  flowPlain: /(?:(?!\s#|:\s)[^,[\]{}])*/y,
  blockHeader: /[|>][-+\d]{0,2}[ \t]*(?:#.*)?(?:\n|$)/y,
};

class Reader {
  readonly #text: string;
  readonly #anchors = new Map<string, unknown>();
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  document(): unknown {
    this.#take(tokens.blank);
    this.#take(tokens.marker);
    const value = this.#node(-1);
    if (this.#nextColumn() >= 0) this.#fail("did not find expected key");
    return value;
  }

  /** Skips to the next token and returns its column, or -1 at the end of the document. */
  #nextColumn(): number {
    this.#take(tokens.blank);
    if (this.#at === this.#text.length || this.#peek(tokens.marker)) return -1;
    const before = this.#lineSoFar();
    if (/^ *\t/.test(before)) this.#fail("found a tab character in the indentation");
    return before.length;
  }

  #lineSoFar(): string {
    return this.#text.slice(this.#text.lastIndexOf("\n", this.#at - 1) + 1, this.#at);
  }

  #node(parent: number, afterKey = false): unknown {
    const column = this.#nextColumn();
    if (column < 0) return null;
    const isList = this.#peek(tokens.dash) !== undefined;
    if (column < parent || (column === parent && !(isList && afterKey))) return null;
    if (isList || this.#peek(tokens.key)) {
      if (afterKey && this.#lineSoFar().trim() !== "")
        this.#fail(
          `${isList ? "block sequence entries" : "mapping values"} are not allowed in this context`,
        );
      return isList ? this.#list(column) : this.#map(column);
    }
    if (this.#peek(tokens.property)) return this.#withProperty(() => this.#node(parent, afterKey));
    if (this.#peek(/["'[{]/y)) return this.#flow();
    const header = this.#take(tokens.blockHeader);
    return header ? this.#blockScalar(header.replace(/#.*/, ""), parent) : this.#plain(parent);
  }

  #withProperty(read: () => unknown): unknown {
    const property = this.#take(tokens.property) ?? "";
    const name = property.slice(1);
    if (property.startsWith("*"))
      return this.#anchors.has(name)
        ? deepCopy(this.#anchors.get(name))
        : this.#fail(`unknown anchor '${name}' referenced`);
    const start = this.#at;
    const value = read();
    if (property.startsWith("&")) this.#anchors.set(name, value);
    if (property !== "!!str" || typeof value === "string") return value;
    return this.#text.slice(start, this.#at).replace(/#.*/g, "").trim();
  }

  #list(column: number): unknown[] {
    const items: unknown[] = [];
    while (this.#nextColumn() === column && this.#take(tokens.dash)) items.push(this.#node(column));
    return items;
  }

  #map(column: number): Values {
    let map: Values = {};
    while (this.#nextColumn() === column) {
      const key = (this.#take(tokens.key) ?? this.#fail("did not find expected key"))
        .slice(0, -1)
        .trim();
      const value = this.#node(column, true);
      if (key === "<<")
        for (const merged of [value].flat()) map = { ...(merged as Values), ...map };
      else set(map, String(scalar(key)), value);
    }
    return map;
  }

  #plain(parent: number): unknown {
    if (this.#peek(/[@`%|>,\]}]/y)) this.#fail("found character that cannot start any token");
    const start = this.#at;
    let end: number;
    do {
      this.#take(tokens.plain);
      if (this.#peek(/:/y)) this.#fail("mapping values are not allowed in this context");
      end = this.#at;
    } while (!this.#peek(/\s*#/y) && this.#nextColumn() > parent);
    return plainValue(fold(this.#text.slice(start, end).trim()));
  }

  #blockScalar(header: string, parent: number): string {
    const stated = /\d/.exec(header)?.[0];
    const found =
      this.#peek(/[ \n]*/y)
        ?.split("\n")
        .pop()?.length ?? 0;
    const indent = stated ? Math.max(parent, 0) + Number(stated) : Math.max(found, parent + 1, 1);
    const lines = this.#take(new RegExp(`(?: {${indent}}.*\\n?| *\\n)*`, "y")) ?? "";
    let text = lines
      .split("\n")
      .map((line) => line.slice(indent))
      .join("\n");
    if (header.startsWith(">"))
      text = text.replace(
        /^(\S.*)\n(\n*)(?=\S)/gm,
        (_, line: string, gap: string) => line + (gap || " "),
      );
    if (header.includes("+")) return text;
    return text.replace(/\n+$/, header.includes("-") || text.trim() === "" ? "" : "\n");
  }

  #flow(): unknown {
    this.#take(tokens.blank);
    if (this.#peek(tokens.property)) return this.#withProperty(() => this.#flow());
    if (this.#peek(/["']/y))
      return scalar(this.#take(tokens.quoted) ?? this.#fail("found an unclosed quote"));
    const open = this.#take(/[[{]/y);
    if (open === undefined) return plainValue(fold(this.#take(tokens.flowPlain)?.trim() ?? ""));
    const close = open === "[" ? "]" : "}";
    const [items, map]: [unknown[], Values] = [[], {}];
    while (!this.#punctuation(close)) {
      const item = this.#flow();
      const value = this.#punctuation(":") ? this.#flow() : undefined;
      if (open === "[") items.push(value === undefined ? item : { [String(item)]: value });
      else if (typeof item === "object") this.#fail("invalid map key");
      else set(map, String(item), value ?? null);
      if (!this.#punctuation(",") && this.#text[this.#at] !== close)
        this.#fail(`did not find expected ',' or '${close}'`);
    }
    return open === "[" ? items : map;
  }

  #punctuation(character: string): boolean {
    this.#take(tokens.blank);
    if (this.#text[this.#at] !== character) return false;
    this.#at++;
    return true;
  }

  #peek(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    return pattern.exec(this.#text)?.[0];
  }

  #take(pattern: RegExp): string | undefined {
    const token = this.#peek(pattern);
    this.#at += token?.length ?? 0;
    return token;
  }

  #fail(problem: string): never {
    throw new Error(`yaml: line ${this.#text.slice(0, this.#at).split("\n").length}: ${problem}`);
  }
}

function scalar(token: string): unknown {
  const inner = token.slice(1, -1);
  if (token.startsWith("'")) return fold(inner).replaceAll("''", "'");
  return token.startsWith('"')
    ? unescape(fold(inner.replace(/(\\.)|\\\n\s*/g, "$1")))
    : plainValue(token);
}
