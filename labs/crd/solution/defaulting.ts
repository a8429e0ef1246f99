import { deepCopy, type JSONSchemaProps } from "@reconcile/api";
import { isObject, schemaOf } from "./schema";

/**
 * Removes the fields that are null although they are not nullable and have no default
 * (apiextensions-apiserver, pkg/apiserver/schema/defaulting/prunenulls.go).
 */
export function dropNulls(value: unknown, schema: JSONSchemaProps | undefined): void {
  if (Array.isArray(value)) value.forEach((item) => dropNulls(item, schema?.items));
  if (!isObject(value)) return;
  for (const [field, inner] of Object.entries(value)) {
    const known = schemaOf(schema ?? {}, field);
    if (inner === null && known && !known.nullable && !hasDefault(known)) delete value[field];
    else dropNulls(inner, known);
  }
}

/**
 * Applies defaults to the fields that are missing, or that are null but not nullable
 * (pkg/apiserver/schema/defaulting/algorithm.go).
 */
export function applyDefaults(value: unknown, schema: JSONSchemaProps | undefined): void {
  if (schema === undefined) return;
  if (Array.isArray(value)) {
    value.forEach((item, i) => {
      if (lacks(item, schema.items)) value[i] = deepCopy(schema.items?.default);
      applyDefaults(value[i], schema.items);
    });
  }
  if (!isObject(value)) return;
  const fields = new Set([...Object.keys(schema.properties ?? {}), ...Object.keys(value)]);
  for (const field of fields) {
    const known = schemaOf(schema, field);
    if (lacks(value[field], known)) value[field] = deepCopy(known?.default);
    applyDefaults(value[field], known);
  }
}

/**
 * Whether the value needs its default: the schema has one, and the value is missing, or null but
 * not nullable.
 */
function lacks(value: unknown, schema: JSONSchemaProps | undefined): boolean {
  if (!hasDefault(schema)) return false;
  return value === undefined || (value === null && !schema?.nullable);
}

/** A default of null counts as no default. */
const hasDefault = (schema: JSONSchemaProps | undefined): boolean =>
  schema?.default !== undefined && schema.default !== null;
