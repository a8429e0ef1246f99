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
import type { KeyIndex } from "./key_index";
import { contains } from "./key_range";
import { SortedMap } from "./sorted_map";
import { WriteTxn } from "./write_txn";

/** The options for a new store. */
export interface StoreConfig {
  /** The store's only source of time and timers. */
  readonly clock: Clock;
}

/**
 * Stage 2, together with write_txn.ts. A key-value store that keeps every revision. Hover over a
 * method (or over KV) to see what it must do and what it throws.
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
  rangeAt(request: RangeRequest, now: number): RangeResponse {
    throw new Error("not written yet: Store.rangeAt");
  }

  compact(revision: number): void {
    throw new Error("not written yet: Store.compact");
  }

  /**
   * Runs one write transaction. If `body` changes something, the store's
   * revision goes up by one, and `committed` is called with the changes.
   */
  write<T>(body: (txn: WriteTxn) => T): T {
    const txn = new WriteTxn(this);
    throw new Error("not written yet: Store.write");
  }

  /** Throws if the range request is invalid. */
  protected checkRange({ key, revision = 0 }: RangeRequest): void {
    this.checkKey({ key });
    throw new Error("not written yet: Store.checkRange");
  }

  /** Throws if the put request is invalid. Stage 8 adds another check. */
  protected checkPut(request: PutRequest): void {
    this.checkKey(request);
  }

  protected checkKey({ key }: { readonly key: string }): void {
    if (key === "") throw etcdError("ErrEmptyKey");
  }

  /**
   * Called after each write transaction that has changed something, with its
   * changes in order. Stages 6 and 8 override it.
   */
  protected committed(events: readonly EtcdEvent[]): void {}
}
