import {
  isDeletedFinalStateUnknown,
  type DeletedFinalStateUnknown,
  type Delta,
  type Deltas,
  type KeyFunc,
  type KeyListerGetter,
  type PopProcessFunc,
  type Queue,
} from "@reconcile/api";
import { Condition } from "./condition";
import { keyOf } from "./tombstone";

export interface DeltaFIFOOptions<T> {
  readonly keyFunc: KeyFunc<T>;
  /**
   * The informer's store. Without it, the queue only knows the objects that
   * are queued.
   */
  readonly knownObjects?: KeyListerGetter<T>;
}

/**
 * A queue of changes, grouped by object. Each key is queued at most once, and collects all of its
 * object's changes until it is popped.
 */
export class DeltaFIFO<T> implements Queue<T> {
  protected readonly keyFunc: KeyFunc<T>;
  protected readonly knownObjects: KeyListerGetter<T> | undefined;

  // These fields match client-go's. You can change them, but the trace viewer can show them only if
  // they keep these names.

  /** Each object's changes, by key, oldest first. */
  protected readonly items = new Map<string, Delta<T>[]>();
  /** The keys in the order in which they are popped. */
  protected readonly queue: string[] = [];

  /** Use this to wait for a change and to signal one. */
  readonly #changed = new Condition();
  #closed = false;

  constructor({ keyFunc, knownObjects }: DeltaFIFOOptions<T>) {
    this.keyFunc = keyFunc;
    this.knownObjects = knownObjects;
  }

  /** Stage 9. Queues an `Added` delta. */
  add(obj: T): void {
    throw new Error("not written yet: DeltaFIFO.add");
  }

  /** Stage 9. Queues an `Updated` delta. */
  update(obj: T): void {
    throw new Error("not written yet: DeltaFIFO.update");
  }

  /** Stage 10. Reports a deletion, once. */
  delete(obj: T | DeletedFinalStateUnknown<T>): void {
    throw new Error("not written yet: DeltaFIFO.delete");
  }

  /** Stage 11. Queues the changes that make the store match a list. */
  replace(list: readonly T[], _resourceVersion: string): void {
    throw new Error("not written yet: DeltaFIFO.replace");
  }

  resync(): void {
    // Leave this empty. You will implement it in the "resync" lab.
  }

  /** Stage 9. Waits for a key, and passes its deltas to `process`. */
  async pop(process: PopProcessFunc<T>): Promise<Deltas<T> | undefined> {
    throw new Error("not written yet: DeltaFIFO.pop");
  }

  /** Stage 12. Whether the first list has reached the store. */
  hasSynced(): boolean {
    throw new Error("not written yet: DeltaFIFO.hasSynced");
  }

  close(): void {
    this.#closed = true;
    this.#changed.broadcast();
  }

  isClosed(): boolean {
    return this.#closed;
  }

  /** Stage 9. Queues a delta of any type. */
  protected queueAction(delta: Delta<T>): void {
    throw new Error("not written yet: DeltaFIFO.queueAction");
  }
}
