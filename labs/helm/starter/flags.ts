import { deepCopy } from "@reconcile/api";
import { get, set, type Values } from "./chart";
import { isMap } from "./strategic";
import { parseYaml } from "./yaml_parser";

/** The kinds of flags that carry values, from lowest to highest precedence. */
export const precedence = [
  "-f",
  "--set-json",
  "--set",
  "--set-string",
  "--set-file",
  "--set-literal",
] as const;

export interface Flag {
  readonly kind: (typeof precedence)[number];
  /** The flag's argument, such as `image.tag=2`. For `-f`, the contents of the file. */
  readonly text: string;
  /** The files that `--set-file` can read. */
  readonly files?: Readonly<Record<string, string>>;
}

/** The tree of values in `-f` or `--set-json '{…}'`. Undefined for a flag of the form `path=value`. */
export function treeOf({ kind, text }: Flag): Values | undefined {
  if (kind === "--set-json" && text.trimStart().startsWith("{")) return JSON.parse(text) as Values;
  if (kind !== "-f") return undefined;
  return text
    .split(/^---[ \t]*(?:#.*)?$/m)
    .map((document) => {
      const values = parseYaml(document) ?? {};
      if (!isMap(values)) throw new Error("a values file must contain a map");
      return values;
    })
    .reduce(mergeDocument);
}

/** A values file can hold several YAML documents. Their maps are merged, and the later document wins. */
function mergeDocument(earlier: Values, later: Values): Values {
  for (const [key, value] of Object.entries(later)) {
    const existing = get(earlier, key);
    set(earlier, key, isMap(existing) && isMap(value) ? mergeDocument(existing, value) : value);
  }
  return earlier;
}

/** A copy of `values` with the flag's assignments applied, such as `a.b=1,list[0].name=x,c={x,y}`. */
export function applySet(values: Values, flag: Flag): Values {
  const result = deepCopy(values);
  const parser = new SetParser(flag);
  while (parser.rest !== "") parser.assign(result, 0);
  return result;
}

const maxIndex = 65536;
const maxNesting = 30;

class SetParser {
  rest: string;
  readonly #flag: Flag;

  constructor(flag: Flag) {
    this.#flag = flag;
    this.rest = flag.text;
  }

  assign(map: Values, depth: number): Values {
    if (depth > maxNesting)
      throw new Error(`a key can be nested at most ${maxNesting} levels deep`);
    const [key, stop] = this.#until(this.#flag.kind === "--set-literal" ? "=[." : "=[.,");
    if (key === "" && stop === "") return map;
    if (stop === "" || stop === ",") throw new Error(`key "${key}" has no value`);
    const value = this.#after(stop, get(map, key), depth);
    if (key !== "") return set(map, key, value);
    if (depth > 0) throw new Error(`"${this.#flag.text}" has an empty key`);
    return map;
  }

  #after(stop: string, existing: unknown, depth: number): unknown {
    if (stop === "=") return this.#value();
    if (stop === "." && (existing === undefined || isMap(existing)))
      return this.assign(existing ?? {}, depth + 1);
    if (stop === "[" && (existing === undefined || Array.isArray(existing)))
      return this.#item(existing ?? [], depth);
    throw new Error(
      `"${this.#flag.text}" reaches into a value that is not a ${stop === "." ? "map" : "list"}`,
    );
  }

  #item(list: unknown[], depth: number): unknown[] {
    const [digits, closed] = this.#until("]");
    const index = Number(digits);
    if (!closed || !/^\d+$/.test(digits) || index > maxIndex)
      throw new Error(`index "${digits}" must be a number from 0 to ${maxIndex}`);
    const [extra, stop] = this.#until("=[.");
    if (extra !== "") throw new Error(`unexpected data at end of array index: "${extra}"`);
    if (stop === "") return list;
    while (list.length < index) list.push(null);
    const existing = stop === "." && !isMap(list[index]) ? undefined : list[index];
    list[index] = this.#after(stop, existing ?? undefined, depth);
    return list;
  }

  #value(): unknown {
    if (this.#flag.kind === "--set-literal") return this.#until("")[0];
    if (this.#flag.kind === "--set-json") return this.#json();
    if (!this.rest.startsWith("{")) return this.#scalar(this.#until(",")[0]);
    this.#until("{");
    const items: unknown[] = [];
    for (;;) {
      const [text, stop] = this.#until(",}");
      if (stop === "") throw new Error("list must terminate with '}'");
      items.push(this.#scalar(text));
      if (stop === "}") break;
    }
    this.rest = this.rest.replace(/^,/, "");
    return items;
  }

  #json(): unknown {
    let [text, depth] = ["", 0];
    for (const token of this.rest.match(/"(?:[^"\\]|\\.)*"|[^]/g) ?? []) {
      if (token === "," && depth === 0) break;
      depth += Number("[{".includes(token)) - Number("]}".includes(token));
      text += token;
    }
    this.rest = this.rest.slice(text.length + 1);
    return JSON.parse(text.trim() || "null");
  }

  #scalar(text: string): unknown {
    if (this.#flag.kind === "--set-string") return text;
    if (this.#flag.kind === "--set-file") {
      const contents = get(this.#flag.files, text);
      if (contents === undefined) throw new Error(`open ${text}: no such file`);
      return contents;
    }
    if (/^(true|false|null)$/i.test(text)) return JSON.parse(text.toLowerCase());
    const isInt =
      /^(0|[1-9]\d*|[+-]\d+)$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
    return isInt ? BigInt(text) : text;
  }

  #until(stops: string): [text: string, stop: string] {
    const { rest } = this;
    let [text, at] = ["", 0];
    for (; at < rest.length && !stops.includes(rest.charAt(at)); at++) {
      if (rest[at] === "\\" && this.#flag.kind !== "--set-literal") at++;
      text += rest.charAt(at);
    }
    this.rest = rest.slice(at + 1);
    return [text, rest.charAt(at)];
  }
}
