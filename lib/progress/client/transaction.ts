/**
 * Safari suspends a page in its back/forward cache together with its IndexedDB transactions, and
 * other pages then wait for their locks indefinitely. So a page aborts its transactions when it
 * enters that cache, and runs them again, in the same order, if it is restored.
 */
import type { IDBPDatabase, IDBPTransaction } from "idb";
import { limitStall, StorageStalled } from "./stall-limit";

/** Each running transaction has a function here that aborts and postpones it. */
const running = new Set<() => void>();
/** This list exists only while the page is in the cache. */
let postponed: (() => void)[] | undefined;

globalThis.addEventListener?.("pagehide", ({ persisted }) => {
  if (!persisted) return;
  postponed ??= [];
  for (const postpone of running) postpone();
});
globalThis.addEventListener?.("pageshow", () => {
  const waiting = postponed ?? [];
  postponed = undefined;
  for (const start of waiting) start();
});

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
  const result = runOutsideCache(db, stores, mode, work);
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

function runOutsideCache<Mode extends "readonly" | "readwrite", T>(
  db: IDBPDatabase,
  stores: string[],
  mode: Mode,
  work: (transaction: IDBPTransaction<unknown, string[], Mode>) => Promise<T>,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const start = (): void => resolve(runOutsideCache(db, stores, mode, work));
    if (postponed) return void postponed.push(start);
    const transaction = db.transaction(stores, mode, { durability: "strict" });
    function postpone(): void {
      try {
        transaction.abort();
      } catch {
        return; // The transaction is already committing, which needs nothing more from the page.
      }
      running.delete(postpone);
      postponed?.push(start);
    }
    running.add(postpone);
    Promise.all([work(transaction), transaction.done]).then(
      ([result]) => running.delete(postpone) && resolve(result),
      (error: Error) => running.delete(postpone) && reject(error),
    );
  });
}
