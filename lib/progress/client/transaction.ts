import type { IDBPDatabase, IDBPTransaction } from "idb";
import { runOutsideCache } from "./outside-cache";
import { limitStall, StorageStalled } from "./stall-limit";

/** These connections have a transaction that is past its time limit. */
const stalled = new WeakSet<IDBPDatabase>();

/**
 * Resolves with the result of `work` when the transaction has completed. `work` may run more than
 * once. A transaction that stalls rejects, although it may still complete later. Until it has
 * ended, further transactions reject at once, so that callers wait only once.
 */
export async function transact<Mode extends "readonly" | "readwrite", T>(
  db: IDBPDatabase,
  stores: string[],
  mode: Mode,
  work: (transaction: IDBPTransaction<unknown, string[], Mode>) => Promise<T>,
): Promise<T> {
  if (stalled.has(db)) throw new StorageStalled();
  const result = runTransaction(db, stores, mode, work);
  try {
    return await limitStall(result);
  } catch (error) {
    if (error instanceof StorageStalled) {
      stalled.add(db);
      void Promise.allSettled([result]).then(() => stalled.delete(db));
    }
    throw error;
  }
}

function runTransaction<Mode extends "readonly" | "readwrite", T>(
  db: IDBPDatabase,
  stores: string[],
  mode: Mode,
  work: (transaction: IDBPTransaction<unknown, string[], Mode>) => Promise<T>,
): Promise<T> {
  return runOutsideCache(() => {
    const transaction = db.transaction(stores, mode, { durability: "strict" });
    const working = work(transaction);
    /** Finds the outcome without the final event, which may be lost. */
    async function readOutcome(): Promise<T> {
      await waitForWrites(db, stores);
      if (transaction.error) throw transaction.error;
      return working;
    }
    return {
      result: Promise.all([working, transaction.done]).then(([value]) => value),
      // A transaction that is already committing must not be repeated.
      interrupt: () => (tryAbort(transaction) ? undefined : readOutcome),
    };
  });
}

/** A read starts only when the earlier writes have ended. Its own failure says nothing about them. */
async function waitForWrites(db: IDBPDatabase, stores: string[]): Promise<void> {
  const read = runTransaction(db, stores, "readonly", (tx) => tx.objectStore(stores[0]!).count());
  await Promise.allSettled([read]);
}

export function tryAbort(transaction: Pick<IDBTransaction, "abort">): boolean {
  try {
    transaction.abort();
    return true;
  } catch {
    return false;
  }
}
