import { deepEqual, parseQuantity } from "@reconcile/api";
import { isMap } from "@/labs/world/patch/strategic";
import { messageOf } from "@/lib/contract/message-of";
import { dateAt, parseTime } from "@/cluster/basics/time";
import {
  propertyOf,
  referenceIn,
  referenceTo,
  resolve,
  typeNameOf,
  type Schema,
  type Schemas,
} from "./schema";

/** A value that Go could not unmarshal. The message is Go's. */
export class DecodingError extends Error {}

export interface Decoded<T> {
  readonly value: T;
  /** The paths of the fields that were dropped because the schema doesn't have them. */
  readonly unknown: readonly string[];
}

/** Where a value is. */
interface Place {
  /** `spec.containers[0].name` */
  readonly path: string;
  /** The innermost Go struct. */
  readonly struct: string;
  /** The path without indexes and map keys, as Go's errors have it. */
  readonly fields: string;
}

const zeroValues: Readonly<Record<string, unknown>> = {
  string: "",
  integer: 0,
  number: 0,
  boolean: false,
};

/**
 * Does what a round trip through Go's typed structs does upstream: rejects values of the wrong type, drops nulls, unknown
 * fields and empty optional fields, adds the fields that Go always writes, and makes quantities and times canonical.
 * @throws DecodingError
 */
export function decode<T>(object: T, schema: Schema, schemas: Schemas): Decoded<T> {
  const unknown: string[] = [];

  function valueOf(value: unknown, declared: Schema, place: Place): unknown {
    const name = typeNameOf(declared);
    const {
      type,
      format,
      items = {},
      properties,
      additionalProperties,
    } = resolve(declared, schemas);
    const mismatch = (goType = goTypeOf(declared)) => unmarshalError(value, place, goType);

    if (name === "Quantity") return quantityOf(value ?? 0);
    if (name === "IntOrString") {
      return typeof value === "string"
        ? value
        : valueOf(value, { type: "integer", format: "int32" }, place);
    }
    if (name?.startsWith("JSONSchemaPropsOr") && isMap(value))
      return valueOf(value, referenceTo(referenceIn(declared)!.replace(/Or\w+$/, "")), place);
    if (type === undefined) return value;

    value ??= type === "array" ? [] : (zeroValues[type] ?? {});
    if (type === "array") {
      if (!Array.isArray(value)) throw mismatch();
      return value.map((item, i) =>
        valueOf(item, items, { ...place, path: `${place.path}[${i}]` }),
      );
    }

    if (type === "object") {
      if (!isMap(value)) throw mismatch();
      if (properties)
        return structOf(value, resolve(declared, schemas), { ...place, struct: name ?? "" });
      return Object.fromEntries(
        Object.entries(value).map(([key, one]) => [
          key,
          valueOf(one, additionalProperties ?? {}, { ...place, path: `${place.path}.${key}` }),
        ]),
      );
    }

    if (type === "integer" ? !fitsIn(format, value) : typeof value !== type)
      throw mismatch(format === "date-time" ? "string" : undefined);
    if (format === "byte") return base64Of(value as string);
    return format === "date-time" ? timeOf(value as string, name === "MicroTime") : value;
  }

  function structOf(object: object, struct: Schema, place: Place): object {
    const result: Record<string, unknown> = {};
    const child = (name: string): Place => ({
      struct: place.struct,
      path: place.path ? `${place.path}.${name}` : name,
      fields: `${place.fields}.${name}`,
    });
    for (const [name, value] of Object.entries(object)) {
      const field = propertyOf(struct, name);
      if (value === undefined) continue;
      if (!field) unknown.push(child(name).path);
      else if (value !== null) {
        const decoded = valueOf(value, field, child(name));
        if (!isOmitted(decoded, field)) result[name] = decoded;
      }
    }
    for (const [name, field] of Object.entries(struct.properties ?? {})) {
      if (!Object.hasOwn(result, name) && isAlwaysWritten(name, field, struct))
        result[name] = valueOf(undefined, field, child(name));
    }
    return result;
  }

  return { value: valueOf(object, schema, { path: "", struct: "", fields: "" }) as T, unknown };
}

/** Go's `omitempty`. */
function isOmitted(value: unknown, field: Schema): boolean {
  if (field["x-go-pointer"] || referenceIn(field) || field.type === undefined) return false;
  return typeof value === "object" ? Object.keys(value as object).length === 0 : !value;
}

function isAlwaysWritten(name: string, field: Schema, { required }: Schema): boolean {
  if (field["x-go-pointer"]) return false;
  if (field.items) return required?.includes(name) ?? false;
  return field.default !== undefined && (!field.default || isMap(field.default));
}

