import {
  fieldChild,
  fieldForbidden,
  fieldInvalid,
  fieldKey,
  fieldRequired,
  type FieldError,
  type JSONSchemaProps,
} from "@reconcile/api";
import { branchesOf, structureKeywords, withoutIntOrString } from "./schema";

/**
 * Stage 4. Checks that a schema is structural, and returns all the errors.
 *
 * @param path the schema's field path, or `""` for a standalone schema
 * @param place whether the schema describes the root object, a field, or a list's items
 */
export function structuralErrors(
  path: string,
  schema: JSONSchemaProps,
  place: "root" | "field" | "item" = "root",
): FieldError[] {
  throw new Error("not written yet: structuralErrors");
}
