import type { SqlDriverAdapter } from "@prisma/driver-adapter-utils";
import { connect, drivers, type DatabaseTarget } from "./adapter";
import { PrismaClient as PostgresqlClient } from "./generated/postgresql/client";
import { PrismaClient as SqliteClient } from "./generated/sqlite/client";
import { type SqlClient, sqlClient } from "./sql";

export type { DatabaseTarget } from "./adapter";

/** The client of either database: both come from one schema, so one type serves. */
export type Database = SqliteClient & { readonly $sql: SqlClient };
/** What a query may run on: the client, or the transaction it is part of. */
export type Queryable = Omit<
  Database,
  "$connect" | "$disconnect" | "$on" | "$transaction" | "$extends" | "$use" | "$sql"
>;

/** Opens a database. Close it with `$disconnect()`. */
export function openDatabase(target: DatabaseTarget): Database {
  // Prisma's client opens and closes the connection; `$sql` shares it.
  let connection: SqlDriverAdapter | undefined;
  const open = async () => {
    const opened = await connect(target);
    const dispose = opened.dispose.bind(opened);
    opened.dispose = () => {
      connection = undefined;
      return dispose();
    };
    return (connection = opened);
  };
  const options = {
    adapter: { ...drivers[target.provider], connect: open },
    // `maxWait`: a transaction waits for those before it (SQLite runs one at a time); `timeout` ends one that hangs.
    transactionOptions: { maxWait: 60_000, timeout: 60_000 },
  };
  const client =
    target.provider === "sqlite"
      ? new SqliteClient(options)
      : // The generated classes differ in nothing but the dialect that they speak.
        (new PostgresqlClient(options) as unknown as SqliteClient);
  const connected = (): SqlDriverAdapter | Promise<SqlDriverAdapter> =>
    connection ?? client.$connect().then(connected);
  return Object.assign(client, { $sql: sqlClient(connected) });
}

/** True for the error of a row that is there already: two writers, one of whom was first. */
export function isUniqueViolation(error: unknown): boolean {
  return error instanceof Error && (error as { code?: unknown }).code === "P2002";
}
