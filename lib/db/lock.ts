import { mkdirSync } from "node:fs";
import { hostname } from "node:os";
import path from "node:path";
import { PrismaPg } from "@prisma/adapter-pg";
import { adapterFor, type DatabaseTarget, sqliteFile } from "./adapter";
import { SqliteConnection } from "./sqlite-connection";

/** Any constant will do, as long as it is ours. */
const ADVISORY_KEY = 727_274_801;

export interface Waiting {
  /** Told for whom this waits, at once and then now and again. */
  readonly say?: (message: string) => void;
  /** Ends the wait; the promise is then rejected with the signal's reason. */
  readonly signal?: AbortSignal;
}

/**
 * Runs `work` while no other process migrates the same database; waits for one that does, for as long as it takes. `alone` tells
 * whether nobody else has the database open (SQLite only: see {@link holdDatabase}).
 * The lock ends with the process that holds it, however that ends: an advisory lock of PostgreSQL's session, and beside an
 * SQLite database a file that SQLite itself locks.
 */
export async function withMigrationLock<T>(
  target: DatabaseTarget,
  work: (alone: boolean) => Promise<T>,
  { say = console.log, signal }: Waiting = {},
): Promise<T> {
  const lock = target.provider === "sqlite" ? sqliteLock(target) : await postgresqlLock(target.url);
  try {
    for (let tries = 0; !(await lock.take()); tries += 1) {
      signal?.throwIfAborted();
      if (tries % 600 === 0)
        say(`Waiting for ${await lock.holder()}, which is migrating the database.`);
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    return await work(lock.alone());
  } finally {
    await lock.release();
  }
}

/** For as long as this process lives, others can tell that it uses the database. Returns the way out. */
export async function holdDatabase(target: DatabaseTarget): Promise<() => Promise<void>> {
  // PostgreSQL knows who is connected.
  if (target.provider === "postgresql") return () => Promise.resolve();
  const file = lockFile(target);
  file.executeScript("BEGIN");
  // Refused for the moment in which somebody else has the file to himself.
  while (!succeeds(() => file.execute("SELECT * FROM sqlite_master")))
    await new Promise((resolve) => setTimeout(resolve, 50));
  return async () => {
    file.executeScript("ROLLBACK");
    file.close();
  };
}

/** Runs `work` while nobody else may open the database; resolves to undefined, without having run it, if a server uses it now. */
export async function whileUnused<T>(
  target: DatabaseTarget,
  work: () => Promise<T>,
): Promise<T | undefined> {
  if (target.provider === "postgresql" && (await otherConnections(target)) > 0) return undefined;
  const lock = target.provider === "sqlite" ? sqliteLock(target) : await postgresqlLock(target.url);
  try {
    return (await lock.take()) && lock.alone() ? await work() : undefined;
  } finally {
    await lock.release();
  }
}

/** How many others use the database. The server's connections carry the same name as this process's. */
async function otherConnections(target: DatabaseTarget): Promise<number> {
  const adapter = await adapterFor(target).connect();
  try {
    const sql = `SELECT count(*)::int FROM pg_stat_activity
      WHERE datname = current_database() AND application_name = current_setting('application_name') AND pid <> pg_backend_pid()`;
    return Number((await adapter.queryRaw({ sql, args: [], argTypes: [] })).rows[0]?.[0]);
  } finally {
    await adapter.dispose();
  }
}

interface Lock {
  take(): Promise<boolean>;
  /** Whether it was taken with nobody else there. */
  alone(): boolean;
  /** Who has it. */
  holder(): Promise<string>;
  release(): Promise<void>;
}

function lockFile(target: DatabaseTarget): SqliteConnection {
  mkdirSync(path.dirname(sqliteFile(target)), { recursive: true });
  // Waiting inside SQLite would block this process, and with it the holder if that is in this process too: ask, do not wait.
  return new SqliteConnection(`${sqliteFile(target)}.lock`, 0);
}

/** False when another process has the lock. */
function succeeds(statement: () => unknown): boolean {
  try {
    statement();
    return true;
  } catch (error) {
    if (String((error as { code?: unknown }).code).startsWith("SQLITE_BUSY")) return false;
    throw error;
  }
}

function sqliteLock(target: DatabaseTarget): Lock {
  const file = lockFile(target);
  // Without a journal file, a backup to another disk works when this one is full.
  const begins = (how: string) =>
    succeeds(() => file.executeScript(`PRAGMA journal_mode = MEMORY; BEGIN ${how}`));
  let taken: "alone" | "beside others" | undefined;
  return {
    take: async () => {
      if (begins("EXCLUSIVE")) taken = "alone";
      else if (begins("IMMEDIATE")) taken = "beside others";
      return taken !== undefined;
    },
    alone: () => taken === "alone",
    holder: () => Promise.resolve("another process"),
    release: async () => {
      // A COMMIT would wait for every running server, since each holds a read lock.
      if (taken) file.executeScript("ROLLBACK");
      file.close();
    },
  };
}

async function postgresqlLock(url: string): Promise<Lock> {
  // The lock lives as long as this one connection, so it must not be closed for being idle while the migration runs on others.
  const adapter = await new PrismaPg({
    connectionString: url,
    max: 1,
    idleTimeoutMillis: 0,
    keepAlive: true,
    application_name: `reconcile on ${hostname()}, process ${process.pid}`,
  }).connect();
  const ask = async (sql: string) =>
    (await adapter.queryRaw({ sql, args: [], argTypes: [] })).rows[0]?.[0];
  return {
    take: async () => (await ask(`SELECT pg_try_advisory_lock(${ADVISORY_KEY})::text`)) === "true",
    alone: () => true,
    holder: async () =>
      String(
        (await ask(`SELECT application_name FROM pg_locks JOIN pg_stat_activity USING (pid)
      WHERE locktype = 'advisory' AND objid = ${ADVISORY_KEY} AND granted AND datname = current_database()`)) ??
          "another process",
      ),
    release: () => adapter.dispose(),
  };
}
