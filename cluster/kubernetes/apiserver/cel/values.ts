// How the values of a custom resource look to CEL (k8s.io/apiserver/pkg/cel/common).
import type { JSONSchemaProps } from "@reconcile/api";
import { isMap } from "@/labs/world/patch/strategic";
import { dateAt, parseTime } from "@/cluster/basics/time";

const escapes: Readonly<Record<string, string>> = {
  __: "__underscores__",
  ".": "__dot__",
  "-": "__dash__",
  "/": "__slash__",
};

const escaped = (name: string) => name.replace(/__|[-./]/g, (text) => escapes[text]!);

const text: JSONSchemaProps = { type: "string" };

/** The fields that a rule may select, keyed by their name in the object. */
function propertiesOf(schema: JSONSchemaProps): [name: string, schema: JSONSchemaProps][] {
  const metadata = { type: "object", properties: { name: text, generateName: text } };
  const given = schema["x-kubernetes-embedded-resource"] && {
    apiVersion: text,
    kind: text,
    metadata,
  };
  return Object.entries({ ...schema.properties, ...given });
}

export const valuesOf = ({ additionalProperties }: JSONSchemaProps) =>
  typeof additionalProperties === "object" ? additionalProperties : undefined;

/** The schema of a field, by its name in a rule. */
export const fieldOf = (schema: JSONSchemaProps, name: string) =>
  valuesOf(schema) ?? propertiesOf(schema).find(([one]) => escaped(one) === name)?.[1];

/** CEL's name for the type of a scalar. */
export function scalarTypeOf({ type = "", format = "" }: JSONSchemaProps): string | undefined {
  if (type === "string" && ["date", "date-time", "duration", "byte"].includes(format))
    return undefined;
  return { string: "string", integer: "int", number: "double", boolean: "bool" }[type];
}

export function toCel(
  value: unknown,
  schema: JSONSchemaProps,
  durationOf: (text: string) => unknown,
): unknown {
  const convert = (inner: unknown, innerSchema: JSONSchemaProps = {}) =>
    toCel(inner, innerSchema, durationOf);
  if (typeof value === "number")
    return schema.type !== "number" && Number.isInteger(value) ? BigInt(value) : value;
  if (typeof value === "string" && schema.format === "duration") return durationOf(value);
  if (typeof value === "string" && /^date(-time)?$/.test(schema.format ?? ""))
    return dateAt(parseTime(schema.format === "date" ? `${value}T00:00:00Z` : value.toUpperCase()));
  if (Array.isArray(value)) return value.map((item) => convert(item, schema.items));
  if (!isMap(value) || value instanceof Map) return value;
  if (schema.type === undefined || valuesOf(schema)) {
    return new Map(
      Object.keys(value)
        .sort()
        .map((key) => [key, convert(value[key], valuesOf(schema))]),
    );
  }
  return new Map(
    propertiesOf(schema)
      .filter(([name]) => Object.hasOwn(value, name) && (value[name] ?? null) !== null)
      .map(([name, property]) => [escaped(name), convert(value[name], property)]),
  );
}
