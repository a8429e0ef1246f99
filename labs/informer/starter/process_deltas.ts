import type { Deltas, ResourceEventHandler, Store } from "@reconcile/api";

/** Stage 14. Applies each delta to the store, and calls the handler after each one. */
export function processDeltas<T>(
  handler: ResourceEventHandler<T>,
  clientState: Store<T>,
  deltas: Deltas<T>,
  isInInitialList: boolean,
): void {
  throw new Error("not written yet: processDeltas");
}
