/** jq's values and the operations on them. An object is a Map, which keeps the order of any keys. */
import { order } from "../../conditions";
import { CommandError, limited } from "../../process";
import {
  concatItems,
  sliceItems,
  recordSpelling,
  spellItems,
  spellMerged,
  type Spelling,
} from "./spellings";

export type Json = null | boolean | number | string | Json[] | Map<string, Json>;
export type Spend = (units: number) => void;

/** An error that `try` can catch. */
export class JqError extends Error {
  readonly value: Json;

  constructor(value: Json) {
    super(typeof value === "string" ? value : "(not a string)");
    this.value = value;
  }
}

const maxDepth = 100;
const ignore: Spend = () => {};

export function increaseDepth(depth: number): number {
  if (depth >= maxDepth)
    throw new CommandError(`values that are nested deeper than ${maxDepth} are not simulated`, 2);
  return depth + 1;
}

export const isObject = (value: Json | undefined): value is Map<string, Json> =>
  value instanceof Map;
export const isTruthy = (value: Json): boolean => value !== null && value !== false;
export const typeOf = (value: Json): string =>
  value === null ? "null" : Array.isArray(value) ? "array" : typeof value;
export const sortedKeys = (object: Map<string, Json>): string[] => [...object.keys()].sort(order);

export function toJson(
  value: Json,
  spend: Spend,
  indent = "",
  sortsKeys = false,
  depth = 0,
): string {
  spend(2);
  if (typeof value === "number" && Math.abs(value) === Infinity)
    return String(Math.sign(value) * Number.MAX_VALUE);
  if (typeof value !== "object" || value === null)
    return JSON.stringify(value).replaceAll("\x7f", "\\u007f");
  let length = 0;
  const inner = (item: Json) => {
    const text = toJson(item, spend, indent, sortsKeys, increaseDepth(depth));
    limited({ length: (length += text.length) });
    return text;
  };
  const items = Array.isArray(value)
    ? value.map(inner)
    : (sortsKeys ? sortedKeys(value) : [...value.keys()]).map(
        (key) => `${JSON.stringify(key)}:${indent && " "}${inner(value.get(key)!)}`,
      );
  const [open, close] = Array.isArray(value) ? "[]" : "{}";
  const margin = (level: number) => (indent && items.length > 0 ? `\n${indent.repeat(level)}` : "");
  return open + margin(depth + 1) + items.join(`,${margin(depth + 1)}`) + margin(depth) + close;
}

export const toText = (value: Json, spend: Spend): string =>
  typeof value === "string" ? value : toJson(value, spend);

/** A value as an error message shows it. */
export function describeValue(value: Json): string {
  const text = isObject(value) ? "{...}" : Array.isArray(value) ? "[...]" : toJson(value, ignore);
  return `${typeOf(value)} (${text.length > 30 ? `${text.slice(0, 27)}...` : text})`;
}

/** Reads a stream of JSON values from pieces of text, none of which ends inside a string or a number. */
export class JsonReader {
  /** The first number that will be printed in other digits than it has in the input. Real jq keeps them. */
  rewrittenNumber: string | undefined;
  readonly #open: { readonly value: Json[] | Map<string, Json>; key?: string | undefined }[] = [];
  /** The kinds of token that may come next, where `"` is a string and `0` any other scalar. */
  #expected = '"0[{';

