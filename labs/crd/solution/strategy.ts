import { deepCopy, deepEqual, type CustomResource } from "@reconcile/api";

/**
 * Sets a new object's generation to 1. With the status subresource, it also removes the status
 * (apiextensions-apiserver, pkg/registry/customresource/strategy.go).
 */
export function prepareForCreate(object: CustomResource, hasStatusSubresource: boolean): void {
  if (hasStatusSubresource) delete object.status;
  object.metadata = { ...object.metadata, generation: 1 };
}

/**
 * Increments the generation if anything outside `metadata` has changed. With the status
 * subresource, it first restores the old status.
 */
export function prepareForUpdate(
  object: CustomResource,
  old: CustomResource,
  hasStatusSubresource: boolean,
): void {
  if (hasStatusSubresource) takeStatus(object, old);
  const { metadata: _new, ...content } = object;
  const { metadata: _old, ...before } = old;
  const generation = old.metadata?.generation ?? 0;
  object.metadata = {
    ...object.metadata,
    generation: deepEqual(content, before) ? generation : generation + 1,
  };
}

/**
 * An update of the status subresource changes only the status, and never the generation
 * (status_strategy.go).
 */
export function prepareForStatusUpdate(object: CustomResource, old: CustomResource): void {
  const sent = { ...object };
  for (const field of Object.keys(object)) delete object[field];
  Object.assign(object, deepCopy(old));
  takeStatus(object, sent);
  // Keep the client's resourceVersion, because the storage needs it to detect a conflict.
  const { resourceVersion } = sent.metadata ?? {};
  object.metadata = { ...object.metadata, ...(resourceVersion && { resourceVersion }) };
}

function takeStatus(object: CustomResource, from: CustomResource): void {
  if (from.status === undefined) delete object.status;
  else object.status = from.status;
}
