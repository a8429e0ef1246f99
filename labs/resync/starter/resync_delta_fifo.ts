import { DeltaFIFO } from "./delta_fifo";

/**
 * Stage 1. The informer lab's queue, extended with resyncs. You can use `this.items` (the changes
 * queued for each key), `this.knownObjects` (the store) and `this.queueAction(delta)`.
 */
export class ResyncDeltaFIFO<T> extends DeltaFIFO<T> {
  /** Queues every object in the store once more, exactly as it is stored. */
  override resync(): void {
    throw new Error("not written yet: ResyncDeltaFIFO.resync");
  }
}
