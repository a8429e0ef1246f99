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
