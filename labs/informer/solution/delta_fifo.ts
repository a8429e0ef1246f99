import {
  isDeletedFinalStateUnknown,
  type Delta,
  type Deltas,
  type DeletedFinalStateUnknown,
  type KeyFunc,
  type KeyListerGetter,
  type PopProcessFunc,
  type Queue,
} from "@reconcile/api";
import { Condition } from "./condition";
import { keyOf } from "./tombstone";

export interface DeltaFIFOOptions<T> {
  readonly keyFunc: KeyFunc<T>;
  /** The informer's store. Without it, the queue only knows the objects that are queued. */
  readonly knownObjects?: KeyListerGetter<T>;
  /**
   * Stage 11. If false, `replace` emits `Sync` deltas, as it did before `Replaced` was introduced.
   * Informers use `Replaced`, and the lab does not ask for this option.
   */
  readonly emitDeltaTypeReplaced?: boolean;
}

/** A queue of changes, grouped by object (tools/cache/delta_fifo.go). */
export class DeltaFIFO<T> implements Queue<T> {
  protected readonly keyFunc: KeyFunc<T>;
  protected readonly knownObjects: KeyListerGetter<T> | undefined;
  /** The deltas of each object, by key. Always has the same keys as `queue`. */
  protected readonly items = new Map<string, Delta<T>[]>();
  /** The keys in the order in which they are popped. */
  protected readonly queue: string[] = [];
  /** Stage 11. The type of the deltas for listed objects. */
  readonly #replacedType: "Replaced" | "Sync";
  readonly #changed = new Condition();
  #closed = false;
  /**
   * Stage 12. Whether `add`, `update`, `delete` or `replace` has been called. hasSynced waits for
   * the keys of a `replace` only if it was the first of these calls.
   */
  #populated = false;
  /** Stage 12. How many keys from the first `replace` have not been popped yet. */
  #initialPopulationCount = 0;

  /** Stage 11. `emitDeltaTypeReplaced` is true by default. */
  constructor({ keyFunc, knownObjects, emitDeltaTypeReplaced = true }: DeltaFIFOOptions<T>) {
    this.keyFunc = keyFunc;
    this.knownObjects = knownObjects;
    this.#replacedType = emitDeltaTypeReplaced ? "Replaced" : "Sync";
  }

  add(obj: T): void {
    // Stage 12: later lists no longer affect `hasSynced`.
    this.#populated = true;
    this.queueAction({ type: "Added", object: obj });
  }

  update(obj: T): void {
    // Stage 12: later lists no longer affect `hasSynced`.
    this.#populated = true;
    this.queueAction({ type: "Updated", object: obj });
  }

  delete(obj: T | DeletedFinalStateUnknown<T>): void {
    // Stage 12: even a dropped deletion counts as a call.
    this.#populated = true;
    const key = keyOf(this.keyFunc, obj);
    // The object is unknown, so an earlier list has already reported its deletion.
    if (!this.items.has(key) && this.knownObjects?.getByKey(key) === undefined) return;
    this.queueAction({ type: "Deleted", object: obj });
  }

  replace(list: readonly T[], _resourceVersion: string): void {
    const keys = new Set<string>();
    for (const obj of list) {
      keys.add(this.keyFunc(obj));
      this.queueAction({ type: this.#replacedType, object: obj });
    }
    // An object that is queued or stored, but missing from the list, has been deleted without an
    // event. It gets a tombstone.
    const gone = [
      ...this.items.keys(),
      ...(this.knownObjects?.listKeys() ?? []).filter((key) => !this.items.has(key)),
    ].filter((key) => !keys.has(key));
    for (const key of gone)
      this.queueAction({ type: "Deleted", object: { key, obj: this.#lastKnown(key) } });
    // Stage 12: only the first list counts for `hasSynced`.
    if (this.#populated) return;
    // Stage 12: an empty list counts too.
    this.#populated = true;
    // Stage 12: each of these keys is popped once.
    this.#initialPopulationCount = keys.size + gone.length;
  }

  resync(): void {
    // Implemented in the "resync" lab.
  }

  async pop(process: PopProcessFunc<T>): Promise<Deltas<T> | undefined> {
    while (this.queue.length === 0) {
      if (this.#closed) return undefined;
      await this.#changed.wait();
    }
    // Stage 12: call `hasSynced` before this key is subtracted from the count.
    const isInInitialList = !this.hasSynced();
    const key = this.queue.shift() as string;
    const deltas = this.items.get(key) as Delta<T>[];
    this.items.delete(key);
    process(deltas, isInInitialList);
    // Stage 12: the keys of the first list are popped before all others.
    if (this.#initialPopulationCount > 0) this.#initialPopulationCount -= 1;
    return deltas;
  }

  hasSynced(): boolean {
    return this.#populated && this.#initialPopulationCount === 0;
  }

  close(): void {
    this.#closed = true;
    this.#changed.broadcast();
  }

  isClosed(): boolean {
    return this.#closed;
  }

  /** Appends a delta to the object's entry, which keeps its place in the queue. */
  protected queueAction(delta: Delta<T>): void {
    const key = keyOf(this.keyFunc, delta.object);
    const deltas = this.items.get(key);
    if (deltas === undefined) {
      this.items.set(key, [delta]);
      this.queue.push(key);
      this.#changed.broadcast();
      return;
    }
    // Stage 10: a deletion may repeat the newest delta.
    const newest = deltas.at(-1);
    // Stages 9 and 10: every other delta is appended.
    if (newest?.type !== "Deleted" || delta.type !== "Deleted") deltas.push(delta);
    // Stage 10: merge two consecutive deletions, preferring the real object to a tombstone.
    else if (isDeletedFinalStateUnknown(newest.object)) deltas[deltas.length - 1] = delta;
  }

  /** Returns the newest queued state of the object, or else its state in the store. */
  #lastKnown(key: string): T | undefined {
    const newest = this.items.get(key)?.at(-1);
    if (newest === undefined) return this.knownObjects?.getByKey(key);
    return isDeletedFinalStateUnknown(newest.object) ? newest.object.obj : newest.object;
  }
}
