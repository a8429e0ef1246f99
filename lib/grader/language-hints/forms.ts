/** TypeScript forms that several rules need. */
import type { Sort } from "./bindings";
import { code, commaSeparated, entryOf, type Code } from "./finding";
import type { Range, Tokens } from "./tokens";
import type { Words } from "./words";

export function sizeOf(sort: Sort | undefined, value: Code): Code {
  if (sort === "map" || sort === "set") return code`${value}.size`;
  return sort === "record" ? code`Object.keys(${value}).length` : code`${value}.length`;
}

export function contains(sort: Sort | undefined, collection: Code, item: Code): Code {
  if (sort === "map" || sort === "set") return code`${collection}.has(${item})`;
  return sort === "record"
    ? code`(${item} in ${collection})`
    : code`${collection}.includes(${item})`;
}

const basicTypes: Readonly<Record<string, string>> = {
  int: "number",
  int32: "number",
  int64: "number",
  float: "number",
  float64: "number",
  str: "string",
  bool: "boolean",
  None: "void",
  list: "unknown[]",
  dict: "Record<string, unknown>",
};

/** The TypeScript form of a type of Python or Go. Any other type stays as it is. */
export function typeFor(written: string): string {
  const type = written.trim().replace(/^\*/, "");
  const [, item] = /^\[\](.+)$/.exec(type) ?? /^[lL]ist\[(.+)\]$/.exec(type) ?? [];
  if (item) return `${typeFor(item)}[]`;
  const [, key, value] =
    /^map\[(\w+)\](.+)$/.exec(type) ?? /^[dD]ict\[(\w+),(.+)\]$/.exec(type) ?? [];
  if (key && value) return `Map<${typeFor(key)}, ${typeFor(value)}>`;
  return entryOf(basicTypes, type) ?? type;
}

/** The value that a Go variable of this TypeScript type starts with. */
export function zeroOf(type: string): string | undefined {
  if (type.startsWith("Map<")) return "new Map()";
  return type.endsWith("[]")
    ? "[]"
    : entryOf({ number: "0", string: '""', boolean: "false" }, type);
}

/** One loop variable, or several as a pattern. */
export function patternOf(tokens: Tokens, range: Range): Code {
  const inner = (tokens.is(range[0], "(") && tokens.within(range[0])) || range;
  const names = tokens.split(inner).map((name) => tokens.span(name));
  return names.length === 1 ? names : code`[${commaSeparated(names)}]`;
}

/** A Python loop's iterable, in a form that `for...of` accepts. */
export function iterableOf(file: Words, [from, to]: Range): Code {
  const { tokens } = file;
  const method = tokens.at(to - 3);
  const isView =
    tokens.is(to - 2, "(") && method.kind === "member" && /^(items|keys|values)$/.test(method.text);
  const dictionary: Range = [from, isView ? to - 4 : to];
  const sort = file.sortOf(dictionary);
  const view = isView ? method.text.replace("items", "entries") : "keys";
  if (sort === "map") return code`${tokens.operand(dictionary)}.${view}()`;
  return sort === "record" || view === "entries"
    ? code`Object.${view}(${tokens.span(dictionary)})`
    : tokens.operand([from, to]);
}

/** The head of a loop over Python's `range(…)`, if the range of tokens is such a call. */
export function countingHead(file: Words, variable: string, [from, to]: Range): Code | undefined {
  const { tokens } = file;
  const inner = tokens.is(from, "range") && tokens.next(from + 1) === to && tokens.within(from + 1);
  const given = inner ? tokens.split(inner) : [];
  const [start, stop, step] = given.length === 1 ? [undefined, ...given] : given;
  if (!stop || file.declares("range")) return undefined;
  return countingLoop(file, { variable, start, stop, step });
}

interface Counting {
  readonly variable: string;
  readonly start?: Range | undefined;
  readonly stop: Range;
  /** The code for `stop`. Default: the student's. */
  readonly bound?: Code | undefined;
  readonly step?: Range | undefined;
}

/** The head of a counting loop. Python and Go evaluate its bound once, and so does this form. */
export function countingLoop(file: Words, counting: Counting): Code {
  const { tokens } = file;
  const { variable, start, stop, step, bound = tokens.span(stop) } = counting;
  const i = variable === "_" ? file.unusedName("i", "j", "k", "round") : variable;
  const comparison = step && tokens.is(step[0], "-") ? ">" : "<";
  const change = step ? code`${i} += ${tokens.span(step)}` : `${i}++`;
  const first = start ? tokens.span(start) : "0";
  const end = file.mayChange(stop) ? file.unusedName("end", "stop", "bound") : undefined;
  const boundDeclaration = end ? code`, ${end} = ${bound}` : "";
  return code`for (let ${i} = ${first}${boundDeclaration}; ${i} ${comparison} ${end ?? bound}; ${change})`;
}

/**
 * A template literal for a format string.
 * @param places matches the places in the string that take a value
 * @param values the values for them, in order
 */
export function templateFor(quoted: string, places: RegExp, values: readonly Code[]): Code {
  const parts = quoted.slice(1, -1).replaceAll("`", "\\`").split(places);
  const filled = parts.map((part, index) =>
    index === 0 ? part : ["${", values[index - 1] ?? "…", "}", part],
  );
  // A value without a place has a format that is not known here, such as `%.2f`.
  return ["`", filled, values.length < parts.length ? "" : "…", "`"];
}

/** The places in a format string of Go's `fmt` and of Python's `%`. */
export const percentPlaces = /%[+#]?[sdvqwfrt]/;
