import {
  fieldChild,
  fieldForbidden,
  fieldInvalid,
  fieldKey,
  fieldNotSupported,
  fieldRequired,
  type FieldError,
  type JSONSchemaProps,
} from "@reconcile/api";

/** What is wrong with a schema's `x-kubernetes-list-type` and `x-kubernetes-map-type`: apiextensions-apiserver pkg/apis/apiextensions/validation. */
export function topologyErrors(path: string, schema: JSONSchemaProps): FieldError[] {
  const { type } = schema;
  const mapType = schema["x-kubernetes-map-type"];
  const listType = schema["x-kubernetes-list-type"];
  const found = [
    ...typeErrors(path, type, mapType && "object", "x-kubernetes-map-type"),
    ...typeErrors(path, type, listType && "array", "x-kubernetes-list-type"),
  ];
  const known = (keyword: string, value: string | undefined, values: readonly string[]) => {
    if (value !== undefined && !values.includes(value))
      found.push(fieldNotSupported(fieldChild(path, keyword), value, values));
  };
  known("x-kubernetes-map-type", mapType, ["atomic", "granular"]);
  known("x-kubernetes-list-type", listType, ["atomic", "set", "map"]);
  if (listType === "map") found.push(...mapListErrors(path, schema));
  else if ((schema["x-kubernetes-list-map-keys"] ?? []).length > 0) {
    const field = fieldChild(path, "x-kubernetes-list-type");
    const detail = "must be map if x-kubernetes-list-map-keys is non-empty";
    found.push(
      listType === undefined ? fieldRequired(field, detail) : fieldInvalid(field, listType, detail),
    );
  }
  return found;
}

function typeErrors(
  path: string,
  type: string | undefined,
  needed: string | undefined,
  keyword: string,
): FieldError[] {
  if (!needed || type === needed) return [];
  const field = fieldChild(path, "type");
  const detail = `must be ${needed} if ${keyword} is specified`;
  return [type ? fieldInvalid(field, type, detail) : fieldRequired(field, detail)];
}

function mapListErrors(path: string, schema: JSONSchemaProps): FieldError[] {
  const { items } = schema;
  const keys = schema["x-kubernetes-list-map-keys"] ?? [];
  const keysPath = fieldChild(path, "x-kubernetes-list-map-keys");
  const itemsPath = fieldChild(path, "items");
  const found: FieldError[] = [];
  if (keys.length === 0)
    found.push(fieldRequired(keysPath, "must not be empty if x-kubernetes-list-type is map"));
  if (items === undefined) {
    found.push(fieldRequired(itemsPath, "must have a schema if x-kubernetes-list-type is map"));
  } else if (Array.isArray(items)) {
    found.push(
      fieldInvalid(
        itemsPath,
        items,
        "must only have a single schema if x-kubernetes-list-type is map",
      ),
    );
  } else if (items.type !== "object") {
    found.push(
      fieldInvalid(
        fieldChild(itemsPath, "type"),
        items.type ?? "",
        "must be object if parent array's x-kubernetes-list-type is map",
      ),
    );
  } else {
    keys.forEach((key, i) => {
      const property = items.properties?.[key];
      if (property === undefined) {
        found.push(fieldInvalid(keysPath, keys, "entries must all be names of item properties"));
      } else if (property.type === "array" || property.type === "object") {
        found.push(
          fieldInvalid(
            fieldChild(fieldKey(fieldChild(itemsPath, "properties"), key), "type"),
            property.type,
            "must be a scalar type if parent array's x-kubernetes-list-type is map",
          ),
        );
      }
      if (keys.indexOf(key) < i)
        found.push(fieldInvalid(keysPath, keys, "must not contain duplicate entries"));
    });
  }
  return found;
}

/** Items of a set count as one value each: they cannot be changed field by field. */
export function atomicSetErrors(path: string, schema: JSONSchemaProps): FieldError[] {
  const { items } = schema;
  if (schema["x-kubernetes-list-type"] !== "set" || items === undefined || Array.isArray(items))
    return [];
  const keyword =
    items.type === "array" && (items["x-kubernetes-list-type"] ?? "atomic") !== "atomic"
      ? "x-kubernetes-list-type"
      : items.type === "object" && items["x-kubernetes-map-type"] !== "atomic"
        ? "x-kubernetes-map-type"
        : undefined;
  return keyword === undefined
    ? []
    : [
        fieldInvalid(
          fieldChild(fieldChild(path, "items"), keyword),
          items[keyword],
          "must be atomic as item of a list with x-kubernetes-list-type=set",
        ),
      ];
}

/** Items of sets and maps are never null, and keys of maps are always there. */
export function listKeyErrors(path: string, schema: JSONSchemaProps): FieldError[] {
  const { items } = schema;
  const listType = schema["x-kubernetes-list-type"] ?? "";
  if (!["set", "map"].includes(listType) || items === undefined || Array.isArray(items)) return [];
  const found: FieldError[] = [];
  if (items.nullable) {
    found.push(
      fieldForbidden(
        fieldChild(fieldChild(path, "items"), "nullable"),
        `cannot be nullable when x-kubernetes-list-type is ${listType}`,
      ),
    );
  }
  for (const key of listType === "map" ? (schema["x-kubernetes-list-map-keys"] ?? []) : []) {
    const property = items.properties?.[key];
    if (property === undefined) continue;
    const keyPath = fieldKey(fieldChild(fieldChild(path, "items"), "properties"), key);
    const why = "this property is in x-kubernetes-list-map-keys, so it";
    if (!items.required?.includes(key) && property.default === undefined) {
      found.push(
        fieldRequired(
          fieldChild(keyPath, "default"),
          `${why} must have a default or be a required property`,
        ),
      );
    }
    if (property.nullable)
      found.push(fieldForbidden(fieldChild(keyPath, "nullable"), `${why} cannot be nullable`));
  }
  return found;
}
