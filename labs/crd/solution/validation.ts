import {
  deepEqual,
  fieldChild,
  fieldKey,
  fieldRequired,
  type FieldError,
  type JSONSchemaProps,
} from "@reconcile/api";
import { combinationErrors, enumError, keywordErrors, typeError, typeOf } from "./keywords";
import { isObject, schemaOf } from "./schema";

/**
 * Returns the value's validation errors (kube-openapi, pkg/validation/validate). A value that
 * equals `old` is skipped, so that existing objects can still be updated after the schema becomes
 * stricter. This is called ratcheting (apiextensions-apiserver,
 * pkg/apiserver/validation/ratcheting.go).
 */
export function validateValue(
  path: string,
  value: unknown,
  schema: JSONSchemaProps,
  old?: unknown,
): FieldError[] {
  if (old !== undefined && deepEqual(value, old)) return [];
  const found: FieldError[] = [];
  const types = typesOf(schema);
  const fits =
    types.length === 0 ||
    types.includes(typeOf(value)) ||
    (types.includes("number") && typeOf(value) === "integer") ||
    (value === null && schema.nullable === true);
  if (!fits) found.push(typeError(path, value, types));
  if (schema.enum !== undefined && !schema.enum.some((one) => deepEqual(one, value)))
    found.push(enumError(path, value, schema.enum));
  if (value === null) return found;
  found.push(...keywordErrors(path, value, schema));
  found.push(...combinationErrors(path, schema, (one) => validateValue(path, value, one)));
  if (Array.isArray(value) && schema.items !== undefined) {
    const { items } = schema;
    value.forEach((item: unknown, i) =>
      found.push(...validateValue(fieldKey(path, i), item, items, oldItem(item, schema, old))),
    );
  }
  if (isObject(value)) {
    for (const field of schema.required ?? [])
      if (!Object.hasOwn(value, field)) found.push(fieldRequired(fieldChild(path, field)));
    for (const [field, inner] of Object.entries(value)) {
      const known = schemaOf(schema, field);
      const before = isObject(old) ? old[field] : undefined;
      if (known !== undefined)
        found.push(...validateValue(fieldChild(path, field), inner, known, before));
    }
  }
  return found;
}

function typesOf({ type, ...schema }: JSONSchemaProps): readonly string[] {
  if (schema["x-kubernetes-int-or-string"]) return ["integer", "string"];
  return type === undefined ? [] : [type];
}

/**
 * Finds the previous version of this item in the old list. That is possible only in a list with map
 * keys.
 */
function oldItem(item: unknown, schema: JSONSchemaProps, old: unknown): unknown {
  const keys = schema["x-kubernetes-list-map-keys"];
  if (keys === undefined || !Array.isArray(old) || !isObject(item)) return undefined;
  return old.find((one) => isObject(one) && keys.every((key) => deepEqual(one[key], item[key])));
}
