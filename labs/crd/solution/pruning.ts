import { fieldChild, fieldKey, type JSONSchemaProps } from "@reconcile/api";
import { isObject, metaFields, schemaOf } from "./schema";

/**
 * Removes the fields that the schema does not know, at every depth, and returns their paths. Of an object of Kubernetes (`isResourceRoot`, or
 * `x-kubernetes-embedded-resource` in the schema) apiVersion, kind and metadata always stay. After apiextensions-apiserver
 * pkg/apiserver/schema/pruning/algorithm.go.
 */
export function prune(
  value: unknown,
  schema: JSONSchemaProps = {},
  isResourceRoot = false,
): string[] {
  const pruned: string[] = [];
  visit("", value, isResourceRoot ? { ...schema, "x-kubernetes-embedded-resource": true } : schema);
  // Upstream never reports a top-level apiVersion, kind or metadata as unknown, even when it removes them.
  return pruned.filter((path) => !metaFields.includes(path));

  function visit(
    path: string,
    value: unknown,
    schema: JSONSchemaProps = {},
    keepsUnknown = schema["x-kubernetes-preserve-unknown-fields"] === true,
  ): void {
    if (Array.isArray(value)) {
      // A list that keeps unknown fields keeps those of its items.
      value.forEach((item, i) =>
        visit(fieldKey(path, i), item, schema.items, keepsUnknown || undefined),
      );
    } else if (isObject(value)) {
      for (const [field, inner] of Object.entries(value)) {
        if (schema["x-kubernetes-embedded-resource"] && metaFields.includes(field)) continue;
        const known = schemaOf(schema, field);
        if (known !== undefined) visit(fieldChild(path, field), inner, known);
        else if (!keepsUnknown) {
          delete value[field];
          pruned.push(fieldChild(path, field));
        }
      }
    }
  }
}
