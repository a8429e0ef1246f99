import { fieldChild, fieldKey, type JSONSchemaProps } from "@reconcile/api";
import { isObject, metaFields, schemaOf } from "./schema";

/**
 * Stage 1. Removes all fields that the schema does not define, in place. Returns their paths, such
 * as `spec.replica` or `spec.users[0].nam`.
 *
 * @param isResourceRoot whether the value is a whole Kubernetes object, which keeps its apiVersion,
 * kind and metadata
 */
export function prune(
  value: unknown,
  schema: JSONSchemaProps = {},
  isResourceRoot = false,
): string[] {
  throw new Error("not written yet: prune");
}
