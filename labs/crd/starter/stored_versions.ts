import {
  fieldInvalid,
  fieldKey,
  type CustomResourceDefinitionVersion,
  type FieldError,
} from "@reconcile/api";

/**
 * Stage 5. Returns the new `status.storedVersions` after a CRD's versions change.
 *
 * @param storedVersions the list before the change
 */
export function storedVersionsAfter(
  storedVersions: readonly string[],
  versions: readonly CustomResourceDefinitionVersion[],
): string[] {
  throw new Error("not written yet: storedVersionsAfter");
}

/**
 * Stage 5. Checks a CRD's `versions` against `storedVersions`, the versions in which objects may
 * still be stored. Returns the errors.
 *
 * @param path the field path of `storedVersions`
 */
export function storedVersionsErrors(
  path: string,
  storedVersions: readonly string[],
  versions: readonly Pick<CustomResourceDefinitionVersion, "name" | "storage">[],
): FieldError[] {
  throw new Error("not written yet: storedVersionsErrors");
}
