import { timeOf, timestamp } from "@/labs/world/apiserver/timestamp";
import { utf8Bytes } from "@/cluster/basics/serializer/base64";
import { pow } from "@/lib/grader/harness/math";
import { limited, NotSimulated } from "../../process";
import { Pattern, type Match } from "../../regexp";
import { unixEpoch } from "../date";
import { Compiler } from "./compiler";
import {
  collectResults,
  combineResults,
  pathInto,
  pathsOf,
  until,
  withoutPaths,
  type Callable,
  type Context,
  type Filter,
  type Path,
} from "./filters";
import { recordSpelling, spellingAt, spellItems } from "./spellings";
import {
  compare,
  increaseDepth,
  describeValue,
  entriesOf,
  fromJson,
  index,
  isObject,
  isTruthy,
  JqError,
  operate,
  sizeOf,
  sortedKeys,
  toJson,
  toText,
  typeOf,
  withPath,
  type Json,
  type Spend,
} from "./values";

function typeChecker<T extends Json>(type: string): (value: Json | undefined) => T {
  return (value = null) => {
    if (typeOf(value) !== type)
      throw new JqError(`${describeValue(value)} is not ${type === "array" ? "an" : "a"} ${type}`);
    return value as T;
  };
}
const asString = typeChecker<string>("string");
const asNumber = typeChecker<number>("number");
const asArray = typeChecker<Json[]>("array");
const object = (fields: Readonly<Record<string, Json>>) => new Map(Object.entries(fields));

function reversed(items: Json[]): Json[] {
  const result = [...items].reverse();
  result.forEach((_, i) => recordSpelling(result, i, spellingAt(items, -1 - i)));
  return result;
}

function contains(a: Json, b: Json, spend: Spend, depth = 0): boolean {
  spend(1);
  if (isObject(a) && isObject(b)) {
    return [...b].every(
      ([key, value]) => a.has(key) && contains(a.get(key)!, value, spend, increaseDepth(depth)),
    );
  }
  if (Array.isArray(a) && Array.isArray(b)) {
    return b.every((wanted) =>
      a.some((item) => contains(item, wanted, spend, increaseDepth(depth))),
    );
  }
  if (depth === 0 && typeOf(a) !== typeOf(b)) {
    throw new JqError(
      `${describeValue(a)} and ${describeValue(b)} cannot have their containment checked`,
    );
  }
  return typeof a === "string" && typeof b === "string" ? a.includes(b) : a === b;
}

/** The patterns that a program has compiled. */
const patterns = new WeakMap<Context, Map<string, Pattern>>();

function patternOf(source: Json | undefined, flags: Json | undefined, context: Context): Pattern {
  const letters = asString(flags ?? "").replace("g", "");
  if (/[^i]/.test(letters)) throw new NotSimulated(`the flags "${letters}"`);
  const known = patterns.get(context) ?? patterns.set(context, new Map()).get(context)!;
  const key = `${letters}/${asString(source)}`;
  return (
    known.get(key) ??
    known.set(key, new Pattern(asString(source), "perl", context.spend, letters)).get(key)!
  );
}

/** In jq, `$` also matches before a final line break, which RE2 can't express. */
function subjectOf(input: Json, source: Json | undefined): string {
  if (asString(input).endsWith("\n") && /(?<!\\)\$/.test(asString(source)))
    throw new NotSimulated("$ in a pattern for a text that ends with a line break");
  return asString(input);
}

/** Offsets and lengths count code points. */
function matchOf({ groups, starts }: Match, { names }: Pattern, subject: string): Json {
  const isWide = /[\udc00-\udfff]/.test(subject);
  const offsetOf = (start: number) => (isWide ? Array.from(subject.slice(0, start)).length : start);
  const [whole, ...captures] = groups.map((string, i) => {
    const name = Object.keys(names).find((one) => names[one] === i) ?? null;
    if (string === undefined) return object({ offset: -1, string: null, length: 0, name });
    return object({
      offset: offsetOf(starts[i]!),
      length: Array.from(string).length,
      string,
      ...(i > 0 && { name }),
    });
  });
  return whole!.set("captures", captures);
}

const sortedBy = (items: Json[], keys: Json[], spend: Spend) =>
  items.map((item, i) => [keys[i]!, item] as const).sort(([a], [b]) => compare(a, b, spend));

/** The functions whose arguments are values, and that have one result. */
const valueFunctions: Readonly<
  Record<string, (input: Json, args: Json[], context: Context) => Json>
