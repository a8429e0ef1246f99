import { statfsSync } from "node:fs";
import path from "node:path";
import { type DatabaseTarget, sqliteFile } from "./adapter";
import type { Database } from "./client";

/** With less free space than this, the site reports that it is not ready. */
export const minFreeBytes = 50e6;
/** With less than this, the admin's page warns. */
export const lowFreeBytes = 500e6;

/** Free space on the database's disk. Null for PostgreSQL, which does not report it. */
export function freeBytes(target: DatabaseTarget): number | null {
  if (target.provider !== "sqlite") return null;
  const { bavail, bsize } = statfsSync(path.dirname(sqliteFile(target)));
  return bavail * bsize;
}

export async function readStorage(db: Database, target: DatabaseTarget) {
  const [row] = await db.$queryRawUnsafe<{ engine: string; bytes: bigint }[]>(
    target.provider === "sqlite"
      ? "SELECT 'SQLite ' || sqlite_version() AS engine, page_count * page_size AS bytes FROM pragma_page_count, pragma_page_size"
      : "SELECT 'PostgreSQL ' || split_part(current_setting('server_version'), ' ', 1) AS engine, pg_database_size(current_database()) AS bytes",
  );
  return {
    engine: row?.engine ?? "",
    databaseBytes: Number(row?.bytes),
    freeBytes: freeBytes(target),
  };
}
