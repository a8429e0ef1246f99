/** The syntax of kubectl's JSONPath templates, with its error messages (client-go/util/jsonpath). */
import { Float } from "@/cluster/basics/printers/go-values";

export type Literal = string | number | boolean | Float;

export interface Slice {
  readonly kind: "slice";
  readonly start: number;
  readonly end: number | undefined;
  readonly step: number;
  /** Whether it was written as one index, so that `[-1]` ends at the list's end. */
  readonly isIndex: boolean;
}

export interface Filter {
  readonly kind: "filter";
  readonly left: Path;
  /** Absent if the filter only asks whether `left` exists. */
  readonly comparison?: { readonly operator: string; readonly right: Path };
}

export type Step =
  | Slice
  | Filter
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "literal"; readonly value: Literal }
  | { readonly kind: "field" | "identifier"; readonly name: string }
  | { readonly kind: "wildcard" | "descendants" }
  | { readonly kind: "union"; readonly members: readonly Path[] };

export type Path = readonly Step[];

/** The rest of a name. A backslash protects the next character. */
const name = /(?:\\[^]?|[^ \t\r\n.,[\]$@{}\\])*/y;
const identifier = /[^ \t\r\n.,[\]$@{}]*/y;
const letter = /[\p{L}\p{Nd}_]/uy;

/** Returns a template's texts and actions, each as a path. */
export function parseTemplate(template: string): Path[] {
  const reader = new Reader(template);
  const parts: Path[] = [];
  while (!reader.isAtEnd) {
    const text = reader.take(/[^{]+/y);
    parts.push(text === undefined ? reader.readAction() : [{ kind: "text", text }]);
  }
  return parts;
}

const parsePath = (text: string): Path => parseTemplate(`{${text}}`)[0]!;

class Reader {
  readonly #source: string;
  #at = 0;

  constructor(source: string) {
    this.#source = source;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#source.length;
  }

  /** Consumes the text that a sticky pattern matches here. */
  take(pattern: RegExp): string | undefined {
    const found = this.#peek(pattern);
    this.#at += found?.length ?? 0;
    return found;
  }

  readAction(): Path {
    this.take(/\{/y);
    const steps: Step[] = [];
    // `$` and `@` both mean the current object, so they select nothing.
    for (this.take(/[ $@]*/y); !this.take(/\}/y); this.take(/[ $@]*/y))
      steps.push(...this.#readSteps(steps.at(-1)));
    return steps;
  }

  #peek(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    return pattern.exec(this.#source)?.[0];
  }

  #readSteps(previous: Step | undefined): Step[] {
    if (this.isAtEnd || this.#peek(/[\r\n]/y)) throw new Error("unclosed action");
    if (this.take(/\[\?\(/y)) return [this.#readFilter()];
    if (this.take(/\.\./y)) {
      if (previous?.kind === "descendants") throw new Error("invalid multiple recursive descent");
      return [{ kind: "descendants" }, ...(this.#peek(letter) ? [this.#readField()] : [])];
    }
    if (this.take(/\./y)) return [this.#readField()];
    if (this.#peek(/\[/y)) return this.#readSubscript();
    if (this.#peek(/["']/y)) return [{ kind: "text", text: this.#readQuoted() }];

    const number = this.take(/[+\-\d][\d.]*/y);
    if (number) return [{ kind: "literal", value: parseNumber(number) }];
    if (!this.#peek(letter)) throw unrecognized(this.#source.codePointAt(this.#at)!);

    const word = this.take(identifier)!;
    const isBoolean = word === "true" || word === "false";
    return [
      isBoolean ? { kind: "literal", value: word === "true" } : { kind: "identifier", name: word },
    ];
  }

  #readField(): Step {
    const text = this.take(name)!;
    return text === "*" ? { kind: "wildcard" } : { kind: "field", name: text.replaceAll("\\", "") };
  }

  #readQuoted(): string {
    const quoted = this.take(/(["'])[^\n]*?(?<!\\)\1/y);
    if (!quoted) throw new Error("unterminated quoted string");
    return unquote(quoted);
  }

  #readSubscript(): Step[] {
    const text = this.take(/\[[^\]\n]*\]/y)?.slice(1, -1);
    if (text === undefined) throw new Error("unterminated array");

    if (text.includes(",")) {
      const members = text.split(",").map((one) => parsePath(`[${one.replace(/^ +| +$/g, "")}]`));
      return [{ kind: "union", members }];
    }
    // The quotes hold a path, so a dot in a key must be escaped there too.
    if (/^'[^']*'$/.test(text)) return [...parsePath(`.${text.slice(1, -1)}`)];
    return [parseSlice(text === "*" ? ":" : text)];
  }

  #readFilter(): Filter {
    // A parenthesis ends the filter unless it is within the first quoted string.
    const text = this.take(/[^"')\n]*(?:(["'])[^\n]*?(?<!\\)\1[^)\n]*)?\)/y)?.slice(0, -1);
    if (text === undefined) throw new Error("unterminated filter");
    if (!this.take(/\]/y)) throw new Error("unclosed array expect ]");

    const [, left, operator, right] = /^([^!<>=]+)([!<>=]+)(.+?)$/.exec(text) ?? [];
    if (!left || !operator || !right) return { kind: "filter", left: parsePath(text) };
    return {
      kind: "filter",
      left: parsePath(left),
      comparison: { operator, right: parsePath(right) },
    };
  }
}

function unrecognized(codePoint: number): Error {
  const code = codePoint.toString(16).toUpperCase().padStart(4, "0");
  const shown = codePoint < 0x20 ? "" : ` '${String.fromCodePoint(codePoint)}'`;
  return new Error(`unrecognized character in action: U+${code}${shown}`);
}

function parseNumber(text: string): number | Float {
  if (Number.isNaN(Number(text))) throw new Error(`cannot parse number ${text}`);
  return text.includes(".") ? new Float(Number(text)) : Number(text);
}

function parseSlice(text: string): Slice {
  const match = /^(-?\d*)(?::(-?\d*))?(?::(-?\d*))?$/.exec(text);
  if (!match) throw new Error(`invalid array index ${text}`);
  if (match.slice(1).includes("-")) throw new Error("array index - is not a number");

  const [start = 0, end, step = 1] = match
    .slice(1)
    .map((part) => (part ? Number(part) : undefined));
  const isIndex = !text.includes(":");
  return { kind: "slice", start, end: isIndex ? start + 1 : end, step, isIndex };
}

const escapes: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
  "\\": "\\",
};

/** Reads a string with Go's escapes, in either kind of quotes. */
function unquote(quoted: string): string {
  const escape = /\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|[0-3][0-7]{2}|[^]?)/g;
  return quoted.slice(1, -1).replace(escape, (_whole, code: string) => {
    if (/^[xu]./.test(code)) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
    if (code.length === 3) return String.fromCharCode(Number.parseInt(code, 8));
    const character = code === quoted[0] ? code : escapes[code];
    if (character === undefined) throw new Error(`unquote string ${quoted} error invalid syntax`);
    return character;
  });
}
