import {
  deepCopy,
  deepEqual,
  fieldChild,
  fieldErrorsText,
  fieldInvalid,
  fieldKey,
  type FieldError,
  type JSONSchemaProps,
} from "@reconcile/api";
import { embeddedResourceErrors, malformedMeta } from "../registry/embedded-resources";
import { prune } from "../solution/pruning";
import { isObject, metaFields, schemaOf } from "../solution/schema";
import { validateValue } from "../solution/validation";

/** Puts a value where it would stand in the object of Kubernetes around it. */
type Surround = (value: unknown) => unknown;

interface Around {
  /** The nearest object of Kubernetes. */
  readonly resource: JSONSchemaProps;
  readonly surround: Surround;
  readonly insideMeta: boolean;
}

/**
 * Whether the defaults of a structural schema are valid themselves, and have no fields that would be pruned at once: apiextensions-apiserver
 * pkg/apiserver/schema/defaulting/validation.go.
 */
export function defaultErrors(
  path: string,
  schema: JSONSchemaProps,
  mustBePruned: boolean,
): FieldError[] {
  return visit(path, schema, { resource: schema, surround: withTypeMeta, insideMeta: false }, true);

  function visit(
    path: string,
    schema: JSONSchemaProps,
    around: Around,
    isResource = schema["x-kubernetes-embedded-resource"] === true,
  ): FieldError[] {
    const here = isResource
      ? { resource: schema, surround: withTypeMeta, insideMeta: false }
      : around;
    const inside = (place: Surround, insideMeta: boolean): Around => ({
      ...here,
      surround: (value) => here.surround(place(value)),
      insideMeta,
    });
    const { items, properties = {} } = schema;
    return [
      ...errorsHere(fieldChild(path, "default"), schema, here, mustBePruned),
      ...(items === undefined
        ? []
        : visit(
            fieldChild(path, "items"),
            items,
            inside((value) => [value], here.insideMeta),
          )),
      ...Object.entries(properties).flatMap(([name, property]) =>
        visit(
          fieldKey(fieldChild(path, "properties"), name),
          property,
          inside(
            (value) => ({ [name]: value }),
            here.insideMeta || (isResource && metaFields.includes(name)),
          ),
        ),
      ),
    ];
  }
}

const withTypeMeta: Surround = (value) => ({
  apiVersion: "validation/v1",
  kind: "Validation",
  ...(value as object),
});

function errorsHere(
  path: string,
  schema: JSONSchemaProps,
  { resource, surround, insideMeta }: Around,
  mustBePruned: boolean,
): FieldError[] {
  const value = schema.default;
  if (value === undefined || value === null) return [];
  if (insideMeta) {
    const object = surround(deepCopy(value));
    const errors = [
      ...malformedErrors("", object, resource, true),
      ...embeddedResourceErrors("", object, resource, true),
    ];
    return errors.length > 0
      ? [fieldInvalid(path, value, `must result in valid metadata: ${fieldErrorsText(errors)}`)]
      : validateValue(path, value, schema);
  }
  const found: FieldError[] = [];
  const pruned = deepCopy(value);
  prune(pruned, schema);
  if (mustBePruned && !deepEqual(pruned, value))
    found.push(fieldInvalid(path, value, "must not have unknown fields"));
  const checks = [
    () => malformedErrors(path, value, schema).slice(0, 1),
    () => embeddedResourceErrors(path, value, schema),
    () => validateValue(path, value, schema),
  ];
  for (const check of checks) {
    const errors = check();
    if (errors.length > 0) return [...found, ...errors];
  }
  return found;
}

/** apiVersion, kind and metadata that no decoder could read. */
function malformedErrors(
  path: string,
  value: unknown,
  schema: JSONSchemaProps | undefined,
  isResource = schema?.["x-kubernetes-embedded-resource"] === true,
): FieldError[] {
  if (Array.isArray(value))
    return value.flatMap((item, i) => malformedErrors(fieldKey(path, i), item, schema?.items));
  if (!isObject(value)) return [];
  const found: FieldError[] = [];
  if (isResource) {
    for (const field of ["apiVersion", "kind"] as const) {
      if (Object.hasOwn(value, field) && typeof value[field] !== "string")
        found.push(fieldInvalid(fieldChild(path, field), value[field], "must be a string"));
    }
    const malformed = malformedMeta(value.metadata ?? null);
    if (malformed !== undefined)
      found.push(fieldInvalid(fieldChild(path, "metadata"), value.metadata, malformed));
  }
  return [
    ...found,
    ...Object.entries(value).flatMap(([field, inner]) =>
      malformedErrors(fieldChild(path, field), inner, schemaOf(schema ?? {}, field)),
    ),
  ];
}
