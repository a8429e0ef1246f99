import {
  isDeletedFinalStateUnknown,
  type DeletedFinalStateUnknown,
  type Pod,
} from "@reconcile/api";

/** Returns the fields of a pod or a tombstone that a listed call shows. */
export function summarizePod(object: Pod | DeletedFinalStateUnknown<Pod>): object {
  if (isDeletedFinalStateUnknown(object))
    return { key: object.key, obj: object.obj && summarizePod(object.obj) };
  const { name, resourceVersion, uid, deletionTimestamp } = object.metadata ?? {};
  return { name: name || undefined, version: resourceVersion, uid, deletionTimestamp };
}
