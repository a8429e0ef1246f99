import type { SqlDriverAdapter } from "@prisma/driver-adapter-utils";
import { connectPostgresql } from "./postgresql";
import type { Provider } from "./schema-source";
import { loadSqlite } from "./sqlite-connection";

export interface DatabaseTarget {
  readonly provider: Provider;
  /** `file:/absolute/path` or `postgresql://…`. */
  readonly url: string;
}

/** How Prisma's client and its schema engine identify each database's driver. */
export const drivers = {
  sqlite: { provider: "sqlite", adapterName: "@prisma/adapter-libsql" },
  postgresql: { provider: "postgres", adapterName: "@prisma/adapter-pg" },
} as const;

/**
 * What a connection is for. Migrations, backups and restores are "maintenance": they have no timeout
 * on PostgreSQL, and may block the process while they wait for SQLite's lock.
 */
export type Use = "requests" | "maintenance";

/** Opens a connection through Prisma's driver adapter. Close it with `dispose()`. */
export async function connect(target: DatabaseTarget, use: Use): Promise<SqlDriverAdapter> {
  if (target.provider === "postgresql")
    return connectPostgresql(target.url, use === "maintenance" ? { timeoutMs: 0 } : {});
  await loadSqlite();
  // Imported lazily, because it loads SQLite's native module.
  const { SqliteAdapter } = await import("./sqlite-adapter");
  return new SqliteAdapter(target.url, { mayBlock: use === "maintenance" }).connect();
}

/** The path of an SQLite database. */
export function sqliteFile(target: DatabaseTarget): string {
  return target.url.slice("file:".length);
}
