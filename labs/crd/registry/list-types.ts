import {
  deepEqual,
  fieldChild,
  fieldDuplicate,
  fieldInvalid,
  fieldKey,
  type FieldError,
  type JSONSchemaProps,
} from "@reconcile/api";
import { isObject } from "../solution/schema";

/** Items that a list has twice, though its `x-kubernetes-list-type` forbids it: apiextensions-apiserver pkg/apiserver/schema/listtype. */
export function listTypeErrors(
  path: string,
  value: unknown,
  schema: JSONSchemaProps = {},
): FieldError[] {
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    return [
      ...repeatedItems(path, items, schema),
      ...items.flatMap((item, i) => listTypeErrors(fieldKey(path, i), item, schema.items)),
    ];
  }
  if (!isObject(value)) return [];
  const { properties = {}, additionalProperties } = schema;
  return Object.entries(value).flatMap(([name, inner]) => [
    ...(typeof additionalProperties === "object"
      ? listTypeErrors(fieldKey(path, name), inner, additionalProperties)
      : []),
    ...(Object.hasOwn(properties, name)
      ? listTypeErrors(fieldChild(path, name), inner, properties[name])
      : []),
  ]);
}

function repeatedItems(
  path: string,
  items: readonly unknown[],
  schema: JSONSchemaProps,
): FieldError[] {
  const type = schema["x-kubernetes-list-type"];
  if (type === "set")
    return repeated(items).map((i) => fieldDuplicate(fieldKey(path, i), items[i]));
  if (type !== "map") return [];
  const odd = items.findIndex((item) => item !== null && !isObject(item));
  if (odd >= 0) {
    return [
      fieldInvalid(
        fieldKey(path, odd),
        items[odd],
        "must be an object for an array of list-type map",
      ),
    ];
  }
  const names = schema["x-kubernetes-list-map-keys"] ?? [];
  // A key that is missing is left out, which differs from null.
  const keys = items.map((item) =>
    Object.fromEntries(
      names.flatMap((name) =>
        isObject(item) && Object.hasOwn(item, name) ? [[name, item[name]]] : [],
      ),
    ),
  );
  return repeated(keys).map((i) => fieldDuplicate(fieldKey(path, i), keys[i]));
}

/** Where each value that occurs more than once stands for the second time. */
function repeated(values: readonly unknown[]): number[] {
  return values.flatMap((value, i) =>
    values.slice(0, i).filter((before) => deepEqual(before, value)).length === 1 ? [i] : [],
  );
}
