import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { MigrationList } from "@prisma/schema-engine-wasm";
import { type Provider, providers } from "./schema-source";
import type { Session } from "./session";

/** prisma/migrations/<provider>. */
export function migrationsFolder(root: string, provider: Provider): string {
  return path.join(root, "prisma", "migrations", provider);
}

/** A provider's checked-in migrations, oldest first, in the schema engine's format. */
export function readMigrations(root: string, provider: Provider): MigrationList {
  const baseDir = migrationsFolder(root, provider);
  const names = existsSync(baseDir)
    ? readdirSync(baseDir, { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map((entry) => entry.name)
        .sort()
    : [];
  const lockfile = path.join(baseDir, "migration_lock.toml");
  return {
    baseDir,
    lockfile: {
      path: "migration_lock.toml",
      content: existsSync(lockfile) ? readFileSync(lockfile, "utf8") : null,
    },
    shadowDbInitScript: "",
    migrationDirectories: names.map((name) => ({
      path: name,
      migrationFile: {
        path: "migration.sql",
        content: {
          tag: "ok",
          value: readFileSync(path.join(baseDir, name, "migration.sql"), "utf8"),
        },
      },
    })),
  };
}

/** The names of the migrations that a database has, oldest first. */
export async function appliedMigrations(session: Session): Promise<string[]> {
  const rows = await session.query(
    `SELECT migration_name FROM "_prisma_migrations" WHERE finished_at IS NOT NULL AND rolled_back_at IS NULL ORDER BY migration_name`,
  );
  return rows.map(([name]) => String(name));
}

/** The tables that any migration has created. Other tables in the database are not ours. */
export function tableNames(root: string): ReadonlySet<string> {
  const scripts = providers.flatMap((provider) => scriptsOf(root, provider).map(({ sql }) => sql));
  return new Set(
    scripts.flatMap((sql) =>
      [...sql.matchAll(/(?:CREATE TABLE|RENAME TO) "(\w+)"/g)].map(([, name]) => String(name)),
    ),
  );
}

/** The migrations of a provider as plain scripts, oldest first. */
export function scriptsOf(
  root: string,
  provider: Provider,
): { readonly name: string; readonly sql: string }[] {
  return readMigrations(root, provider).migrationDirectories.map(
    ({ path: name, migrationFile }) => ({
      name,
      sql: migrationFile.content.tag === "ok" ? migrationFile.content.value : "",
    }),
  );
}
