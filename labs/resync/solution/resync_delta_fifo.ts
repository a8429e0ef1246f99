import { DeltaFIFO } from "./delta_fifo";

/** Adds resync to the informer's queue (`Resync` in tools/cache/delta_fifo.go). */
export class ResyncDeltaFIFO<T> extends DeltaFIFO<T> {
  /** Queues a Sync delta for each object in the store that is not already queued. */
  override resync(): void {
    for (const key of this.knownObjects?.listKeys() ?? []) {
      const object = this.knownObjects?.getByKey(key);
      // Skip a key that is already queued. Its deltas are newer than the stored object, which would
      // otherwise be applied after them and undo them.
      if (object !== undefined && !this.items.has(key)) this.queueAction({ type: "Sync", object });
    }
  }
}
