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
 * A write transaction in progress. All its changes have the same main revision, the one after the
 * store's current revision, and `sub` numbers them.
 */
export class WriteTxn {
  /** The main revision of all changes in this transaction. */
  readonly revision: number;
  /**
   * The changes so far, in order. Always set `prevKv` if the key existed
   * before, whether or not the request asked for it: watches and leases will
   * need it.
   */
  readonly events: EtcdEvent[] = [];
  readonly #store: Store;

  constructor(store: Store) {
    this.#store = store;
    this.revision = store.currentRevision + 1;
  }

  /** Reads keys, including the changes that this transaction has made so far. */
  range(request: RangeRequest): RangeResponse {
    return this.#store.rangeAt(request, this.#now);
  }

  /** Stage 1. Records a new state of the key. */
  put({ key, value, lease = 0, prevKv: wanted = false }: PutRequest): PutResponse {
    throw new Error("not written yet: WriteTxn.put");
  }

  /** Stage 5. Deletes every key in the range. */
  deleteRange({ prevKv: wanted = false, ...range }: DeleteRangeRequest): DeleteRangeResponse {
    throw new Error("not written yet: WriteTxn.deleteRange");
  }

  /** The current revision as this transaction sees it: its own, once it has changed something. */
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

  /** Returns the revision for the next change. Pass the same object to the index and to `#append`. */
  #next(): Revision {
    return { main: this.revision, sub: this.events.length };
  }

  /** Stores a change in the backend, and adds it to `events`. It does not update the index. */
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
