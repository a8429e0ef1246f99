import { deepEqual, fieldChild, fieldKey, type JSONSchemaProps } from "@reconcile/api";

/** A JSON object, such as a custom resource or part of one. */
export interface JSONObject {
  [field: string]: unknown;
}

/** Whether a value is a JSON object: neither an array nor null. */
export function isObject(value: unknown): value is JSONObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** The fields that every Kubernetes object has. Schemas do not need to define them. */
export const metaFields: readonly string[] = ["apiVersion", "kind", "metadata"];

/**
 * Returns the schema of one field: its entry in `properties`, or `additionalProperties` if the
 * object is a map. Returns undefined for an unknown field.
 */
export function schemaOf(
  { properties = {}, additionalProperties }: JSONSchemaProps,
  field: string,
): JSONSchemaProps | undefined {
  if (Object.hasOwn(properties, field)) return properties[field];
  if (additionalProperties === undefined) return undefined;
  // A map whose values can be anything, including null.
  return typeof additionalProperties === "object" ? additionalProperties : { nullable: true };
}

/** A subschema of `allOf`, `anyOf`, `oneOf` or `not`, with its path, such as `spec.allOf[0]`. */
export interface Branch {
  readonly path: string;
  readonly schema: JSONSchemaProps;
}

/** Returns the subschemas of `allOf`, `anyOf`, `oneOf` and `not`. */
export function branchesOf(path: string, schema: JSONSchemaProps): Branch[] {
  const { not } = schema;
  return [
    ...(["allOf", "anyOf", "oneOf"] as const).flatMap((name) =>
      (schema[name] ?? []).map((branch, i) => ({
        path: fieldKey(fieldChild(path, name), i),
        schema: branch,
      })),
    ),
    ...(not === undefined ? [] : [{ path: fieldChild(path, "not"), schema: not }]),
  ];
}

/**
 * Returns the schema without `anyOf: [{ type: integer }, { type: string }]`, the only case in which
 * a subschema may set a type.
 */
export function withoutIntOrString({ anyOf, ...schema }: JSONSchemaProps): JSONSchemaProps {
  const [first, ...others] = schema.allOf ?? [];
  if (isIntOrString(first?.anyOf)) {
    const { anyOf: _, ...rest } = first ?? {};
    schema = { ...schema, allOf: [rest, ...others] };
  }
  return anyOf === undefined || isIntOrString(anyOf) ? schema : { ...schema, anyOf };
}

const isIntOrString = (anyOf: unknown): boolean =>
  deepEqual(anyOf, [{ type: "integer" }, { type: "string" }]);

const structure = [
  "type",
  "additionalProperties",
  "default",
  "title",
  "description",
  "nullable",
  "x-kubernetes-preserve-unknown-fields",
  "x-kubernetes-embedded-resource",
  "x-kubernetes-int-or-string",
  "x-kubernetes-list-map-keys",
  "x-kubernetes-list-type",
  "x-kubernetes-map-type",
  "x-kubernetes-validations",
] as const;

/**
 * Returns the schema's keywords that define structure instead of restricting values, such as
 * `["type", "default"]`.
 */
export function structureKeywords(schema: JSONSchemaProps): string[] {
  return structure.filter((keyword) => {
    const value = schema[keyword];
    if (keyword === "default") return value !== undefined && value !== null;
    return Array.isArray(value) ? value.length > 0 : Boolean(value);
  });
}
