import type { Deltas, ResourceEventHandler, Store } from "@reconcile/api";

/**
 * Applies each delta to the store, and notifies the handler after each one
 * (tools/cache/controller.go).
 */
export function processDeltas<T>(
  handler: ResourceEventHandler<T>,
  clientState: Store<T>,
  deltas: Deltas<T>,
  isInInitialList: boolean,
): void {
  for (const delta of deltas) {
    if (delta.type === "Deleted") {
      clientState.delete(delta.object);
      void handler.onDelete(delta.object);
      continue;
    }
    // The delta's type only says how the change was reported. The store decides whether it is an
    // add or an update.
    const old = clientState.get(delta.object);
    if (old === undefined) {
      clientState.add(delta.object);
      void handler.onAdd(delta.object, isInInitialList);
    } else {
      clientState.update(delta.object);
      void handler.onUpdate(old, delta.object);
    }
  }
}
