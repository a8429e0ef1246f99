import type { Deltas, ResourceEventHandler, Store } from "@reconcile/api";

/** Stage 14. Brings the store up to date, and tells the handler what happened to it. */
export function processDeltas<T>(
  handler: ResourceEventHandler<T>,
  clientState: Store<T>,
  deltas: Deltas<T>,
  isInInitialList: boolean,
): void {
  throw new Error("not written yet: processDeltas");
}
