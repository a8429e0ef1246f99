// Go's rules for truthiness and for printing values.
import { isMap } from "./strategic";

/** False, 0, "", nil, an empty list and an empty map are false. Everything else is true. */
export function isTrue(value: unknown): boolean {
  return typeof value === "object" && value !== null
    ? Object.keys(value).length > 0
    : Boolean(value);
}

export function isNil(value: unknown): value is null | undefined {
  return value === null || value === undefined;
}

export function compare<T>(a: T, b: T): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

export function kindOf(value: unknown): string {
  if (isNil(value)) return "invalid";
  if (typeof value === "object") return Array.isArray(value) ? "slice" : "map";
  if (typeof value === "bigint") return "int";
  if (typeof value === "number") return "float64";
  return typeof value === "boolean" ? "bool" : "string";
}

export function typeOf(value: unknown): string {
  const kind = kindOf(value);
  return (
    { invalid: "<nil>", slice: "[]interface {}", map: "map[string]interface {}" }[kind] ?? kind
  );
}

export function bytesOf(text: string): number[] {
  return (encodeURIComponent(text).match(/%..|./g) ?? []).map((part) =>
    part.length > 1 ? parseInt(part.slice(1), 16) : part.charCodeAt(0),
  );
}

export const hexOf = (byte: number): string => byte.toString(16).padStart(2, "0");
const exponential = (value: number, digits?: number) =>
  value.toExponential(digits).replace(/e([+-])(\d)$/, "e$10$2");

/** A value as Go prints it: `[a b]`, `map[k:v]`, `1e+06`. */
export function show(value: unknown): string {
  if (isNil(value)) return "<nil>";
  if (isMap(value) && typeof value["String"] === "function") return String(value["String"]());
  if (typeof value === "object") return showEach(value, show);
  if (
    typeof value === "number" &&
    value !== 0 &&
    (Math.abs(value) >= 1e6 || Math.abs(value) < 1e-4)
  )
    return exponential(value);
  return String(value);
}

function showEach(value: object, print: (item: unknown) => string): string {
  if (!isMap(value)) return `[${Object.values(value).map(print).join(" ")}]`;
  const entries = Object.keys(value)
    .sort()
    .map((key) => `${print(key)}:${print(value[key])}`);
  return `map[${entries.join(" ")}]`;
}

export function quote(text: string): string {
  return JSON.stringify(text).replace(/\\(?:u00(..)|.)/g, (escape, code?: string) =>
    code === undefined ? escape : ({ "07": "\\a", "0b": "\\v" }[code] ?? `\\x${code}`),
  );
}

const escapes: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  e: "\x1b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
  0: "\0",
};

export function unescape(text: string): string {
  return text.replace(/\\(x\w{2}|u\w{4}|U\w{8}|[0-7]{3}|.)/g, (escape, code: string) => {
    if (code.length > 1)
      return String.fromCodePoint(
        /^\d/.test(code) ? parseInt(code, 8) : parseInt(code.slice(1), 16),
      );
    if (!(code in escapes) && !`"'\\/ `.includes(code)) throw new Error(`unknown escape ${escape}`);
    return escapes[code] ?? code;
  });
}

function format(verb: string, value: unknown, precision?: number): string {
  if (verb === "v") return show(value);
  if (verb === "T") return typeOf(value);
  if (isNil(value)) return `%!${verb}(<nil>)`;
  if (typeof value === "object") return showEach(value, (item) => format(verb, item, precision));
  if (typeof value === "string") {
    if (verb === "s") return value.slice(0, precision);
    if (verb === "q") return quote(value);
    if (verb === "x") return bytesOf(value).map(hexOf).join("");
  } else if (typeof value === "bigint") {
    const radix = { d: 10, x: 16, o: 8, b: 2 }[verb];
    if (radix !== undefined) return value.toString(radix);
    if (verb === "X") return value.toString(16).toUpperCase();
    if (verb === "c") return String.fromCodePoint(Number(value));
  } else if (typeof value === "number") {
    if (verb === "f") return fixed(value, precision ?? 6);
    if (verb === "e") return exponential(value, precision ?? 6);
    if (verb === "g") return show(Number(value.toPrecision(precision)));
  } else if (verb === "t") return show(value);
  return `%!${verb}(${typeOf(value)}=${show(value)})`;
}

/** Go rounds an exact tie to the even digit, while JavaScript rounds it up. */
function fixed(value: number, digits: number): string {
  const tie = /^(.*[02468])\.?50{29}$/.exec(value.toFixed(digits + 30));
  return tie?.[1] ?? value.toFixed(digits);
}

export function sprintf(pattern: string, ...args: unknown[]): string {
  const text = pattern.replace(
    /%([-+0 #]*)(\d*)(\.\d*)?([a-zA-Z%])/g,
    (_, flags: string, width: string, digits: string | undefined, verb: string) => {
      if (verb === "%") return "%";
      if (args.length === 0) return `%!${verb}(MISSING)`;
      let field = format(
        verb,
        args.shift(),
        digits === undefined ? undefined : Number(digits.slice(1)),
      );
      if (flags.includes("+") && "def".includes(verb)) field = field.replace(/^\d/, "+$&");
      if (flags.includes("-")) return field.padEnd(Number(width));
      if (!flags.includes("0")) return field.padStart(Number(width));
      return field.padStart(Number(width), "0").replace(/^(0+)([+-])/, "$2$1");
    },
  );
  const extra = args.map((arg) => `${typeOf(arg)}=${show(arg)}`).join(", ");
  return extra === "" ? text : `${text}%!(EXTRA ${extra})`;
}

export function toJson(value: unknown, step = "", margin = step && "\n"): string {
  if (typeof value === "bigint") return String(value);
  if (typeof value !== "object" || value === null) return JSON.stringify(value ?? null);
  const inner = (item: unknown) => toJson(item, step, margin + step);
  const items = isMap(value)
    ? Object.keys(value)
        .sort()
        .map((key) => `${inner(key)}:${step && " "}${inner(value[key])}`)
    : Object.values(value).map(inner);
  const body =
    items.map((item) => margin + step + item).join(",") + (items.length > 0 ? margin : "");
  return isMap(value) ? `{${body}}` : `[${body}]`;
}
