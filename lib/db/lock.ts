import { mkdirSync } from "node:fs";
import { hostname } from "node:os";
import path from "node:path";
import type { Transaction } from "@prisma/driver-adapter-utils";
import { type DatabaseTarget, sqliteFile } from "./adapter";
import { ask, beginLongTransaction, connectPostgresql, endTransaction } from "./postgresql";
import { loadSqlite, SqliteConnection, unlessBusy } from "./sqlite-connection";

/** An arbitrary number that identifies our advisory lock. */
const ADVISORY_KEY = 727_274_801;

/** A process counts as dead after this long without a heartbeat. */
export const silenceMs = 30_000;

export interface Waiting {
  /** Reports who holds the lock: when the wait starts, and then periodically. It also reports the end. */
  readonly say?: (message: string) => void;
  /** Cancels the wait. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/**
 * Runs `work` while holding the migration lock, and waits for the lock without a timeout. `alone`
 * says whether no other process has the database open (SQLite only, see {@link holdDatabase}). The
 * lock is released even if the process is killed: it is an advisory lock on PostgreSQL, and a
 * locked file next to an SQLite database.
 */
export async function withMigrationLock<T>(
  target: DatabaseTarget,
  work: (alone: boolean) => Promise<T>,
  { say = console.log, signal }: Waiting = {},
): Promise<T> {
  const lock = await (target.provider === "sqlite"
    ? sqliteLock(target)
    : postgresqlLock(target.url));
  try {
    let tries = 0;
    for (; !(await lock.take()); tries += 1) {
      signal?.throwIfAborted();
      // 600 tries of 50 ms each make one message every 30 seconds.
      if (tries % 600 === 0) {
        const holder = await lock.holder();
        say(`Waiting for ${holder} to finish checking or changing the database's tables.`);
      }
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    if (tries > 0) say("The other process has finished with the database's tables.");

    return await work(lock.alone());
  } finally {
    await lock.release();
  }
}

/** Marks the database as in use until this process exits. Returns a function that releases it. */
export async function holdDatabase(target: DatabaseTarget): Promise<() => Promise<void>> {
  // PostgreSQL tracks its connections itself.
  if (target.provider === "postgresql") return () => Promise.resolve();
  const file = await lockFile(target);
  file.executeScript("BEGIN");
  // This fails briefly while another process has an exclusive lock.
  while (!unlessBusy(() => file.execute("SELECT * FROM sqlite_master")))
    await new Promise((resolve) => setTimeout(resolve, 50));
  return async () => {
    file.executeScript("ROLLBACK");
    file.close();
  };
}

/**
 * Runs `work` with exclusive access. Resolves to undefined, without running it, if a server is
 * using the database.
 */
export async function whileUnused<T>(
  target: DatabaseTarget,
  work: () => Promise<T>,
): Promise<T | undefined> {
  if (target.provider === "postgresql" && (await isInUse(target.url))) return undefined;
  const lock = await (target.provider === "sqlite"
    ? sqliteLock(target)
    : postgresqlLock(target.url));
  try {
    return (await lock.take()) && lock.alone() ? await work() : undefined;
  } finally {
    await lock.release();
  }
}

/** Whether a server is using this PostgreSQL database. */
export async function isInUse(url: string): Promise<boolean> {
  const connection = await connectPostgresql(url);
  const exists = async (query: string) =>
    Boolean(await ask(connection, `SELECT EXISTS (${query})`));
  try {
    if (!connection.pooled) {
      // A running server's connections have the same application name as ours.
      const others = `SELECT FROM pg_stat_activity WHERE datname = current_database()
        AND application_name = current_setting('application_name') AND pid <> pg_backend_pid()`;
      if (!(await exists(others))) return false;
      if (await exists(`${others} AND usename = session_user`)) return true;
    }
    // Connections are not proof: another user's may belong to another site, and a pooler keeps its
    // own open after the site has stopped. So check the heartbeats.
    const since = new Date(Date.now() - silenceMs).toISOString();
    return (
      (await exists(
        `SELECT FROM pg_class WHERE oid = to_regclass('"SiteProcess"') AND has_table_privilege(oid, 'SELECT')`,
      )) && (await exists(`SELECT FROM "SiteProcess" WHERE "seenAt" > '${since}'`))
    );
  } finally {
    await connection.dispose();
  }
}

interface Lock {
  take(): Promise<boolean>;
  /** Whether no other process had the database open when the lock was taken. */
  alone(): boolean;
  /** Describes the process that holds the lock. */
  holder(): Promise<string>;
  release(): Promise<void>;
}

async function lockFile(target: DatabaseTarget): Promise<SqliteConnection> {
  await loadSqlite();
  mkdirSync(path.dirname(sqliteFile(target)), { recursive: true, mode: 0o700 });
  // No busy timeout: waiting inside SQLite blocks the event loop, and the holder may be in this
  // process.
  return new SqliteConnection(`${sqliteFile(target)}.lock`, 0);
}

async function sqliteLock(target: DatabaseTarget): Promise<Lock> {
  const file = await lockFile(target);
  let taken: "alone" | "beside others" | undefined;
  return {
    take: async () => {
      if (file.tryLock("EXCLUSIVE")) taken = "alone";
      else if (file.tryLock("IMMEDIATE")) taken = "beside others";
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

/**
 * The lock belongs to a transaction that stays open. Behind a pooler, a session lock would outlive
 * the process that took it.
 */
async function postgresqlLock(url: string): Promise<Lock> {
  const connection = await connectPostgresql(url, {
    name: `reconcile on ${hostname()}, process ${process.pid}`,
  });
  let transaction: Transaction | undefined;
  const end = async () => {
    if (transaction) await endTransaction(transaction, false);
    transaction = undefined;
  };
  return {
    async take() {
      transaction = await beginLongTransaction(connection);
      if (await ask(transaction, `SELECT pg_try_advisory_xact_lock(${ADVISORY_KEY})`)) return true;
      // Processes that wait must not use up a pooler's connections.
      await end();
      return false;
    },
    alone: () => true,
    holder: async () =>
      String(
        (await ask(
          connection,
          `SELECT application_name FROM pg_locks JOIN pg_stat_activity USING (pid)
      WHERE locktype = 'advisory' AND objid = ${ADVISORY_KEY} AND granted AND datname = current_database()`,
        )) ?? "another process",
      ),
    async release() {
      await end();
      await connection.dispose();
    },
  };
}