function fitsIn(format: string | undefined, value: unknown): boolean {
  const limit = format === "int32" ? 0x8000_0000 : 0x8000_0000_0000_0000;
  return Number.isInteger(value) && (value as number) >= -limit && (value as number) < limit;
}

function goTypeOf(schema: Schema): string {
  const { type = "", format, items, additionalProperties } = schema;
  const named = schema["x-go-type"] ?? referenceIn(schema)?.split(".").slice(-2).join(".");
  if (named) return named;
  if (items) return `[]${goTypeOf(items)}`;
  if (additionalProperties) return `map[string]${goTypeOf(additionalProperties)}`;
  if (format === "byte") return "[]uint8";
  return { boolean: "bool", number: "float64", integer: format }[type] ?? type;
}

function unmarshalError(value: unknown, { struct, fields }: Place, goType: string): DecodingError {
  const type = Array.isArray(value) ? "array" : (typeof value).replace("boolean", "bool");
  const found = type === "number" && goType.startsWith("int") ? `number ${String(value)}` : type;
  const target = fields ? `struct field ${struct}${fields}` : "value";
  return new DecodingError(`json: cannot unmarshal ${found} into Go ${target} of type ${goType}`);
}

function quantityOf(value: unknown): string {
  try {
    return parseQuantity(
      typeof value === "string" ? value.trim() : JSON.stringify(value),
    ).toString();
  } catch (error) {
    throw new DecodingError(messageOf(error));
  }
}

function base64Of(text: string): string {
  const plain = text.replace(/[\r\n]/g, "");
  const digits = /^[A-Za-z\d+/]*/.exec(plain)![0].length;
  const padding = ["", undefined, "==", "="][digits % 4];
  if (plain.slice(digits) === padding) return plain;
  const isPadded = padding && plain.startsWith(padding, digits);
  const position =
    digits === plain.length ? digits - (digits % 4) : digits + (isPadded ? padding.length : 0);
  throw new DecodingError(`illegal base64 data at input byte ${position}`);
}

/** The pieces of Go's layout for RFC 3339, each with what it matches. */
const layout: readonly (readonly [string, RegExp])[] = [
  ["2006", /^\d{4}/],
  ["-", /^-/],
  ["01", /^(0[1-9]|1[0-2])/],
  ["-", /^-/],
  ["02", /^(0[1-9]|[12]\d|3[01])/],
  ["T", /^T/],
  ["15", /^([01]\d|2[0-3])/],
  [":", /^:/],
  ["04", /^[0-5]\d/],
  [":", /^:/],
  ["05", /^[0-5]\d/],
];

function timeOf(text: string, hasMicroseconds: boolean): string {
  const pieces = [
    ...layout,
    hasMicroseconds ? ([".000000", /^\.\d{6}/] as const) : (["", /^(\.\d+)?/] as const),
    ["Z07:00", /^(Z|[-+]([01]\d|2[0-3]):[0-5]\d)$/] as const,
  ];
  let rest = text;
  for (const [piece, pattern] of pieces) {
    if (!pattern.test(rest)) {
      throw new DecodingError(
        `parsing time "${text}" as "${pieces.map(([one]) => one).join("")}": cannot parse "${rest}" as "${piece}"`,
      );
    }
    rest = rest.replace(pattern, "");
  }
  const fraction = /\.\d+/.exec(text)?.[0] ?? "";
  const time = parseTime(text.replace(fraction, ""));
  if (Number.isNaN(time)) throw new DecodingError(`parsing time "${text}": day out of range`);
  return dateAt(time)
    .toISOString()
    .replace(".000", hasMicroseconds ? fraction : "");
}

/**
 * Takes back what decoding alone has changed. The cluster's own components write objects that were never decoded, and a
 * user who adds a label to one must not be told that its immutable spec differs.
 * @param before `stored`, decoded
 */
export function keepingStored(value: unknown, before: unknown, stored: unknown): unknown {
  if (deepEqual(value, before)) return stored;
  if (Array.isArray(value) && Array.isArray(before) && Array.isArray(stored))
    return value.map((item, i) => keepingStored(item, before[i], stored[i]));
  if (!isMap(value) || !isMap(before) || !isMap(stored)) return value;
  const own = (object: Record<string, unknown>, key: string) =>
    Object.hasOwn(object, key) ? object[key] : undefined;
  return Object.fromEntries(
    Object.keys({ ...stored, ...value })
      .map((key) => [key, keepingStored(own(value, key), own(before, key), own(stored, key))])
      .filter(([, one]) => one !== undefined),
  );
}
