import { PrismaPg } from "@prisma/adapter-pg";
import type { SqlDriverAdapter, SqlQueryable, Transaction } from "@prisma/driver-adapter-utils";
import pLimit from "p-limit";
import { allowSlowHandshakes } from "@/lib/network/slow-handshakes";
import { limitIdleTransactions, poolOptions, type PoolSettings } from "./postgresql-pool";
import { answerMs } from "./silent-connections";
import type { NamedQuery } from "./sql";

/**
 * The site's schema. For a new site it is the first one in the search path, or NULL if none of
 * those exists.
 */
const siteSchema = `coalesce((SELECT nspname FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
  WHERE pg_class.oid = to_regclass('"LabPass"')
    AND (pg_has_role(relowner, 'USAGE') OR has_table_privilege(pg_class.oid, 'INSERT'))), current_schema())`;

export interface PostgresqlConnection extends SqlDriverAdapter {
  /**
   * Whether we connect through a pooler such as PgBouncer. Each transaction may then get a
   * different server connection, so we cannot keep prepared statements, settings or locks in the
   * session.
   */
  readonly pooled: boolean;
}

/** Opens a pool of connections. Rejects if the server cannot be reached or refuses. */
export async function connectPostgresql(
  url: string,
  { name, timeoutMs = answerMs }: Omit<PoolSettings, "onPooler"> = {},
): Promise<PostgresqlConnection> {
  allowSlowHandshakes();
  let pooled = false;
  const adapter = await new PrismaPg(
    { ...poolOptions(url, { name, timeoutMs, onPooler: () => (pooled = true) }), max: 10 },
    // Prisma's own queries are not prepared, because they have unlimited variants.
    { statementNameGenerator: (query: NamedQuery) => (pooled ? "" : (query.name ?? "")) },
  ).connect();
  try {
    // Prisma's client and its schema engine name the schema in their statements, and assume `public`.
    const schemaName = (await ask(adapter, `SELECT ${siteSchema}::text`)) as string | null;
    const info = { ...adapter.getConnectionInfo(), ...(schemaName && { schemaName }) };
    const begin = adapter.startTransaction.bind(adapter);
    const startTransaction: typeof begin = async (level) => {
      const transaction = queueQueries(await begin(level));
      // A pooler's sessions are shared, so each transaction has to set its own limit.
      if (pooled) await setUp(transaction, limitIdleTransactions(timeoutMs, "transaction"));
      return transaction;
    };
    return Object.assign(adapter, { pooled, startTransaction, getConnectionInfo: () => info });
  } catch (error) {
    await adapter.dispose();
    throw error;
  }
}

/** A transaction has one connection, on which the driver expects one query at a time. */
function queueQueries(transaction: Transaction): Transaction {
  const inTurn = pLimit(1);
  const queryRaw = transaction.queryRaw.bind(transaction);
  const executeRaw = transaction.executeRaw.bind(transaction);
  transaction.queryRaw = (query) => inTurn(queryRaw, query);
  transaction.executeRaw = (query) => inTurn(executeRaw, query);
  return transaction;
}

/** The first column of a query's first row. */
export async function ask(on: SqlQueryable, sql: string): Promise<unknown> {
  return (await on.queryRaw({ sql, args: [], argTypes: [] })).rows[0]?.[0];
}

/** Begins a transaction that may take long, and in which `current_schema()` is the site's. */
export async function beginLongTransaction(
  connection: SqlDriverAdapter,
  isolation?: "REPEATABLE READ",
): Promise<Transaction> {
  const transaction = await connection.startTransaction(isolation);
  // Shared servers often set these limits for all users.
  await setUp(
    transaction,
    `SELECT set_config('statement_timeout', '0', true), set_config('idle_in_transaction_session_timeout', '0', true),
      set_config('search_path', coalesce(quote_ident(${siteSchema}), ''), true)`,
  );
  return transaction;
}

/** Runs a transaction's first statement, and ends the transaction if that fails. */
async function setUp(transaction: Transaction, sql: string): Promise<void> {
  try {
    await ask(transaction, sql);
  } catch (error) {
    await endTransaction(transaction, false);
    throw error;
  }
}

/**
 * Commits if `keep`, and otherwise rolls back. A rollback never throws: if the connection is lost,
 * the server has already rolled back.
 */
export async function endTransaction(transaction: Transaction, keep: boolean): Promise<void> {
  try {
    await ask(transaction, keep ? "COMMIT" : "ROLLBACK");
  } catch (error) {
    if (keep) throw error;
  } finally {
    // In this adapter, that only returns the connection to the pool.
    await transaction.rollback();
  }
}

/**
 * Removes Prisma's `CREATE SCHEMA IF NOT EXISTS "public"` from a migration. That statement needs
 * the right to create schemas even if the schema exists. The file itself cannot change, because
 * existing sites have recorded its checksum.
 */
export function withoutCreateSchema(script: string): string {
  return script.replace(/^CREATE SCHEMA IF NOT EXISTS "public";?/m, "");
}

/** Throws, with the statement that fixes it, unless this user can create the site's tables. */
export async function checkCanCreateTables(
  query: (sql: string) => Promise<unknown[][]>,
  url: string,
): Promise<void> {
  const sql = `SELECT quote_ident(current_user), quote_ident(current_schema()), current_schema()::text,
    has_schema_privilege(current_schema(), 'CREATE')`;
  const [user, quoted, schema, allowed] = (await query(sql))[0] ?? [];
  // With AUTHORIZATION, only a superuser or a member of the user's role could run it.
  const ownSchema = `CREATE SCHEMA ${user}; GRANT USAGE, CREATE ON SCHEMA ${user} TO ${user};`;
  const schemaInUrl = new URLSearchParams(url.split("?")[1]).get("schema");
  if (schemaInUrl && schemaInUrl !== schema) {
    throw new Error(
      `DATABASE_URL has schema=${schemaInUrl}, which PostgreSQL's driver ignores. The site uses the first schema in the user's search path.\nRemove the parameter, and run in this database: ALTER ROLE ${user} SET search_path = "${schemaInUrl}";`,
    );
  }
  if (!schema) {
    throw new Error(
      `The PostgreSQL user ${user} can use none of the schemas in its search path.\nCorrect its search_path, or have the database's owner run: ${ownSchema}`,
    );
  }
  if (!allowed) {
    throw new Error(
      `The PostgreSQL user ${user} may not create tables in the schema ${quoted}.\nHave the database's owner run: GRANT USAGE, CREATE ON SCHEMA ${quoted} TO ${user};\nor, for a schema of the site's own: ${ownSchema}`,
    );
  }
}
