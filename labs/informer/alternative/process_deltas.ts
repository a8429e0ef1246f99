import type { Deltas, ResourceEventHandler, Store } from "@reconcile/api";

export function processDeltas<T>(
  handler: ResourceEventHandler<T>,
  clientState: Store<T>,
  deltas: Deltas<T>,
  isInInitialList: boolean,
): void {
  for (const { type, object } of deltas) {
    if (type === "Deleted") {
      clientState.delete(object);
      void handler.onDelete(object);
      continue;
    }
    const old = clientState.get(object);
    clientState[old === undefined ? "add" : "update"](object);
    void (old === undefined
      ? handler.onAdd(object, isInInitialList)
      : handler.onUpdate(old, object));
  }
}
