import { readFileSync } from "node:fs";
import path from "node:path";
import { PrismaPg } from "@prisma/adapter-pg";
import type { SqlDriverAdapter, SqlQueryable, Transaction } from "@prisma/driver-adapter-utils";
import pLimit from "p-limit";
import { settingsFolder } from "@/lib/config/root";
import { allowSlowHandshakes } from "@/lib/network/slow-handshakes";
import type { NamedQuery } from "./sql";

/** The options of every connection to PostgreSQL, including the job queue's. */
export function connectionOptions(url: string) {
  return {
    connectionString: normalizeTlsParameters(url),
    connectionTimeoutMillis: 30_000,
    keepAlive: true,
    application_name: "reconcile",
  };
}

/**
 * Makes the URL's TLS parameters explicit. The driver verifies the certificate in every mode, but
 * warns that its next version will not. It also resolves file paths against the working directory,
 * which for a built site is not the folder of `.env`.
 */
function normalizeTlsParameters(url: string): string {
  const at = url.indexOf("?");
  if (at < 0) return url;
  const query = new URLSearchParams(url.slice(at));
  const given = query.toString();
  // In libpq this means the system's certificate authorities, which are our default.
  if (query.get("sslrootcert") === "system") {
    query.delete("sslrootcert");
    query.set("sslmode", "verify-full");
  }
  for (const name of ["sslrootcert", "sslcert", "sslkey"]) {
    const file = query.get(name);
    if (file) query.set(name, readablePath(name, file));
  }
  const mode = query.get("sslmode") ?? "";
  if (!query.has("uselibpqcompat")) {
    if (mode === "verify-ca" && query.has("sslrootcert")) query.set("uselibpqcompat", "true");
    else if (["prefer", "require", "verify-ca"].includes(mode)) query.set("sslmode", "verify-full");
  }
  return query.toString() === given ? url : `${url.slice(0, at)}?${query}`;
}

function readablePath(parameter: string, file: string): string {
  const absolute = path.resolve(/* turbopackIgnore: true */ settingsFolder(), file);
  try {
    readFileSync(/* turbopackIgnore: true */ absolute);
    return absolute;
  } catch (error) {
    throw new Error(
      `Cannot read ${absolute} (${(error as NodeJS.ErrnoException).code}), which DATABASE_URL names as ${parameter}.\nCorrect the path. In a container, the file must be mounted there.`,
      { cause: error },
    );
  }
}

/**
 * The site's schema. For a new site it is the first one in the search path, or NULL if none of
 * those exists.
 */
const siteSchema = `coalesce((SELECT nspname FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
  WHERE pg_class.oid = to_regclass('"LabPass"')
    AND (pg_has_role(relowner, 'USAGE') OR has_table_privilege(pg_class.oid, 'INSERT'))), current_schema())`;

/**
 * PostgreSQL compresses every saved draft, and its default method is slow. This has no effect if
 * lz4 is unavailable or the host has set a method.
 */
const preferLz4 = `SELECT set_config(name, 'lz4', false) FROM pg_settings
  WHERE name = 'default_toast_compression' AND source = 'default' AND 'lz4' = ANY (enumvals)`;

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
  name = "reconcile",
): Promise<PostgresqlConnection> {
  allowSlowHandshakes();
  let pooled = false;
  const adapter = await new PrismaPg(
    {
      ...connectionOptions(url),
      application_name: name,
      max: 10,
      // oxlint-disable-next-line typescript/no-misused-promises -- the pool awaits it, although its types do not say so
      async onConnect(client) {
        // A pooler sends a fake process ID when a client connects.
        const { rows } = await client.query<{ pid: number }>("SELECT pg_backend_pid() AS pid");
        pooled ||= rows[0]?.pid !== (client as { processID?: number }).processID;
        if (!pooled) await client.query(preferLz4);
      },
    },
    // Prisma's own queries are not prepared, because they have unlimited variants.
    { statementNameGenerator: (query: NamedQuery) => (pooled ? "" : (query.name ?? "")) },
  ).connect();
  try {
    // Prisma's client and its schema engine name the schema in their statements, and assume `public`.
    const schemaName = (await ask(adapter, `SELECT ${siteSchema}::text`)) as string | null;
    const info = { ...adapter.getConnectionInfo(), ...(schemaName && { schemaName }) };
    const begin = adapter.startTransaction.bind(adapter);
    const startTransaction: typeof begin = async (level) => queueQueries(await begin(level));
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
  try {
    // Shared servers often set these limits for all users.
    await ask(
      transaction,
      `SELECT set_config('statement_timeout', '0', true), set_config('idle_in_transaction_session_timeout', '0', true),
        set_config('search_path', coalesce(quote_ident(${siteSchema}), ''), true)`,
    );
    return transaction;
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