  read(text: string, onValue: (value: Json) => void, spend: Spend): void {
    for (const token of text.match(/"(?:[^"\\]|\\.)*"|[\w.+-]+|\S/g) ?? []) {
      const kind = /^[[\]{},:]$/.test(token) || token[0] === '"' ? token[0]! : "0";
      const top = this.#open.at(-1);
      spend(2);
      if (!this.#expected.includes(kind))
        throw new JqError(`parse error: unexpected ${token.slice(0, 30)}`);
      if (kind === "[" || kind === "{") {
        increaseDepth(this.#open.length);
        this.#open.push({ value: kind === "[" ? [] : new Map() });
        this.#expected = kind === "[" ? '"0[{]' : '"}';
      } else if (kind === ":" || kind === ",")
        this.#expected = kind === "," && isObject(top?.value) ? '"' : '"0[{';
      else if (kind === '"' && isObject(top?.value) && top.key === undefined)
        [top.key, this.#expected] = [scalarOf(token) as string, ":"];
      else {
        const value = kind === "]" || kind === "}" ? this.#open.pop()!.value : scalarOf(token);
        if (typeof value === "number" && String(value) !== token) this.rewrittenNumber ??= token;
        const parent = this.#open.at(-1);
        this.#expected = !parent ? '"0[{' : isObject(parent.value) ? ",}" : ",]";
        if (!parent) onValue(value);
        else if (!isObject(parent.value)) parent.value.push(value);
        else [, parent.key] = [parent.value.set(parent.key!, value), undefined];
      }
    }
  }

  end(): void {
    if (this.#open.length > 0) throw new JqError("parse error: Unfinished JSON term at EOF");
  }
}

export function scalarOf(token: string): Json {
  try {
    return JSON.parse(token) as Json;
  } catch {
    throw new JqError(`parse error: Invalid literal ${token.slice(0, 30)}`);
  }
}

export function fromJson(text: string, spend: Spend): Json[] {
  const reader = new JsonReader();
  const values: Json[] = [];
  reader.read(text, (value) => values.push(value), spend);
  reader.end();
  return values;
}

const ranks = ["null", "boolean", "number", "string", "array", "object"];

export function compare(a: Json, b: Json, spend: Spend, depth = 0): number {
  spend(1);
  if (typeOf(a) !== typeOf(b)) return order(ranks.indexOf(typeOf(a)), ranks.indexOf(typeOf(b)));
  if (isObject(a) && isObject(b)) {
    const [first, second] = [a, b].map((object) => [
      sortedKeys(object),
      ...sortedKeys(object).map((key) => object.get(key)!),
    ]);
    return compare(first!, second!, spend, depth);
  }
  if (!Array.isArray(a) || !Array.isArray(b)) return order(a, b);
  for (let i = 0; i < a.length && i < b.length; i++) {
    const result = compare(a[i]!, b[i]!, spend, increaseDepth(depth));
    if (result !== 0) return result;
  }
  return order(a.length, b.length);
}

export const sizeOf = (value: Json): number =>
  isObject(value)
    ? value.size
    : typeof value === "string" || Array.isArray(value)
      ? value.length
      : 0;

/** The start and end of a slice, whose key is an object. */
function boundsOf(key: Map<string, Json>, length: number): [number, number] {
  const [start, end] = [key.get("start") ?? 0, key.get("end") ?? length].map((bound) => {
    if (typeof bound !== "number")
      throw new JqError("Start and end indices of an array slice must be numbers");
    return Math.max(0, bound < 0 ? length + bound : bound);
  }) as [number, number];
  return [Math.floor(start), Math.max(Math.floor(start), Math.ceil(end))];
}

export function index(value: Json, key: Json): Json {
  if (value === null && (typeof key === "string" || typeof key === "number" || isObject(key)))
    return null;
  if (isObject(value) && typeof key === "string") return value.get(key) ?? null;
  if (Array.isArray(value) && typeof key === "number") return value.at(key) ?? null;
  if (Array.isArray(value) && isObject(key))
    return sliceItems(value, ...boundsOf(key, value.length));
  if (typeof value === "string" && isObject(key)) {
    return Array.from(value)
      .slice(...boundsOf(key, Array.from(value).length))
      .join("");
  }
  throw new JqError(
    `Cannot index ${typeOf(value)} with ${typeof key === "string" ? `string (${JSON.stringify(key)})` : describeValue(key)}`,
  );
}

export function entriesOf(value: Json): [string | number, Json][] {
  if (isObject(value) || Array.isArray(value)) return [...value.entries()];
  throw new JqError(`Cannot iterate over ${describeValue(value)}`);
}

/** A copy of a value in which a path has another value, or none. */
export function withPath(
  value: Json,
  path: readonly Json[],
  changed: Json | undefined,
  spend: Spend,
  spelling?: Spelling,
  depth = 0,
): Json {
  const key = path[depth];
  if (key === undefined) return changed ?? null;
  const old = index(value, key);
  if (value === null && changed === undefined) return null;
  const inner =
    depth === path.length - 1
      ? changed
      : withPath(old, path, changed, spend, spelling, increaseDepth(depth));
  const innerSpelling = depth === path.length - 1 ? spelling : undefined;
  if (changed === undefined && old === null && depth < path.length - 1) return value;
  spend(2 + sizeOf(value) / 5);
  if (typeof key === "string") {
    const object = spellMerged(new Map(value as Map<string, Json> | null), value);
    recordSpelling(object, key, innerSpelling);
    if (inner === undefined) object.delete(key);
    return inner === undefined ? object : object.set(key, inner);
  }
  if (typeof value === "string") throw new JqError("Cannot update a slice of a string");
  const items = (value ?? []) as Json[];
  const at = typeof key === "number" ? Math.trunc(key < 0 ? items.length + key : key) : 0;
  if (at < 0) throw new JqError("Out of bounds negative array index");
  const [start, end] = isObject(key) ? boundsOf(key, items.length) : [at, at + 1];
  const gap = inner === undefined || isObject(key) ? 0 : Math.max(0, start - items.length);
  spend(gap);
  const inserted =
    inner === undefined ? [] : isObject(key) ? inner : recordSpelling([inner], 0, innerSpelling);
  if (!Array.isArray(inserted))
    throw new JqError("A slice of an array can only be assigned another array");
  return concatItems(
    sliceItems(items, 0, start),
    Array<Json>(gap).fill(null),
    inserted,
    sliceItems(items, end),
  );
}

function merged(a: Map<string, Json>, b: Map<string, Json>, spend: Spend, depth = 0): Json {
  const result = new Map(a);
  spend(a.size + b.size);
  for (const [key, value] of b) {
    const old = a.get(key);
    result.set(
      key,
      isObject(old) && isObject(value) ? merged(old, value, spend, increaseDepth(depth)) : value,
    );
  }
  return spellMerged(result, a, b);
}

const comparisons: Readonly<Record<string, readonly number[]>> = {
  "==": [0],
  "!=": [-1, 1],
  "<": [-1],
  "<=": [-1, 0],
  ">": [1],
  ">=": [0, 1],
};
const verbs: Readonly<Record<string, string>> = {
  "+": "added",
  "-": "subtracted",
  "*": "multiplied",
  "/": "divided",
  "%": "divided",
};

export function operate(sign: string, a: Json, b: Json, spend: Spend): Json {
  if (comparisons[sign]) return comparisons[sign].includes(compare(a, b, spend));
  if (sign === "//") return isTruthy(a) ? a : b;
  spend(1 + (sizeOf(a) + sizeOf(b)) / (typeof a === "string" ? 100 : 5));
  if (typeof a === "number" && typeof b === "number") {
    if ((sign === "/" && b === 0) || (sign === "%" && Math.trunc(b) === 0)) {
      throw new JqError(
        `${describeValue(a)} and ${describeValue(b)} cannot be divided because the divisor is zero`,
      );
    }
    return sign === "+"
      ? a + b
      : sign === "-"
        ? a - b
        : sign === "*"
          ? a * b
          : sign === "/"
            ? a / b
            : Math.trunc(a) % Math.trunc(b);
  }
  if (sign === "+" && (a === null || b === null)) return a ?? b;
  if (typeof a === "string" && typeof b === "string" && sign === "+") return limited(a + b);
  if (typeof a === "string" && typeof b === "string" && sign === "/")
    return a === "" ? [] : b === "" ? Array.from(a) : a.split(b);
  if (typeof a === "string" && typeof b === "number" && sign === "*")
    return b < 0 ? null : (limited({ length: a.length * b }), a.repeat(b));
  if (Array.isArray(a) && Array.isArray(b) && sign === "+") return concatItems(a, b);
  if (Array.isArray(a) && Array.isArray(b) && sign === "-") {
    return spellItems(
      a.filter((item) => b.every((other) => compare(item, other, spend) !== 0)),
      a,
    );
  }
  if (isObject(a) && isObject(b) && (sign === "+" || sign === "*"))
    return sign === "+" ? spellMerged(new Map([...a, ...b]), a, b) : merged(a, b, spend);
  throw new JqError(`${describeValue(a)} and ${describeValue(b)} cannot be ${verbs[sign]}`);
}
