import { fieldChild, fieldKey, type JSONSchemaProps } from "@reconcile/api";
import { isObject, metaFields, schemaOf } from "./schema";

/**
 * Removes the fields that are not in the schema, at every depth, and returns their paths
 * (apiextensions-apiserver, pkg/apiserver/schema/pruning/algorithm.go). A Kubernetes object
 * (`isResourceRoot`, or `x-kubernetes-embedded-resource` in the schema) always keeps its
 * apiVersion, kind and metadata.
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
      // If a list preserves unknown fields, its items preserve them too.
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
