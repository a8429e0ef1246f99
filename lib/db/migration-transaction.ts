import type { SqlDriverAdapter, SqlQuery } from "@prisma/driver-adapter-utils";
import { beginLongTransaction, endTransaction, withoutCreateSchema } from "./postgresql";

/**
 * Runs `work` in one transaction. The schema engine opens none itself, so a failure would leave the
 * database half migrated.
 */
export function inOneTransaction<T>(
  connection: SqlDriverAdapter,
  work: (inside: SqlDriverAdapter) => Promise<T>,
): Promise<T> {
  return (connection.provider === "sqlite" ? onSqlite : onPostgresql)(connection, work);
}

async function onSqlite<T>(
  connection: SqlDriverAdapter,
  work: (inside: SqlDriverAdapter) => Promise<T>,
): Promise<T> {
  await connection.executeScript("BEGIN IMMEDIATE");
  try {
    const result = await work(connection);
    await connection.executeScript("COMMIT");
    return result;
  } catch (error) {
    // After some errors, such as a full disk, SQLite has rolled back already.
    await connection.executeScript("ROLLBACK").catch(() => undefined);
    throw error;
  }
}

async function onPostgresql<T>(
  connection: SqlDriverAdapter,
  work: (inside: SqlDriverAdapter) => Promise<T>,
): Promise<T> {
  const transaction = await beginLongTransaction(connection);
  // After an error PostgreSQL rejects every statement, and the engine would report that instead of
  // the cause.
  let firstError: unknown;
  const remember = (error: unknown): never => {
    firstError ??= error;
    throw error;
  };
  const executeRaw = (query: SqlQuery) =>
    transaction.executeRaw(adaptEngineQuery(query)).catch(remember);
  let result: T;
  try {
    result = await work({
      provider: connection.provider,
      adapterName: connection.adapterName,
      getConnectionInfo: connection.getConnectionInfo,
      queryRaw: (query) => transaction.queryRaw(adaptEngineQuery(query)).catch(remember),
      executeRaw,
      executeScript: async (sql) => void (await executeRaw({ sql, args: [], argTypes: [] })),
      startTransaction: () => Promise.reject(new Error("A migration is in a transaction already.")),
      dispose: () => Promise.resolve(),
    });
    if (firstError) throw firstError;
  } catch (error) {
    await endTransaction(transaction, false);
    throw firstError ?? error;
  }
  await endTransaction(transaction, true);
  return result;
}

/**
 * Replaces the engine's session lock with a transaction lock. The engine never releases its lock,
 * and behind a pooler the session outlives this process. It also removes `CREATE SCHEMA`.
 */
function adaptEngineQuery(query: SqlQuery): SqlQuery {
  const sql = query.sql.replace(/^SELECT pg_advisory_lock\(/, "SELECT pg_advisory_xact_lock(");
  return { ...query, sql: withoutCreateSchema(sql) };
}
