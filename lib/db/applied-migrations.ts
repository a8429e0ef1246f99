import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import { type DatabaseTarget, sqliteFile } from "./adapter";
import { appliedMigrations, migrationsFolder } from "./migrations";
import { openSession } from "./session";

/** Empty if no site has started on this database. */
export async function listAppliedMigrations(database: DatabaseTarget): Promise<string[]> {
  const isSqlite = database.provider === "sqlite";
  if (isSqlite && !existsSync(sqliteFile(database))) return [];

  const session = await openSession(database, "read");
  try {
    const tables = await session.query(
      isSqlite
        ? "SELECT 1 FROM sqlite_master WHERE name = '_prisma_migrations'"
        : "SELECT 1 WHERE to_regclass('_prisma_migrations') IS NOT NULL",
    );
    return tables.length > 0 ? await appliedMigrations(session) : [];
  } finally {
    await session.end(false);
  }
}

/**
 * Gives an earlier release the migrations that a later one has applied, so that it accepts the database.
 * @returns their names
 */
export async function handOverMigrations(
  from: string,
  to: string,
  database: DatabaseTarget,
): Promise<string[]> {
  const fileIn = (root: string, name: string) =>
    path.join(migrationsFolder(root, database.provider), name, "migration.sql");
  const applied = await listAppliedMigrations(database);
  const unknown = applied.filter((name) => !existsSync(fileIn(to, name)));

  for (const name of unknown)
    writeFileAtomic(fileIn(to, name), readFileSync(fileIn(from, name), "utf8"));
  return unknown;
}
