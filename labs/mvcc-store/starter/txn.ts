import type { KV, TxnRequest, TxnResponse } from "@reconcile/api";
import { etcdError } from "./errors";
import { contains } from "./key_range";
import { Store } from "./store";

/** The maximum number of comparisons in a transaction, and of operations in each branch. */
const maxTxnOps = 128;

/** Stage 4. A store with transactions. */
export class TxnStore extends Store implements KV {
  txn(request: TxnRequest): TxnResponse {
    throw new Error("not written yet: TxnStore.txn");
  }
}
