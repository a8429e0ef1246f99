import { setTimeout as sleep } from "node:timers/promises";
import { type Database, findErrorKind, type Queryable } from "./client";

const maxAttempts = 50;

/** A client whose own transactions become part of `tx`. It has no `$sql`. */
function joinTransaction(tx: Queryable): Database {
  return replaceTransactions(tx, (work) => work(tx));
}

/** The same client, with another implementation of `$transaction`. */
export function replaceTransactions(
  db: Queryable,
  transact: (work: (tx: Queryable) => Promise<unknown>) => Promise<unknown>,
): Database {
  return new Proxy(db, {
    get: (target, name) => (name === "$transaction" ? transact : Reflect.get(target, name)),
  }) as Database;
}

/**
 * Runs a transaction that sees no concurrent writes. PostgreSQL aborts it if it conflicts with one,
 * and `work` then runs again.
 */
export async function runInSnapshot<Output>(
  db: Database,
  work: (db: Database) => Promise<Output>,
): Promise<Output> {
  const options = { isolationLevel: "Serializable" } as const;
  for (let attempt = 1; ; attempt++) {
    try {
      return await db.$transaction((tx) => work(joinTransaction(tx)), options);
    } catch (error) {
      const isConflict = findErrorKind(error) === "TransactionWriteConflict";
      if (!isConflict || attempt === maxAttempts) throw error;
      await sleep(Math.random() * attempt * 50);
    }
  }
}
