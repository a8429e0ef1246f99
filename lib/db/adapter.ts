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

/** Opens a connection through Prisma's driver adapter. Close it with `dispose()`. */
export async function connect(target: DatabaseTarget): Promise<SqlDriverAdapter> {
  if (target.provider === "postgresql") return connectPostgresql(target.url);
  await loadSqlite();
  // Imported lazily, because it loads SQLite's native module.
  const { SqliteAdapter } = await import("./sqlite-adapter");
  return new SqliteAdapter(target.url).connect();
}

/** The path of an SQLite database. */
export function sqliteFile(target: DatabaseTarget): string {
  return target.url.slice("file:".length);
}
