import { deepCopy, type JSONSchemaProps } from "@reconcile/api";
import { isObject, schemaOf } from "./schema";

/** Stage 2. Fills in missing fields with the schema's defaults, in place. */
export function applyDefaults(value: unknown, schema: JSONSchemaProps | undefined): void {
  throw new Error("not written yet: applyDefaults");
}

/** Stage 2. Removes null fields that are not nullable and have no default, in place. */
export function dropNulls(value: unknown, schema: JSONSchemaProps | undefined): void {
  throw new Error("not written yet: dropNulls");
}
