import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import type Libsql from "libsql";
import { LRUCache } from "lru-cache";
import { makePrivate } from "./file-mode";

let Database: typeof Libsql;

/**
 * Loads SQLite's native module. Call it before opening a connection. A site on PostgreSQL never
 * loads it.
 *
 * The driver is libsql. better-sqlite3 is faster, but needs a compiler wherever its binary cannot
 * be downloaded.
 */
export async function loadSqlite(): Promise<void> {
  try {
    // Not bundled: the bundler would rename the package, and the native module must be loaded only
    // once.
    Database ??= (await import(/* turbopackIgnore: true */ "libsql")).default;
  } catch (error) {
    const { platform, arch } = process;
    const advice =
      platform === "win32" && arch === "arm64"
        ? "It has no build for Windows on ARM. Install the x64 version of Node, which Windows runs too, and delete node_modules"
        : "It is built for Linux and macOS on x64 and arm64, and for Windows on x64. There, delete node_modules and install again, with optional dependencies";
    throw new Error(
      `SQLite's driver (libsql) cannot be loaded on ${platform}-${arch}: ${(error as Error).message.split("\n")[0]}\n${advice}. Or use PostgreSQL, by setting DATABASE_URL.`,
      { cause: error },
    );
  }
}

/**
 * Resolves when closed connections have released their files. libsql keeps a file open until all
 * its statements are garbage-collected, and Windows cannot rename, replace or delete an open SQLite
 * file.
 */
export async function releaseClosedFiles(): Promise<void> {
  setFlagsFromString("--expose-gc");
  (runInNewContext("gc") as () => void)();
  // Native objects are finalized in a later turn of the event loop.
  await setImmediate();
  await setImmediate();
}

export interface Result {
  readonly columns: readonly string[];
  readonly columnTypes: readonly string[];
  readonly rows: readonly (readonly unknown[])[];
  readonly rowsAffected: number;
}

interface Prepared extends Pick<Result, "columns" | "columnTypes"> {
  readonly statement: Libsql.Statement;
}

/** The site has a few hundred different statements, and uses about fifty all the time. */
const mostPrepared = 200;
/**
 * The statements that can be cached. Any other may change the schema, or acts when it is prepared.
 */
const reusable = /^\s*(SELECT|INSERT|UPDATE|DELETE|WITH|BEGIN|COMMIT|ROLLBACK)\b/i;

/**
 * A connection to an SQLite file that prepares each statement once. libsql's own client prepares
 * it on every call, which costs more than running it, and frees it only when it is garbage-collected.
 */
export class SqliteConnection {
  readonly #db: Libsql.Database;
  readonly #prepared = new LRUCache<string, Prepared>({ max: mostPrepared });

  /** @param busyMs how long a statement waits for another process's lock */
  constructor(file: string, busyMs = 5_000) {
    if (!Database) throw new Error("Call loadSqlite() before opening an SQLite connection.");
    this.#db = withErrorCode(() => new Database(file, { timeout: busyMs }));
    makePrivate(file);
    // wal.ts runs the checkpoints, one process at a time, and gives each new log its marker.
    this.#db.exec("PRAGMA wal_autocheckpoint = 0");
  }

  get inTransaction(): boolean {
    return this.#db.inTransaction;
  }

  execute(sql: string, args: readonly unknown[] = []): Result {
    return withErrorCode(() => {
      const prepared = this.#prepared.get(sql) ?? this.#prepare(sql);
      const result = this.#run(prepared, args.map(toSqliteValue));
      if (reusable.test(sql)) this.#prepared.set(sql, prepared);
      else if (!/^PRAGMA\b/i.test(sql)) this.#prepared.clear();
      return result;
    });
  }

  executeScript(script: string): void {
    this.#prepared.clear();
    withErrorCode(() => this.#db.exec(script));
  }

  /** Uses the file as a lock, by beginning a transaction. Returns false if the lock is taken. */
  tryLock(mode: "IMMEDIATE" | "EXCLUSIVE"): boolean {
    // Without a journal file, a backup to another disk works when this one is full.
    return unlessBusy(() => this.executeScript(`PRAGMA journal_mode = MEMORY; BEGIN ${mode}`));
  }

  close(): void {
    this.#prepared.clear();
    this.#db.close();
  }

  #prepare(sql: string): Prepared {
    const statement = this.#db.prepare(sql).safeIntegers(true);
    const columns = statement.columns();
    if (columns.length > 0) statement.raw(true);
    return {
      statement,
      columns: columns.map(({ name }) => name),
      columnTypes: columns.map(({ type }) => type ?? ""),
    };
  }

  #run({ statement, columns, columnTypes }: Prepared, values: unknown[]): Result {
    try {
      if (columns.length === 0)
        return { columns, columnTypes, rows: [], rowsAffected: statement.run(values).changes };
      const rows = (statement.all(values) as unknown[][]).map((row) => row.map(fromSqliteValue));
      return { columns, columnTypes, rows, rowsAffected: 0 };
    } catch (error) {
      if (error instanceof Database.SqliteError && error.code.startsWith("SQLITE_BUSY"))
        this.#reset(statement, values);
      throw error;
    }
  }

  /**
   * A write that found the database busy stays active, and until it is reset, later writes succeed
   * but are not committed (tursodatabase/libsql-client-ts#352). libsql resets only in `get`, so
   * the statement runs again, with writing turned off.
   */
  #reset(statement: Libsql.Statement, values: unknown[]): void {
    this.#db.exec("PRAGMA query_only = ON");
    try {
      statement.get(values);
    } catch {
      // Expected, since writing is off.
    } finally {
      this.#db.exec("PRAGMA query_only = OFF");
    }
  }
}

/** Runs a statement. Returns false if another connection has the lock that it needs. */
export function unlessBusy(statement: () => unknown): boolean {
  try {
    statement();
    return true;
  } catch (error) {
    if (String((error as { code?: unknown }).code).startsWith("SQLITE_BUSY")) return false;
    throw error;
  }
}

/** The native module crashes the process on a value of an unknown type. */
function toSqliteValue(value: unknown): unknown {
  if (typeof value === "boolean") return value ? 1 : 0;
  if (value instanceof Uint8Array) return Buffer.from(value);
  if (value === null || typeof value === "string" || typeof value === "bigint") return value;
  if (Number.isFinite(value)) return value;
  throw new TypeError(`SQLite cannot store ${String(value)}.`);
}

function fromSqliteValue(value: unknown): unknown {
  if (typeof value !== "bigint") return value;
  if (!Number.isSafeInteger(Number(value))) throw new RangeError(`${value} is too large to read.`);
  return Number(value);
}

/** Prisma passes on only an error's message, so add the code to it. */
function withErrorCode<T>(call: () => T): T {
  try {
    return call();
  } catch (error) {
    if (error instanceof Database.SqliteError) error.message = `${error.code}: ${error.message}`;
    throw error;
  }
}
