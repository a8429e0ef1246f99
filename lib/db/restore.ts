import { hash, randomUUID } from "node:crypto";
import {
  closeSync,
  copyFileSync,
  existsSync,
  fsyncSync,
  linkSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { type DatabaseTarget, sqliteFile } from "./adapter";
import { BackupError, decode, type Header, createTooNewError, type TableLine } from "./backup-file";
import { TableChecksum } from "./checksum";
import { inheritAccess } from "./file-mode";
import { whileUnused } from "./lock";
import { scriptsOf, tableNames } from "./migrations";
import { checkCanCreateTables } from "./postgresql";
import { releaseRoom, reserveRoom } from "./reserve";
import { providers } from "./schema-source";
import { openSession, type Session, type Value } from "./session";
import { releaseClosedFiles } from "./sqlite-connection";
import { closeLog, openLog } from "./wal";

type Checksums = ReadonlyMap<string, TableChecksum>;

export interface Restored {
  readonly header: Header;
  /** The checksum of each table. The restored database was verified against them. */
  readonly tables: Checksums;
  /** Where the replaced database was saved. */
  readonly before?: string;
}

/**
 * Replaces all of the site's data with a backup. The database is swapped atomically, after the
 * whole backup has been verified. The secrets are replaced next, or at the next start if this
 * process is killed in between ({@link finishRestore}). Throws a {@link BackupError}, and changes
 * nothing, if the site is running or the backup is unusable.
 * @param amend changes the verified tables, which have the backup's schema, before the swap
 */
export async function restore(
  root: string,
  target: DatabaseTarget,
  dataDir: string,
  input: AsyncIterable<Buffer>,
  amend?: (session: Session) => Promise<void>,
): Promise<Restored> {
  mkdirSync(dataDir, { recursive: true, mode: 0o700 });
  const restored = await whileUnused(target, async () => {
    await finishRestore(target, dataDir);
    const { header, contents } = await decode(input);
    const known = new Set(
      providers.flatMap((provider) => scriptsOf(root, provider).map(({ name }) => name)),
    );
    if (header.migrations.some((name) => !known.has(name))) throw createTooNewError(header);
    // The id is the current time as digits, down to the millisecond.
    const id = new Date().toISOString().replace(/\D/g, "").slice(0, 17);
    const pending: Pending = { id, secrets: header.secrets };
    let tables: Checksums = new Map();
    const load = async (session: Session) => {
      tables = await createAndFillTables(root, session, id, header, contents);
      await amend?.(session);
    };
    const newest = header.migrations.at(-1) ?? "";
    const isBehind = scriptsOf(root, target.provider).some(({ name }) => name > newest);
    const before =
      target.provider === "sqlite"
        ? await restoreSqlite(target, load, isBehind, () => recordPendingRestore(dataDir, pending))
        : await restorePostgresql(root, target, load, id, () =>
            recordPendingRestore(dataDir, pending),
          );
    await finishRestore(target, dataDir);
    return { header, tables, ...(before && { before }) };
  });
  if (!restored) {
    throw new BackupError(
      `The site is running. Stop it, restore the backup, and start it again. Nothing was changed.${target.provider === "postgresql" ? "\nBehind a pooler such as PgBouncer, restore through that pooler, and wait 30 seconds if the site was killed." : ""}`,
    );
  }
  return restored;
}

interface Pending {
  readonly id: string;
  readonly secrets: Header["secrets"];
}

const pendingFile = (dataDir: string) =>
  path.join(/* turbopackIgnore: true */ dataDir, "secrets.json.restoring");
const stageFile = (target: DatabaseTarget) => `${sqliteFile(target)}.restoring`;
const nameOfOldSchema = (id: string) => `before_restore_${id}`;

/** Records the restore just before the swap, so that the next start can finish or undo it. */
function recordPendingRestore(dataDir: string, pending: Pending): void {
  writeDurably(pendingFile(dataDir), JSON.stringify(pending));
}

/**
 * Completes a restore that was killed after the database swap, or cleans up one that was killed
 * before it.
 */
export async function finishRestore(target: DatabaseTarget, dataDir: string): Promise<void> {
  const file = pendingFile(dataDir);
  if (existsSync(file)) {
    const { id, secrets } = JSON.parse(readFileSync(file, "utf8")) as Pending;
    if (
      target.provider === "sqlite"
        ? !existsSync(/* turbopackIgnore: true */ stageFile(target))
        : await wasCommitted(target, id)
    ) {
      const current = path.join(/* turbopackIgnore: true */ dataDir, "secrets.json");
      const text = `${JSON.stringify(secrets, null, 2)}\n`;
      if (existsSync(current) && readFileSync(/* turbopackIgnore: true */ current, "utf8") !== text)
        copyFileSync(current, `${current}.before-restore-${id}`);
      writeDurably(current, text);
    }
    rmSync(file);
  }
  if (target.provider === "sqlite") rmSync(stageFile(target), { force: true });
}

async function restoreSqlite(
  target: DatabaseTarget,
  load: (session: Session) => Promise<void>,
  isBehind: boolean,
  beforeChange: () => void,
): Promise<string | undefined> {
  const file = sqliteFile(target);
  const stage = stageFile(target);
  const session = await openSession({ provider: "sqlite", url: `file:${stage}` }, "write");
  try {
    // No journal: the file is discarded unless it is completed.
    await session.script("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF");
    await load(session);
    await reserveRoom(file, isBehind ? statSync(stage).size : 0);
  } catch (error) {
    releaseRoom(file);
    await session.end(false);
    await releaseClosedFiles();
    rmSync(stage, { force: true });
    throw error;
  }
  await session.end(true);
  syncFile(stage);
  inheritAccess(stage, file);
  const before = existsSync(file) ? saveOldSqlite(file) : undefined;
  await releaseClosedFiles();
  beforeChange();
  renameSync(stage, file);
  for (const end of ["-wal", "-shm"]) rmSync(file + end, { force: true });
  syncFolder(path.dirname(file));
  return before;
}

/** Saves the current database, including its write-ahead log, under another name. */
function saveOldSqlite(file: string): string {
  let before = `${file}.before-restore`;
  for (let n = 2; existsSync(/* turbopackIgnore: true */ before); n += 1)
    before = `${file}.before-restore-${n}`;
  try {
    openLog(file);
    closeLog(file);
  } catch {
    // The database is damaged, which may be why it is being restored. Save the files unchanged.
    if (existsSync(/* turbopackIgnore: true */ `${file}-wal`))
      copyFileSync(`${file}-wal`, `${before}-wal`);
  }
  try {
    linkSync(file, before);
  } catch {
    // Some file systems have no hard links.
    copyFileSync(file, before);
  }
  return before;
}

async function restorePostgresql(
  root: string,
  target: DatabaseTarget,
  load: (session: Session) => Promise<void>,
  id: string,
  beforeChange: () => void,
): Promise<string | undefined> {
  const session = await openSession(target, "write");
  let isComplete = false;
  try {
    await checkCanCreateTables(session.query, target.url);
    const before = await saveOldPostgresql(root, session, nameOfOldSchema(id));
    await load(session);
    beforeChange();
    isComplete = true;
    return before;
  } finally {
    await session.end(isComplete);
  }
}

/** Moves the site's tables, if any, to another schema. Resolves to their new location. */
async function saveOldPostgresql(
  root: string,
  session: Session,
  name: string,
): Promise<string | undefined> {
  const siteTables = new Set([...tableNames(root), "_prisma_migrations"]);
  const tables = (
    await session.query("SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema()")
  )
    .map(([table]) => String(table))
    .filter((table) => siteTables.has(table));
  if (tables.length === 0) return undefined;
  const [rights] = await session.query(
    "SELECT has_database_privilege(current_database(), 'CREATE')",
  );
  if (rights?.[0]) {
    await session.script(`CREATE SCHEMA ${name}`);
    for (const table of tables) await session.script(`ALTER TABLE "${table}" SET SCHEMA ${name}`);
    return `the schema ${name}`;
  }
  // Copied rather than renamed, since a renamed table's indexes would keep the names that the new ones need.
  for (const table of tables)
    await session.script(`CREATE TABLE "${name}_${table}" AS TABLE "${table}"`);
  await session.script(`DROP TABLE ${tables.map((table) => `"${table}"`).join(", ")}`);
  return `the tables ${name}_*`;
}

/**
 * Creates the tables at the backup's schema version, with the matching migration history, and fills
 * them.
 */
async function createAndFillTables(
  root: string,
  session: Session,
  id: string,
  header: Header,
  contents: AsyncIterable<TableLine | Value[]>,
): Promise<Checksums> {
  const newest = header.migrations.at(-1) ?? "";
  // Some migrations exist for only one of the two databases.
  const migrations = scriptsOf(root, session.provider).filter(({ name }) => name <= newest);
  for (const { sql } of migrations) await session.script(sql);
  await session.script(historyTable[session.provider]);

  const now = new Date().toISOString();
  const history = migrations.map(({ name, sql }, index) => [
    // This id later proves that the restore was committed.
    index === 0 ? nameOfOldSchema(id) : randomUUID(),
    hash("sha256", sql),
    now,
    name,
    now,
    1,
  ]);
  await session.insert(
    "_prisma_migrations",
    {
      id: "text",
      checksum: "text",
      finished_at: "time",
      migration_name: "text",
      started_at: "time",
      applied_steps_count: "integer",
    },
    history,
  );

  const tables = await session.tables(tableNames(root));
  const expected = new Map<TableLine, TableChecksum>();
  await session.inAnyOrder(async () => {
    let table: TableLine | undefined;
    let rows: Value[][] = [];
    const flush = async () => {
      if (table && rows.length > 0) await session.insert(table.table, table.columns, rows);
      rows = [];
    };

    for await (const item of contents) {
      if (Array.isArray(item)) {
        if (table) expected.get(table)?.add(item);
        if (rows.push(item) >= 50) await flush();
        continue;
      }
      await flush();
      table = item;
      expected.set(table, new TableChecksum(Object.keys(table.columns)));
      const columns = tables.get(item.table);
      if (!columns || Object.keys(item.columns).some((name) => !(name in columns))) {
        throw new BackupError(
          `The backup has a table ${item.table} of a form that this version does not know. Restore it with the version that made it (${header.product}).`,
        );
      }
    }
    await flush();
  });

  for (const [table, checksum] of expected) await verifyTable(session, table, checksum);
  return new Map([...expected].map(([{ table }, checksum]) => [table, checksum]));
}

/** Reads a table back to verify it, since a database may silently round or convert values. */
async function verifyTable(
  session: Session,
  { table, columns }: TableLine,
  expected: TableChecksum,
): Promise<void> {
  const found = new TableChecksum(Object.keys(columns));
  for await (const rows of session.rows(table, columns)) for (const row of rows) found.add(row);
  if (found.rows !== expected.rows || found.checksum !== expected.checksum) {
    throw new BackupError(
      `The table ${table} would not be the same as in the backup: ${found.rows} rows with checksum ${found.checksum}, instead of ${expected.rows} with ${expected.checksum}. Check that the database uses UTF-8. Nothing was changed.`,
    );
  }
}

/** The same table that Prisma's engine creates. */
const historyTable = {
  sqlite: `CREATE TABLE "_prisma_migrations" ("id" TEXT PRIMARY KEY NOT NULL, "checksum" TEXT NOT NULL, "finished_at" DATETIME, "migration_name" TEXT NOT NULL, "logs" TEXT, "rolled_back_at" DATETIME, "started_at" DATETIME NOT NULL DEFAULT current_timestamp, "applied_steps_count" INTEGER UNSIGNED NOT NULL DEFAULT 0)`,
  postgresql: `CREATE TABLE "_prisma_migrations" ("id" VARCHAR(36) PRIMARY KEY NOT NULL, "checksum" VARCHAR(64) NOT NULL, "finished_at" TIMESTAMPTZ, "migration_name" VARCHAR(255) NOT NULL, "logs" TEXT, "rolled_back_at" TIMESTAMPTZ, "started_at" TIMESTAMPTZ NOT NULL DEFAULT now(), "applied_steps_count" INTEGER NOT NULL DEFAULT 0)`,
};

async function wasCommitted(target: DatabaseTarget, id: string): Promise<boolean> {
  const session = await openSession(target, "read");
  const exists = async (query: string) => (await session.query(query)).length > 0;
  try {
    return (
      // Earlier versions left only this schema as evidence.
      (await exists(`SELECT 1 FROM pg_namespace WHERE nspname = '${nameOfOldSchema(id)}'`)) ||
      ((await exists("SELECT 1 WHERE to_regclass('_prisma_migrations') IS NOT NULL")) &&
        (await exists(`SELECT 1 FROM _prisma_migrations WHERE id = '${nameOfOldSchema(id)}'`)))
    );
  } finally {
    await session.end(false);
  }
}

/** Replaces the file atomically: after a crash it has either the old content or the new. */
function writeDurably(file: string, text: string): void {
  writeFileSync(`${file}.new`, text, { mode: 0o600, flush: true });
  inheritAccess(`${file}.new`, file);
  renameSync(`${file}.new`, file);
  syncFolder(path.dirname(file));
}

/** Windows flushes only a file that is open for writing. */
function syncFile(file: string): void {
  sync(openSync(file, "r+"));
}

/** Makes a rename durable. Windows has no such call for a folder; its file system journals renames. */
export function syncFolder(folder: string): void {
  if (process.platform !== "win32") sync(openSync(folder, "r"));
}

function sync(descriptor: number): void {
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
