import type {
  Compare,
  KV,
  KeyValue,
  RequestOp,
  ResponseOp,
  TxnRequest,
  TxnResponse,
} from "@reconcile/api";
import { etcdError } from "./errors";
import { contains } from "./key_range";
import { Store } from "./store";
import type { WriteTxn } from "./write_txn";

/** The maximum number of comparisons in a transaction, and of operations in each branch. */
const maxTxnOps = 128;

/** A store with transactions. */
export class TxnStore extends Store implements KV {
  /** Stage 6. Runs one of two branches, depending on the comparisons. Stages 11 and 12 add checks. */
  txn({ compare = [], success = [], failure = [] }: TxnRequest): TxnResponse {
    throw new Error("not written yet: TxnStore.txn");
  }
}

/** The state of a key that does not exist. */
const absent: KeyValue = {
  key: "",
  value: "",
  createRevision: 0,
  modRevision: 0,
  version: 0,
  lease: 0,
};

/** Returns whether a comparison is true for one key's state. */
function holdsFor(compare: Compare, kv: KeyValue): boolean {
  switch (compare.target) {
    case "value":
      return relates(kv.value, compare.value, compare);
    case "version":
      return relates(kv.version, compare.version, compare);
    case "create":
      return relates(kv.createRevision, compare.createRevision, compare);
    case "mod":
      return relates(kv.modRevision, compare.modRevision, compare);
    case "lease":
      return relates(kv.lease, compare.lease, compare);
  }
}

function relates<T extends string | number>(actual: T, given: T, { result }: Compare): boolean {
  switch (result) {
    case "=":
      return actual === given;
    case "!=":
      return actual !== given;
    case "<":
      return actual < given;
    case ">":
      return actual > given;
  }
}

/** Runs one operation inside a write transaction, and returns its response. */
function carryOut(txn: WriteTxn, op: RequestOp): ResponseOp {
  if ("requestRange" in op) return { responseRange: txn.range(op.requestRange) };
  if ("requestPut" in op) return { responsePut: txn.put(op.requestPut) };
  return { responseDeleteRange: txn.deleteRange(op.requestDeleteRange) };
}
