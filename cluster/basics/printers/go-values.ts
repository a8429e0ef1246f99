/** JSON values as Go's `fmt` prints them. */
import { isMap } from "@/labs/world/patch/strategic";

/** A float is compared only with other floats, even if it is a whole number. */
export class Float {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}

const sortedEntries = (map: object): [string, unknown][] =>
  Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1));

/** The format `%T`. */
export function goTypeOf(value: unknown): string {
  if (value instanceof Float) return "float64";
  if (typeof value === "number") return Number.isInteger(value) ? "int64" : "float64";
  if (typeof value === "boolean") return "bool";
  if (typeof value === "string") return "string";
  return Array.isArray(value) ? "[]interface {}" : "map[string]interface {}";
}

/** The format `%v`. */
export function goText(value: unknown, nil = "<nil>"): string {
  if (value instanceof Float) return String(value.value);
  if (Array.isArray(value)) return `[${value.map((item) => goText(item, nil)).join(" ")}]`;
  if (!isMap(value)) return value === null ? nil : String(value);
  const entries = sortedEntries(value).map(([key, item]) => `${key}:${goText(item, nil)}`);
  return `map[${entries.join(" ")}]`;
}

/** The format `%#v`. */
export function goSyntax(value: unknown): string {
  if (value === null) return "interface {}(nil)";
  if (typeof value !== "object") return JSON.stringify(value);
  const items = Array.isArray(value)
    ? value.map(goSyntax)
    : sortedEntries(value).map(([key, item]) => `${JSON.stringify(key)}:${goSyntax(item)}`);
  return `${goTypeOf(value)}{${items.join(", ")}}`;
}