> = {
  "not/0": (input) => !isTruthy(input),
  "type/0": typeOf,
  "length/0"(input) {
    if (typeof input === "boolean") throw new JqError(`${describeValue(input)} has no length`);
    return typeof input === "number"
      ? Math.abs(input)
      : typeof input === "string"
        ? Array.from(input).length
        : sizeOf(input);
  },
  "utf8bytelength/0": (input) => utf8Bytes(asString(input)).length,
  "keys/0": (input) => (isObject(input) ? sortedKeys(input) : keysOf(input)),
  "keys_unsorted/0": (input) => keysOf(input),
  "has/1": (input, [key]) =>
    isObject(input)
      ? input.has(asString(key))
      : input !== null && asNumber(key) >= 0 && asNumber(key) < asArray(input).length,
  "contains/1": (input, [wanted], { spend }) => contains(input, wanted!, spend),
  "add/0": (input, _args, { spend }) =>
    entriesOf(input).reduce((sum: Json, [, value]) => operate("+", sum, value, spend), null),
  "tostring/0": (input, _args, { spend }) => toText(input, spend),
  "tojson/0": (input, _args, { spend }) => toJson(input, spend),
  "fromjson/0"(input, _args, { spend }) {
    const values = fromJson(asString(input), spend);
    if (values.length !== 1) throw new JqError(`${describeValue(input)} is not one JSON value`);
    return values[0]!;
  },
  "tonumber/0"(input) {
    if (
      typeof input !== "number" &&
      !/^[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?$/i.test(asString(input))
    )
      throw new JqError(`${describeValue(input)} cannot be parsed as a number`);
    return Number(input);
  },
  "ascii_downcase/0": (input) => asString(input).replace(/[A-Z]+/g, (part) => part.toLowerCase()),
  "ascii_upcase/0": (input) => asString(input).replace(/[a-z]+/g, (part) => part.toUpperCase()),
  "trim/0": (input) => asString(input).trim(),
  "startswith/1": (input, [part]) => asString(input).startsWith(asString(part)),
  "endswith/1": (input, [part]) => asString(input).endsWith(asString(part)),
  "split/1": (input, [separator], { spend }) =>
    operate("/", asString(input), asString(separator), spend),
  "split/2": (input, [source, flags], context) =>
    patternOf(source, flags, context).split(asString(input)),
  "join/1": (input, [separator]) =>
    entriesOf(input).reduce(
      (joined, [, item], i) =>
        limited(
          joined +
            (i > 0 ? asString(separator) : "") +
            (typeof item === "object" ? asString(item ?? "") : String(item)),
        ),
      "",
    ),
  "explode/0": (input) => Array.from(asString(input), (sign) => sign.codePointAt(0)!),
  "implode/0": (input) =>
    asArray(input)
      .map((code) =>
        String.fromCodePoint(Math.min(0x10ffff, Math.max(0, Math.trunc(asNumber(code))))),
      )
      .join(""),
  "indices/1"(input, [part = null], { spend }) {
    if (input === null) return null;
    const [items, wanted] =
      typeof input === "string"
        ? [Array.from(input), Array.from(asString(part))]
        : [asArray(input), Array.isArray(part) ? part : [part]];
    return items.flatMap((_, at) =>
      wanted.length > 0 &&
      wanted.every((one, i) => at + i < items.length && compare(one, items[at + i]!, spend) === 0)
        ? at
        : [],
    );
  },
  "test/2": (input, [source, flags], context) =>
    patternOf(source, flags, context).test(subjectOf(input, source)),
  "_matches/2"(input, [source, flags], context) {
    const pattern = patternOf(source, flags, context);
    const subject = subjectOf(input, source);
    const matches = asString(flags ?? "").includes("g")
      ? [...pattern.findAll(subject, true)]
      : [pattern.find(subject) ?? []].flat();
    context.spend((matches.length * subject.length) / 100);
    return matches.map((match) => matchOf(match, pattern, subject));
  },
  "floor/0": (input) => Math.floor(asNumber(input)),
  "ceil/0": (input) => Math.ceil(asNumber(input)),
  "round/0": (input) => Math.sign(asNumber(input)) * Math.round(Math.abs(asNumber(input))),
  "sqrt/0": (input) => Math.sqrt(asNumber(input)),
  "pow/2": (_input, [base, exponent]) => Number(pow(asNumber(base), asNumber(exponent))),
  "infinite/0": () => Infinity,
  "reverse/0": (input) =>
    typeof input === "string"
      ? Array.from(input).reverse().join("")
      : reversed(asArray(input ?? [])),
  "_sort/1": (input, [keys], { spend }) =>
    spellItems(
      sortedBy(asArray(input), asArray(keys), spend).map(([, item]) => item),
      asArray(input),
    ),
  "_group/1"(input, [keys], { spend }) {
    const groups: Json[][] = [];
    for (const [i, [key, item]] of sortedBy(asArray(input), asArray(keys), spend).entries()) {
      if (i === 0 || compare(key, groups.at(-1)![0]!, spend) !== 0) groups.push([key]);
      groups.at(-1)!.push(item);
    }
    return groups.map((group) => group.slice(1));
  },
  "to_entries/0": (input) =>
    keysOf(input).map((key) =>
      recordSpelling(object({ key, value: index(input, key) }), "value", spellingAt(input, key)),
    ),
  "from_entries/0"(input, _args, { spend }) {
    const result = new Map<string, Json>();
    for (const [, entry] of entriesOf(input)) {
      const field = (names: string) =>
        names
          .split(" ")
          .map((name) => index(entry, name))
          .find((value) => value !== null) ?? null;
      const key = field("key k name Name Key K");
      if (key === null) throw new JqError("Cannot use null (null) as object key");
      const name = toText(key, spend);
      recordSpelling(result.set(name, field("value v Value")), name, spellingAt(entry, "value"));
    }
    return result;
  },
  "setpath/2": (input, [path, value], { spend }) => withPath(input, asArray(path), value, spend),
  "delpaths/1": (input, [paths], { spend }) =>
    withoutPaths(input, asArray(paths).map(asArray), spend),
  "error/1"(_input, [value = null]) {
    throw new JqError(value);
  },
  "env/0": (_input, _args, { env }) => env,
  "now/0": (_input, _args, context) => (context.now() - unixEpoch) / 1_000,
  "todate/0": (input) =>
    timestamp(unixEpoch + Math.max(-1e10, Math.min(1e11, asNumber(input))) * 1_000),
  "fromdate/0"(input) {
    const time = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/.test(asString(input))
      ? timeOf(asString(input))
      : NaN;
    if (Number.isNaN(time))
      throw new JqError(`date "${asString(input)}" does not match format "%Y-%m-%dT%H:%M:%SZ"`);
    return (time - unixEpoch) / 1_000;
  },
};

function keysOf(input: Json): Json[] {
  if (typeof input !== "object" || input === null)
    throw new JqError(`${describeValue(input)} has no keys`);
  return entriesOf(input).map(([key]) => key);
}

/** The functions that take filters, track paths or have several results. */
const filterFunctions: Readonly<Record<string, Callable>> = {
  "empty/0": () => {},
  "path/1": ([filter], input, _path, scope, emit) =>
    pathsOf(filter!, input, scope).forEach((path) => emit(path)),
  "getpath/1": ([filter], input, path, scope, emit) =>
    filter!(input, undefined, scope, (keys) => {
      let value: Json = input;
      let at: Path = path;
      for (const key of asArray(keys)) [value, at] = [index(value, key), pathInto(at, value, key)];
      emit(value, at);
    }),
  "limit/2"([count, filter], input, path, scope, emit) {
    for (const most of collectResults(count!, input, scope)) {
      let left = asNumber(most);
      if (left > 0)
        until(filter!, input, path, scope, (value, at) => (emit(value, at), --left > 0));
    }
  },
  "range/3"(args, input, _path, scope, emit) {
    const bounds: Filter = combineResults(args, (values) => values.map(asNumber));
    for (const [from, to, by] of collectResults(bounds, input, scope) as [
      number,
      number,
      number,
    ][]) {
      for (let value = from; by > 0 ? value < to : by < 0 && value > to; value += by) {
        scope.context.spend(2);
        emit(value);
      }
    }
  },
  // An explicit stack lets `until` and `while`, which are built on this, run for many rounds.
  "recurse/1"([filter], input, path, scope, emit) {
    for (const waiting = [[input, path] as const]; waiting.length > 0;) {
      const [value, at] = waiting.pop()!;
      const children: typeof waiting = [];
      emit(value, at);
      filter!(value, at, scope, (child, place) => children.push([child, place]));
      scope.context.spend(2 + children.length * (at?.length ?? 0));
      while (children.length > 0) waiting.push(children.pop()!);
    }
  },
  "inputs/0"(_args, _input, _path, { context }, emit) {
    for (let value; (value = context.next()) !== undefined;) emit(value);
  },
};

const typeFilters = ["array", "object", "string", "number", "boolean", "null"].map(
  (type) => `${type}s: select(type == "${type}")`,
);

/** The functions that are written in jq. Each is compiled when a program first names it. */
const jqDefinitions = [
  ...typeFilters,
  "values: select(. != null)",
  'iterables: select(type == "array" or type == "object")',
  'scalars: select(type != "array" and type != "object")',
  "select(f): if f then . else empty end",
  "map(f): [.[] | f]",
  "map_values(f): .[] |= f",
  "with_entries(f): to_entries | map(f) | from_entries",
  "error: error(.)",
  "recurse: recurse(.[]?)",
  "recurse(f; test): recurse(f | select(test))",
  "while(test; f): select(test) | recurse(f; test)",
  "until(test; f): recurse(select(test | not) | f) | select(test)",
  'walk(f): (if type == "object" then map_values(walk(f)) elif type == "array" then map(walk(f)) else . end) | f',
  "del(f): delpaths([path(f)])",
  "paths: path(..) | select(length > 0)",
  "paths(f): . as $all | paths | select(. as $path | $all | getpath($path) | f)",
  "pick(f): . as $all | reduce path(f) as $path (null; setpath($path; $all | getpath($path)))",
  "range($to): range(0; $to; 1)",
  "range($from; $to): range($from; $to; 1)",
  "first: .[0]",
  "last: .[-1]",
  "nth($n): .[$n]",
  "first(f): limit(1; f)",
  "last(f): [f] | .[-1:][]",
  'input: first(inputs, error("No more inputs"))',
  "isempty(f): first((f | false), true)",
  "any(source; f): isempty(source | select(f)) | not",
  "all(source; f): isempty(source | select(f | not))",
  "any(f): any(.[]; f)",
  "all(f): all(.[]; f)",
  "any: any(.)",
  "all: all(.)",
  "add(f): [f] | add",
  "in(whole): . as $key | whole | has($key)",
  "inside(whole): . as $part | whole | contains($part)",
  "IN(source): . as $wanted | any(source; . == $wanted)",
  "INDEX(source; f): reduce source as $row ({}; .[$row | f | tostring] = $row)",
  "INDEX(f): INDEX(.[]; f)",
  "sort_by(f): _sort(map([f]))",
  "sort: _sort(.)",
  "group_by(f): _group(map([f]))",
  "unique_by(f): group_by(f) | map(.[0])",
  "unique: unique_by(.)",
  "min_by(f): sort_by(f) | .[0]",
  "max_by(f): sort_by(f) | .[-1]",
  "min: min_by(.)",
  "max: max_by(.)",
  "abs: if . < 0 then -. else . end",
  'flatten($depth): map(if type == "array" and $depth > 0 then flatten($depth - 1)[] else . end)',
  "flatten: flatten(infinite)",
  "transpose: [range(map(length) | max // 0) as $i | map(.[$i])]",
  "index($part): indices($part) | .[0]",
  "rindex($part): indices($part) | .[-1]",
  "ltrimstr($part): if startswith($part) then .[$part | length:] else . end",
  "rtrimstr($part): if endswith($part) then .[:length - ($part | length)] else . end",
  "test($source): test($source; null)",
  "match($source; $flags): _matches($source; $flags)[]",
  "match($source): match($source; null)",
  "_named: [.captures[] | select(.name != null) | {key: .name, value: .string}] | from_entries",
  "capture($source; $flags): match($source; $flags) | _named",
  "capture($source): capture($source; null)",
  'scan($source): match($source; "g") | if .captures == [] then .string else [.captures[].string] end',
  "splits($source): split($source; null)[]",
  'sub($source; f; $flags): . as $text | reduce match($source; $flags) as $m (["", 0]; [.[0] + $text[.[1]:$m.offset] + first($m | _named | f), $m.offset + $m.length]) | .[0] + $text[.[1]:]',
  "sub($source; f): sub($source; f; null)",
  'gsub($source; f; $flags): sub($source; f; $flags + "g")',
  'gsub($source; f): sub($source; f; "g")',
  "fromdateiso8601: fromdate",
  "todateiso8601: todate",
];

function signatureOf(definition: string): string {
  const [name, ...parameters] = definition.slice(0, definition.indexOf(":")).match(/\w+/g)!;
  return `${name}/${parameters.length}`;
}

/** Returns a function that finds a builtin by a signature such as `map/1`. Its results are kept for one program only, so that equal programs cost the same. */
export function builtinsFor(context: Context): (signature: string) => Callable | undefined {
  const compiled = new Map<string, Callable>();
  return function find(signature) {
    const apply = valueFunctions[signature];
    if (apply) {
      return (args, ...rest) =>
        combineResults(
          args,
          (values, input) => (context.spend(sizeOf(input) / 10), apply(input, values, context)),
        )(...rest);
    }
    const known = filterFunctions[signature] ?? compiled.get(signature);
    const source = known
      ? undefined
      : jqDefinitions.find(
          (one) => one.startsWith(signature.split("/")[0]!) && signatureOf(one) === signature,
        );
    if (source)
      compiled.set(signature, new Compiler(`${source};`, [], find).definition()({ context }).run!);
    context.spend(source ? 100 : 0);
    return known ?? compiled.get(signature);
  };
}
