import { deepCopy, deepEqual, type CustomResource } from "@reconcile/api";

/** Stage 6. Prepares a new object for storage, in place. */
export function prepareForCreate(object: CustomResource, hasStatusSubresource: boolean): void {
  throw new Error("not written yet: prepareForCreate");
}

/**
 * Stage 6. Prepares an updated object for storage, in place.
 *
 * @param object the object that the client sent
 * @param old the stored object, which must not be modified
 */
export function prepareForUpdate(
  object: CustomResource,
  old: CustomResource,
  hasStatusSubresource: boolean,
): void {
  throw new Error("not written yet: prepareForUpdate");
}

/**
 * Stage 6. Prepares an update to the status subresource (`PUT …/databases/main/status`), in place.
 */
export function prepareForStatusUpdate(object: CustomResource, old: CustomResource): void {
  throw new Error("not written yet: prepareForStatusUpdate");
}
