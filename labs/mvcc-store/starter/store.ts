import type {
  Clock,
  DeleteRangeRequest,
  DeleteRangeResponse,
  EtcdEvent,
  KV,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
} from "@reconcile/api";
import { Backend, type Revision } from "./backend";
import { etcdError } from "./errors";
import type { KeyIndex, KeyState } from "./key_index";
import { contains } from "./key_range";
import { SortedMap } from "./sorted_map";
import { WriteTxn } from "./write_txn";

/** The options for a new store. */
export interface StoreConfig {
  /** The store's only source of time and timers. */
  readonly clock: Clock;
}

/**
 * A key-value store that keeps every revision. Hover over a method (or over KV) to see what it
 * must do and what it throws.
 */
export class Store implements Omit<KV, "txn"> {
  // The trace shows the contents of the store if these fields keep their names.

  /** The index of each key. */
  readonly index = new SortedMap<KeyIndex>();
  /** Every change, by revision. */
  readonly backend = new Backend();
  /** The revision of the last change. */
  currentRevision = 1;
  /** The revision of the last compaction. */
  compactRevision = -1;

  protected readonly clock: Clock;

  constructor({ clock }: StoreConfig) {
    this.clock = clock;
  }

  range(request: RangeRequest): RangeResponse {
    this.checkRange(request);
    return this.rangeAt(request, this.currentRevision);
  }

  put(request: PutRequest): PutResponse {
    this.checkPut(request);
    return this.write((txn) => txn.put(request));
  }

  deleteRange(request: DeleteRangeRequest): DeleteRangeResponse {
    this.checkKey(request);
    return this.write((txn) => txn.deleteRange(request));
  }

  /**
   * Executes a range request that has already been validated. `now` is the current revision as the
   * caller sees it: inside a write transaction that has made a change, it is `currentRevision + 1`.
   */
  rangeAt(
    { limit = 0, revision = 0, countOnly = false, ...range }: RangeRequest,
    now: number,
  ): RangeResponse {
    const found: KeyState[] = [];
    for (const [key, keyIndex] of this.index.ascend(range.key)) {
      // The keys are sorted, so all later ones are outside the range too.
      if (!contains(range, key)) break;
      const state = keyIndex.get(revision > 0 ? revision : now);
      if (state !== undefined) found.push(state);
    }
    const wanted = countOnly ? [] : limit > 0 ? found.slice(0, limit) : found;
    return {
      header: { revision: now },
      kvs: wanted.map(({ modified }) => this.backend.get(modified).kv),
      more: !countOnly && wanted.length < found.length,
      count: found.length,
    };
  }

  /** Stage 10. Frees everything that only a read before `revision` would need. */
  compact(revision: number): void {
    throw new Error("not written yet: Store.compact");
  }

  /**
   * Stage 5. Runs one write transaction, and passes its changes to `committed`. So far it uses a
   * revision even if `body` changes nothing.
   */
  write<T>(body: (txn: WriteTxn) => T): T {
    const txn = new WriteTxn(this);
    const result = body(txn);
    this.currentRevision = txn.revision;
    this.committed(txn.events);
    return result;
  }

  /** Stage 5. Throws if the range request is invalid. Stage 10 adds another check. */
  protected checkRange({ key, revision = 0 }: RangeRequest): void {
    this.checkKey({ key });
  }

  /** Throws if the put request is invalid. Stage 14 adds another check. */
  protected checkPut(request: PutRequest): void {
    this.checkKey(request);
  }

  protected checkKey({ key }: { readonly key: string }): void {
    if (key === "") throw etcdError("ErrEmptyKey");
  }

  /**
   * Called after each write transaction that has changed something, with its
   * changes in order. Stages 7 and 14 override it.
   */
  protected committed(events: readonly EtcdEvent[]): void {}
}
