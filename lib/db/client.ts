import type { SqlDriverAdapter } from "@prisma/driver-adapter-utils";
import { connect, drivers, type DatabaseTarget } from "./adapter";
import { PrismaClient as PostgresqlClient } from "./generated/postgresql/client";
import { PrismaClient as SqliteClient } from "./generated/sqlite/client";
import { type SqlClient, sqlClient } from "./sql";

export type { DatabaseTarget } from "./adapter";

/** The client for either database. Both are generated from one schema, so they share a type. */
export type Database = SqliteClient & {
  readonly $sql: SqlClient;
  readonly $target: DatabaseTarget;
};
/** The client, or a transaction on it. */
export type Queryable = Omit<
  Database,
  "$connect" | "$disconnect" | "$on" | "$transaction" | "$extends" | "$use" | "$sql" | "$target"
>;

/** Opens a database. Close it with `$disconnect()`. */
export function openDatabase(target: DatabaseTarget): Database {
  // Prisma's client opens and closes the connection; `$sql` shares it.
  let connection: SqlDriverAdapter | undefined;
  const open = async () => {
    const opened = await connect(target, "requests");
    const dispose = opened.dispose.bind(opened);
    opened.dispose = () => {
      connection = undefined;
      return dispose();
    };
    return (connection = opened);
  };
  const options = {
    adapter: { ...drivers[target.provider], connect: open },
    // `maxWait` is the wait for earlier transactions (SQLite runs one at a time). `timeout` aborts
    // a transaction that hangs.
    transactionOptions: { maxWait: 60_000, timeout: 60_000 },
  };
  const client =
    target.provider === "sqlite"
      ? new SqliteClient(options)
      : // The generated classes differ in nothing but the dialect that they speak.
        (new PostgresqlClient(options) as unknown as SqliteClient);
  const connected = (): SqlDriverAdapter | Promise<SqlDriverAdapter> =>
    connection ?? client.$connect().then(connected);
  return Object.assign(client, { $sql: sqlClient(connected), $target: target });
}

interface QueryError {
  readonly cause?: { readonly kind?: string };
  readonly meta?: { readonly driverAdapterError?: QueryError };
}

/**
 * The driver's name for a failure. Prisma's own code would not do, because all raw statements share
 * one, and a failed commit has none.
 */
export function findErrorKind(error: unknown): string | undefined {
  const outer = Object(error) as QueryError;
  return (outer.meta?.driverAdapterError ?? outer).cause?.kind;
}

/** Whether the error is a unique constraint violation, as when two writers insert the same row. */
export function isUniqueViolation(error: unknown): boolean {
  return findErrorKind(error) === "UniqueConstraintViolation";
}
