import type {
  DeleteRangeRequest,
  DeleteRangeResponse,
  EtcdEvent,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
} from "@reconcile/api";
import type { Revision } from "./backend";
import { KeyIndex } from "./key_index";
import type { Store } from "./store";

/**
 * Stage 2, together with store.ts. A write transaction in progress. All its
 * changes have the same main revision, the one after the store's current
 * revision, and `sub` numbers them.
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

  /** Must see the changes that this transaction has made so far. */
  range(request: RangeRequest): RangeResponse {
    throw new Error("not written yet: WriteTxn.range");
  }

  put(request: PutRequest): PutResponse {
    throw new Error("not written yet: WriteTxn.put");
  }

  deleteRange(request: DeleteRangeRequest): DeleteRangeResponse {
    throw new Error("not written yet: WriteTxn.deleteRange");
  }
}
