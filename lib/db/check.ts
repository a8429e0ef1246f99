import { statSync } from "node:fs";
import { type DatabaseTarget, sqliteFile } from "./adapter";
import type { Database } from "./client";
import { tableNames } from "./migrations";
import { openSession } from "./session";

/** Identifies the SQLite file itself, to detect that another file has replaced it. */
export function fileIdentity(target: DatabaseTarget): string | undefined {
  if (target.provider !== "sqlite") return undefined;
  const stat = statSync(sqliteFile(target), { throwIfNoEntry: false });
  return stat && `${stat.dev}/${stat.ino}`;
}

/**
 * Rejects if the database cannot be read or written. It reads the newest row of each table on a new
 * connection, which has no cache, and writes one row. This is cheap, and does not prove that every
 * row is intact.
 */
export async function checkDatabase(
  root: string,
  target: DatabaseTarget,
  db: Database,
  identityAtStart: string | undefined,
): Promise<void> {
  if (fileIdentity(target) !== identityAtStart) {
    throw new Error(
      `${sqliteFile(target)} was removed or replaced while the site runs. Restart the site.`,
    );
  }
  const session = await openSession(target, "read", "requests");
  try {
    const newest = target.provider === "sqlite" ? "ORDER BY rowid DESC LIMIT 1" : "LIMIT 1";
    const names = tableNames(root);
    const tables = await session.tables(names);
    if (tables.size === 0) throw new Error("The database has no tables.");
    for (const table of tables.keys()) await session.query(`SELECT * FROM "${table}" ${newest}`);
  } finally {
    await session.end(false);
  }
  const row = { count: 0, resetAt: new Date() };
  await db.rateLimit.upsert({
    where: { key: "healthz" },
    create: { key: "healthz", ...row },
    update: row,
  });
}
