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

/** The store's dependencies. */
export interface StoreConfig {
  /** The store's only source of time. */
  readonly clock: Clock;
}

/**
 * Stores keys and values with all their revisions (etcd's server/storage/mvcc/kvstore.go). An
 * in-memory index maps each key to its revisions, and a backend holds the values in revision order.
 */
export class Store implements Omit<KV, "txn"> {
  readonly index = new SortedMap<KeyIndex>();
  readonly backend = new Backend();
  /** The revision of the last change. A new store starts at 1. */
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

  compact(revision: number): void {
    if (revision <= this.compactRevision) throw etcdError("ErrCompacted");
    if (revision > this.currentRevision) throw etcdError("ErrFutureRev");
    this.compactRevision = revision;
    const available = new Set<Revision>();
    for (const [key, keyIndex] of [...this.index.ascend()]) {
      keyIndex.compact(revision, available);
      if (keyIndex.isEmpty) this.index.delete(key);
    }
    this.backend.compact(revision, (stored) => available.has(stored));
  }

  /**
   * Runs `body` as one write transaction. All of its changes get the same revision, the next one.
   * Validate the request first, because there is no rollback.
   */
  write<T>(body: (txn: WriteTxn) => T): T {
    const txn = new WriteTxn(this);
    const result = body(txn);
    if (txn.events.length > 0) {
      this.currentRevision = txn.revision;
      this.committed(txn.events);
    }
    return result;
  }

  /**
   * Reads a range. The request must have been validated. `now` is the current revision as the
   * caller sees it: inside a write transaction that has changed something, it is
   * `currentRevision + 1`.
   */
  rangeAt(
    { limit = 0, revision = 0, countOnly = false, ...range }: RangeRequest,
    now: number,
  ): RangeResponse {
    const found: KeyState[] = [];
    for (const [key, keyIndex] of this.index.ascend(range.key)) {
      // The keys are sorted, so all later keys are outside the range too.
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

  /** Throws if the range request is invalid, or if its revision is not available. */
  protected checkRange({ key, revision = 0 }: RangeRequest): void {
    this.checkKey({ key });
    if (revision > this.currentRevision) throw etcdError("ErrFutureRev");
    // Stage 10: the revision of the compaction itself can still be read.
    if (revision > 0 && revision < this.compactRevision) throw etcdError("ErrCompacted");
  }

  /** Throws if the put request is invalid. */
  protected checkPut(request: PutRequest): void {
    this.checkKey(request);
  }

  protected checkKey({ key }: { readonly key: string }): void {
    if (key === "") throw etcdError("ErrEmptyKey");
  }

  /**
   * Called after each write transaction that has changed something, with its changes in order.
   * Subclasses in later stages override it.
   */
  protected committed(_events: readonly EtcdEvent[]): void {}
}
