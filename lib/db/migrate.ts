import { existsSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { SqlDriverAdapter } from "@prisma/driver-adapter-utils";
import type { MigrationList, SchemaEngine } from "@prisma/schema-engine-wasm";
import { greatest } from "d3-array";
import { connect, type DatabaseTarget, sqliteFile } from "./adapter";
import { makeCopiesPrivate } from "./file-mode";
import { isInUse, type Waiting, withMigrationLock } from "./lock";
import { inOneTransaction } from "./migration-transaction";
import { readMigrations } from "./migrations";
import { explainRefusal } from "./outage";
import { ask, checkCanCreateTables } from "./postgresql";
import { releaseRoom } from "./reserve";
import { withSchemaEngine } from "./schema-engine";
import { checkIntact, closeLog, lacksLog, openLog } from "./wal";

const filters = { externalTables: [], externalEnums: [] };

/** The database cannot be migrated. The message says why and what to do. */
export class MigrationError extends Error {}

export interface Migrated {
  /** Names of the migrations that were applied just now. */
  readonly applied: readonly string[];
  /** The path of the SQLite copy that was made before migrating. */
  readonly backup?: string;
  /** The new path of a write-ahead log that belonged to another SQLite file. */
  readonly logAside?: string;
  /**
   * Whether the SQLite file was copied without its write-ahead log, and may lack the last writes.
   */
  readonly logMissing?: boolean;
  /** Whether the database lacks migrations, because `upgrade` was "never". */
  readonly isBehind?: boolean;
}

export interface MigrateOptions extends Waiting {
  /**
   * When a database of an earlier version is migrated. "unless-in-use" throws if a server has it open,
   * because that server could not use the new schema. An empty database always gets its tables.
   */
  readonly upgrade?: "always" | "unless-in-use" | "never";
}

/** The action to take if the database lacks migrations. */
type IfBehind = "migrate" | "leave" | "refuse";

/**
 * Applies the checked-in migrations with Prisma's engine and its `_prisma_migrations` table, so
 * `prisma migrate` can take over at any time. Waits if another process is migrating. `first` runs
 * beforehand, under the same lock. Throws a {@link MigrationError} if a migration fails, was
 * interrupted or was edited after it was applied, or if the database comes from a newer version of
 * Reconcile. An SQLite file that no other process uses is first checked for damage.
 */
export function migrate(
  root: string,
  target: DatabaseTarget,
  {
    first,
    upgrade = "always",
    ...waiting
  }: MigrateOptions & { readonly first?: () => Promise<void> } = {},
): Promise<Migrated> {
  return withMigrationLock(
    target,
    async (alone) => {
      await first?.();
      if (target.provider === "sqlite") makeCopiesPrivate(sqliteFile(target));
      if (target.provider === "sqlite" && upgrade !== "never") releaseRoom(sqliteFile(target));
      const isRefused =
        upgrade === "unless-in-use" &&
        (target.provider === "postgresql" ? await isInUse(target.url) : !alone);
      const ifBehind = upgrade === "never" ? "leave" : isRefused ? "refuse" : "migrate";
      if (target.provider === "postgresql" || !alone) return migrateLocked(root, target, ifBehind);
      const file = sqliteFile(target);
      const logMissing = lacksLog(file);
      const logAside = openLog(file);
      try {
        checkIntact(file);
        const migrated = await migrateLocked(root, target, ifBehind);
        return { ...migrated, ...(logAside && { logAside }), ...(logMissing && { logMissing }) };
      } catch (error) {
        closeLog(file);
        throw error;
      }
    },
    waiting,
  );
}

async function migrateLocked(
  root: string,
  target: DatabaseTarget,
  ifBehind: IfBehind,
): Promise<Migrated> {
  const migrationsList = readMigrations(root, target.provider);
  if (migrationsList.migrationDirectories.length === 0) {
    throw new MigrationError(
      `No migrations in ${migrationsList.baseDir}. Is the installation whole?`,
    );
  }
  const connection = await connect(target, "maintenance");
  const applyOn = (on: SqlDriverAdapter, isNew: boolean) =>
    withSchemaEngine(root, target.provider, on, async (engine) =>
      isNew
        ? {
            applied: (await engine.applyMigrations({ migrationsList, filters }))
              .appliedMigrationNames,
          }
        : upgrade(engine, target, migrationsList, ifBehind),
    );
  const findCopy = () => target.provider === "sqlite" && findNewestCopy(sqliteFile(target));
  const earlierCopy = findCopy();
  try {
    if (target.provider === "postgresql") {
      return await inOneTransaction(connection, async (inside) =>
        applyOn(inside, await prepareIfNew(inside, target.url)),
      );
    }
    // With libsql, the engine reports a missing table as an error, so check first.
    if (!(await ask(connection, "SELECT 1 FROM sqlite_master WHERE name = '_prisma_migrations'")))
      return await inOneTransaction(connection, (inside) => applyOn(inside, true));
    // SQLite cannot rebuild a referenced table inside a transaction, so we rely on a copy instead.
    return await applyOn(connection, false);
  } catch (error) {
    if (error instanceof MigrationError) throw error;
    const advice =
      findCopy() === earlierCopy
        ? "Nothing was changed. Fix the cause and start again."
        : recovery(target);
    throw new MigrationError(`Migrating the database failed: ${describeError(error)}\n${advice}`, {
      cause: error,
    });
  } finally {
    await connection.dispose();
  }
}

/** Whether the PostgreSQL database has no site yet. If so, checks that one can be created. */
async function prepareIfNew(on: SqlDriverAdapter, url: string): Promise<boolean> {
  if (await ask(on, `SELECT to_regclass('"LabPass"') IS NOT NULL`)) return false;
  await checkCanCreateTables(
    async (sql) => (await on.queryRaw({ sql, args: [], argTypes: [] })).rows,
    url,
  );
  const others = await ask(
    on,
    `SELECT string_agg(tablename, ', ' ORDER BY tablename) FROM (SELECT tablename FROM pg_tables
      WHERE schemaname = current_schema() AND tablename NOT IN ('_prisma_migrations', 'spatial_ref_sys') LIMIT 5) AS some_tables`,
  );
  if (others) {
    throw new MigrationError(
      `The schema ${await ask(on, "SELECT current_schema()::text")} already has tables (${others}), but no complete Reconcile site. Nothing was changed.\nUse an empty database or a schema of the site's own. If the tables are left from a first start that was interrupted, drop them.`,
    );
  }
  // Earlier versions left a record of a failed first migration.
  if (await ask(on, "SELECT to_regclass('_prisma_migrations') IS NOT NULL"))
    await on.executeScript("DELETE FROM _prisma_migrations WHERE finished_at IS NULL");
  return true;
}

async function upgrade(
  engine: SchemaEngine,
  target: DatabaseTarget,
  migrationsList: MigrationList,
  ifBehind: IfBehind,
): Promise<Migrated> {
  const diagnosis = await engine.diagnoseMigrationHistory({
    migrationsList,
    optInToShadowDatabase: false,
    filters,
  });
  refuseIfAny(
    diagnosis.failedMigrationNames,
    "was interrupted or failed at an earlier start, and the database may be halfway between two versions",
    recovery(target),
  );
  refuseIfAny(
    diagnosis.editedMigrationNames,
    "has been changed since it was applied to this database",
    "Put back the file as it was; add a new migration for a new change.",
  );
  if (
    diagnosis.history?.diagnostic === "migrationsDirectoryIsBehind" ||
    diagnosis.history?.diagnostic === "historiesDiverge"
  ) {
    refuseIfAny(
      diagnosis.history.unpersistedMigrationNames,
      "is in the database but not in this version of Reconcile",
      "Start the newer version that applied it, or restore a backup from before.",
    );
  }
  if (!diagnosis.history) return { applied: [] };
  if (ifBehind === "leave") return { applied: [], isBehind: true };
  if (ifBehind === "refuse") {
    throw new MigrationError(
      "A site of an earlier version is using this database, so it was not migrated. Nothing was changed.\nUpdate that site first (npm run update), or stop it.",
    );
  }
  const next =
    diagnosis.history.diagnostic === "databaseIsBehind"
      ? diagnosis.history.unappliedMigrationNames[0]
      : undefined;
  const backup = target.provider === "sqlite" && next ? await copySqlite(target, next) : undefined;
  const { appliedMigrationNames } = await engine.applyMigrations({ migrationsList, filters });
  return { applied: appliedMigrationNames, ...(backup && { backup }) };
}

function refuseIfAny(names: readonly string[], what: string, advice: string): void {
  if (names.length > 0)
    throw new MigrationError(`The migration ${names.join(", ")} ${what}.\n${advice}`);
}

function recovery(target: DatabaseTarget): string {
  if (target.provider === "postgresql")
    return "Restore the newest backup (npm run restore) with the version that made it, or repair the database by hand and mark the migration with `prisma migrate resolve`.";

  const file = sqliteFile(target);
  const copy = findNewestCopy(file);
  if (!copy)
    return `Restore the newest backup (npm run restore). If the site never started, delete ${file} instead.`;
  return `The newest copy from before a migration is ${copy} (${modifiedAt(copy).toISOString()}). With the site stopped, copy it over ${file}, and start again. If it fails again, copy the file once more and go back to the earlier version (docs/operations.md#rolling-back).`;
}

/** The latest file that {@link copySqlite} has finished. A migration's name starts with its time. */
function findNewestCopy(file: string): string | undefined {
  const { dir, base } = path.parse(file);
  const prefix = `${base}.before-`;
  const copies = readdirSync(/* turbopackIgnore: true */ dir)
    .filter((name) => name.startsWith(prefix) && /^\d\w*(-\d+)?$/.test(name.slice(prefix.length)))
    .map((name) => path.join(/* turbopackIgnore: true */ dir, name));
  return greatest(copies, modifiedAt);
}

const modifiedAt = (file: string): Date => statSync(/* turbopackIgnore: true */ file).mtime;

/** The engine's error message, without its stack trace. */
function describeError(error: unknown): string {
  const { message } = error as { message?: unknown };
  return explainRefusal(error) ?? (typeof message === "string" ? message : String(error));
}

/**
 * Copies the database before the migration `next`, without overwriting an earlier copy. Returns the
 * copy's path.
 */
async function copySqlite(target: DatabaseTarget, next: string): Promise<string> {
  const base = `${sqliteFile(target)}.before-${next}`;
  let copy = base;
  for (let n = 2; existsSync(/* turbopackIgnore: true */ copy); n += 1) copy = `${base}-${n}`;
  const unfinished = `${copy}.unfinished`;
  rmSync(unfinished, { force: true });
  const adapter = await connect(target, "maintenance");
  try {
    // SQLite fills an empty file, but would create one that every user can read.
    writeFileSync(unfinished, "", { mode: 0o600 });
    await adapter.executeRaw({
      sql: "VACUUM INTO ?",
      args: [unfinished],
      argTypes: [{ scalarType: "string", arity: "scalar" }],
    });
  } catch (error) {
    rmSync(unfinished, { force: true });
    throw new MigrationError(
      `The database could not be copied before its migration: ${describeError(error)}\nNothing was changed.`,
      { cause: error },
    );
  } finally {
    await adapter.dispose();
  }
  renameSync(unfinished, copy);
  return copy;
}
