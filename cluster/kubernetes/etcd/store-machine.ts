import type {
  Entry,
  Etcd,
  Json,
  KeyValue,
  KeyValueCommand,
  KeyValueOperation,
  RequestOp,
  StateMachine,
  TxnRequest,
  WatchChan,
  WatchCreateRequest,
} from "@reconcile/api";
import { paths } from "@/labs/world/etcd/protocol";

/** The response to a request, or the error that the store threw instead. */
export type ApplyResult =
  | { readonly response: unknown }
  | { readonly error: { readonly name: string; readonly message: string } };

interface StoreSnapshot {
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
}

/** A write as the log lab's clients would send it: the request's path is the key, and its body the value. */
export const operationOf = (path: string, body: string): KeyValueOperation => ({
  op: "put",
  key: path,
  value: body,
});

export function outcomeOf(request: () => unknown): ApplyResult {
  try {
    return { response: request() };
  } catch (error) {
    const { name, message } = error instanceof Error ? error : new Error(String(error));
    return { error: { name, message } };
  }
}

const allKeys = { key: "\0", rangeEnd: "\0" };
const scratchKey = "/restoring";

/** etcd's MVCC store as the state machine of a Raft log. */
export class StoreMachine implements StateMachine {
  store: Etcd;
  readonly #newStore: () => Etcd;
  readonly #watches = new Set<WatchChan>();
  /** The revision of the snapshot that the store was built from. It has no history up to there. */
  #restoredAt = 0;

  constructor(newStore: () => Etcd) {
    this.#newStore = newStore;
    this.store = newStore();
  }

  /** Returns an {@link ApplyResult} as JSON text, because the log answers its clients with strings. */
  apply({ command }: Entry): string {
    const operation = (command as KeyValueCommand | null)?.operation;
    if (operation?.op !== "put") return "";
    const request = JSON.parse(operation.value) as TxnRequest & { readonly revision: number };
    return JSON.stringify(
      outcomeOf(() => {
        if (operation.key === paths.txn) return this.store.txn(request);
        this.store.compact(request.revision);
        return {};
      }),
    );
  }

  /** The watch ends when a snapshot replaces the store. */
  watch(request: WatchCreateRequest): Pick<WatchChan, "next" | "cancel"> {
    const { startRevision = 0 } = request;
    // The store would accept a watch from the very revision of its compaction.
    const isTooOld = startRevision > 0 && startRevision <= this.#restoredAt;
    const watch = this.store.watch(isTooOld ? { ...request, startRevision: 1 } : request);
    this.#watches.add(watch);
    return {
      next: async () => {
        const response = await watch.next();
        if (response === undefined) this.#watches.delete(watch);
        return response;
      },
      cancel: () => {
        this.#watches.delete(watch);
        watch.cancel();
      },
    };
  }

  /** The current keys, without their history. */
  snapshot(): Json {
    const { header, kvs } = this.store.range(allKeys);
    return JSON.stringify({ revision: header.revision, kvs } satisfies StoreSnapshot);
  }

  /**
   * The store lab has no way to load a key at a given revision. So this counts a new store up to the snapshot's revision, and puts each key when its
   * `createRevision` and its `modRevision` come. A key's `version`, which the API server never reads, is not restored.
   */
  restore(data: Json): void {
    const { revision, kvs } = JSON.parse(data as string) as StoreSnapshot;
    const puts = new Map<number, RequestOp[]>();
    for (const { key, value, createRevision, modRevision } of kvs) {
      for (const at of new Set([createRevision, modRevision]))
        puts.set(at, [...(puts.get(at) ?? []), { requestPut: { key, value } }]);
    }
    const store = this.#newStore();
    for (let at = 2; at <= revision; at++) {
      const scratch: RequestOp =
        at < revision
          ? { requestPut: { key: scratchKey, value: "" } }
          : { requestDeleteRange: { key: scratchKey } };
      store.txn({ success: [scratch, ...(puts.get(at) ?? [])] });
    }
    store.compact(revision);
    for (const watch of this.#watches) watch.cancel();
    this.store = store;
    this.#restoredAt = revision;
  }
}
