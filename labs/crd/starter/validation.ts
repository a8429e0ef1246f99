import type { FieldError, JSONSchemaProps } from "@reconcile/api";

/**
 * Stage 3. Validates a value against a schema, and returns all the errors.
 *
 * @param path the value's field path, such as `spec.replicas`, or `""` for a whole object
 * @param old the value before the update, or undefined if there was none
 */
export function validateValue(
  path: string,
  value: unknown,
  schema: JSONSchemaProps,
  old?: unknown,
): FieldError[] {
  throw new Error("not written yet: validateValue");
}
