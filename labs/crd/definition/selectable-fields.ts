import {
  fieldChild,
  fieldDuplicate,
  fieldInvalid,
  fieldKey,
  fieldRequired,
  type FieldError,
  type JSONSchemaProps,
  type SelectableField,
} from "@reconcile/api";

export const maxSelectableFields = 8;

/** Follows a path such as `.spec.color` or `.spec['color']` through a schema: apiextensions-apiserver pkg/apiserver/schema/cel, ValidFieldPath. */
export function schemaAt(schema: JSONSchemaProps, path: string): JSONSchemaProps | undefined {
  const step = /\.([^.[\]']+|'(?:[^'\\]|\\.)*')|\['((?:[^'\\]|\\.)*)'\]/y;
  let here: JSONSchemaProps | undefined = schema;
  while (step.lastIndex < path.length) {
    const found = step.exec(path);
    if (found === null) return undefined;
    const name = (found[1] ?? found[2] ?? "").replace(/\\(.)/g, "$1");
    const { properties = {}, additionalProperties }: JSONSchemaProps = here;
    if (Object.keys(properties).length > 0)
      here = Object.hasOwn(properties, name) ? properties[name] : undefined;
    else here = typeof additionalProperties === "object" ? additionalProperties : undefined;
    if (here === undefined) return undefined;
  }
  return here;
}

/** What is wrong with the fields that a version wants to be selected by. */
export function selectableFieldErrors(
  path: string,
  fields: readonly SelectableField[],
  schema: JSONSchemaProps | undefined,
  mayBeTooMany: boolean,
): FieldError[] {
  if (fields.length === 0) return [];
  if (schema === undefined)
    return [fieldInvalid(path, "", "may only be set when a schema is included")];
  const seen = new Set<string>();
  const found: FieldError[] = [];
  fields.forEach(({ jsonPath = "" }, i) => {
    const here = fieldChild(fieldKey(path, i), "jsonPath");
    if (jsonPath === "") return found.push(fieldRequired(here));
    const target = jsonPath.includes("[") ? undefined : schemaAt(schema, jsonPath);
    if (target === undefined) {
      return found.push(
        fieldInvalid(here, jsonPath, "is an invalid path: does not refer to a valid field"),
      );
    }
    if (/^\.metadata(\.|$)/.test(jsonPath))
      found.push(fieldInvalid(here, jsonPath, "must not point to fields in metadata"));
    if (!["string", "boolean", "integer"].includes(target.type ?? "")) {
      found.push(
        fieldInvalid(
          here,
          jsonPath,
          "must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.",
        ),
      );
    }
    if (seen.has(jsonPath)) found.push(fieldDuplicate(here, jsonPath));
    return seen.add(jsonPath);
  });
  if (seen.size > maxSelectableFields && !mayBeTooMany) {
    found.push({
      type: "FieldValueTooMany",
      field: path,
      badValue: seen.size,
      detail: `must have at most ${maxSelectableFields} items`,
    });
  }
  return found;
}
