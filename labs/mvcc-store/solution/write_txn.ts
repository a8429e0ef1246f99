import type {
  DeleteRangeRequest,
  DeleteRangeResponse,
  EtcdEvent,
  KeyValue,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
} from "@reconcile/api";
import type { Revision } from "./backend";
import { KeyIndex } from "./key_index";
import type { Store } from "./store";

/**
 * A write transaction in progress (etcd's server/storage/mvcc/kvstore_txn.go). It writes directly
 * to the index and the backend, at the store's revision plus one. Other readers do not see these
 * changes until the store's revision advances.
 */
export class WriteTxn {
  /** The revision that this transaction's changes get. */
  readonly revision: number;
  /** The changes so far, each with the key's previous value. */
  readonly events: EtcdEvent[] = [];
  readonly #store: Store;

  constructor(store: Store) {
    this.#store = store;
    this.revision = store.currentRevision + 1;
  }

  range(request: RangeRequest): RangeResponse {
    return this.#store.rangeAt(request, this.#now);
  }

  put({ key, value, lease = 0, prevKv: wanted = false }: PutRequest): PutResponse {
    const keyIndex = this.#findOrCreateIndex(key);
    const before = keyIndex.get(this.revision);
    const prevKv = before && this.#store.backend.get(before.modified).kv;
    const revision = this.#next();
    keyIndex.put(revision);
    const createRevision = before?.created.main ?? this.revision;
    const version = (before?.version ?? 0) + 1;
    const kv = { key, value, lease, createRevision, modRevision: this.revision, version };
    this.#append({ type: "PUT", ...(prevKv && { prevKv }), kv }, revision);
    return { header: { revision: this.revision }, ...(wanted && prevKv && { prevKv }) };
  }

  deleteRange({ prevKv: wanted = false, ...range }: DeleteRangeRequest): DeleteRangeResponse {
    const prevKvs = this.#store.rangeAt(range, this.#now).kvs;
    for (const prevKv of prevKvs) {
      const revision = this.#next();
      this.#store.index.get(prevKv.key)?.tombstone(revision);
      this.#append(describeDeletion(prevKv, this.revision), revision);
    }
    return {
      header: { revision: this.#now },
      deleted: prevKvs.length,
      prevKvs: wanted ? prevKvs : [],
    };
  }

  /**
   * The revision at which the transaction reads. After its first change, this is its own revision,
   * so that it sees its own writes.
   */
  get #now(): number {
    return this.events.length > 0 ? this.revision : this.#store.currentRevision;
  }

  /** Returns the index of a key, and creates an empty one for a new key. */
  #findOrCreateIndex(key: string): KeyIndex {
    const { index } = this.#store;
    let keyIndex = index.get(key);
    if (keyIndex === undefined) index.set(key, (keyIndex = new KeyIndex()));
    return keyIndex;
  }

  #next(): Revision {
    return { main: this.revision, sub: this.events.length };
  }

  #append(event: EtcdEvent, revision: Revision): void {
    this.#store.backend.append({ revision, kv: event.kv, tombstone: event.type === "DELETE" });
    this.events.push(event);
  }
}

/** Returns the event for a key's deletion. As in etcd, its `kv` has only the key and the revision. */
function describeDeletion(prevKv: KeyValue, modRevision: number): EtcdEvent {
  const kv = { key: prevKv.key, value: "", createRevision: 0, modRevision, version: 0, lease: 0 };
  return { type: "DELETE", prevKv, kv };
}
