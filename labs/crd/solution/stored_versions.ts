import {
  fieldInvalid,
  fieldKey,
  type CustomResourceDefinitionVersion,
  type FieldError,
} from "@reconcile/api";

/**
 * Returns the new `status.storedVersions` after the CRD's versions change. It lists every version
 * in which etcd may hold objects.
 */
export function storedVersionsAfter(
  storedVersions: readonly string[],
  versions: readonly CustomResourceDefinitionVersion[],
): string[] {
  const storage = versions.find((version) => version.storage)?.name;
  return storage === undefined || storedVersions.includes(storage)
    ? [...storedVersions]
    : [...storedVersions, storage];
}

/**
 * Validates `status.storedVersions` against `spec.versions`. Every version that etcd may hold must
 * still be defined (apiextensions-apiserver, pkg/apis/apiextensions/validation,
 * ValidateCustomResourceDefinitionStoredVersions).
 */
export function storedVersionsErrors(
  path: string,
  storedVersions: readonly string[],
  versions: readonly Pick<CustomResourceDefinitionVersion, "name" | "storage">[],
): FieldError[] {
  if (storedVersions.length === 0)
    return [fieldInvalid(path, storedVersions, "must have at least one stored version")];
  return [
    ...versions
      .filter(({ name, storage }) => storage && !storedVersions.includes(name))
      .map(({ name }) =>
        fieldInvalid(path, storedVersions, `must have the storage version ${name}`),
      ),
    ...storedVersions.flatMap((stored, i) =>
      versions.some(({ name }) => name === stored)
        ? []
        : [
            fieldInvalid(
              fieldKey(path, i),
              stored,
              `missing from spec.versions; ${stored} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${stored} and removes ${stored} from status.storedVersions`,
            ),
          ],
    ),
  ];
}
