import { closeSync, fdatasync, mkdirSync, openSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { PrismaLibSql } from "@prisma/adapter-libsql";
import { SharedFlush } from "./flush";
import { loadSqlite, SqliteConnection } from "./sqlite-connection";
import { blockingMs, LockQueue } from "./sqlite-lock-queue";
import { LogKeeper } from "./wal";

type Config = ConstructorParameters<typeof PrismaLibSql>[0];
type Client = ReturnType<PrismaLibSql["createClient"]>;
type Statement = { readonly sql: string; readonly args: readonly unknown[] };
type Connection = Awaited<ReturnType<PrismaLibSql["connect"]>>;

const MEMORY = "file::memory:";

/**
 * libsql's adapter, changed for a busy server that must not lose what it has acknowledged:
 *
 * - A write returns once the write-ahead log is on disk, without blocking other requests ({@link flushWrites}).
 * - A write waits for another program's lock without blocking other requests ({@link queueWrites}).
 * - Transactions take the write lock when they begin. One that reads first would fail if another process wrote in between.
 * - Everything runs on one connection, which keeps its prepared statements. The adapter holds a lock while a
 *   transaction is open, so no other statement gets into it.
 */
export class SqliteAdapter extends PrismaLibSql {
  readonly #url: string;
  readonly #mayBlock: boolean;

  /** @param mayBlock leaves the waiting for a lock to SQLite. A script needs that, because it cannot be repeated */
  constructor(url: string, { mayBlock = false } = {}) {
    if (url !== MEMORY)
      mkdirSync(path.dirname(url.slice("file:".length)), { recursive: true, mode: 0o700 });
    super({ url });
    this.#url = url;
    this.#mayBlock = mayBlock;
  }

  override async connect(): Promise<Connection> {
    await loadSqlite();
    const connection = await super.connect();
    if (!this.#mayBlock) queueWrites(connection);
    if (this.#url !== MEMORY) flushWrites(connection, `${this.#url.slice("file:".length)}-wal`);
    return connection;
  }

  override createClient({ url }: Config): Client {
    const file = url.replace(/^file:/, "");
    const connection = new SqliteConnection(file);
    connection.execute("PRAGMA journal_mode = WAL");
    // With this setting, SQLite flushes only at checkpoints.
    connection.execute("PRAGMA synchronous = NORMAL");
    // A restarted log is truncated.
    connection.execute("PRAGMA journal_size_limit = 0");
    if (!this.#mayBlock) connection.execute(`PRAGMA busy_timeout = ${blockingMs}`);
    const log = file === ":memory:" ? undefined : new LogKeeper(file, connection);
    const executeMultiple = async (script: string) => connection.executeScript(script);
    // Only the methods that Prisma's adapter calls. The adapter runs them one at a time.
    return {
      executeMultiple,
      close() {
        log?.stop();
        connection.close();
      },
      async execute({ sql, args }: Statement) {
        const result = connection.execute(sql, args);
        // The log still has the old pages that VACUUM has just replaced.
        if (sql === "VACUUM") log?.checkpoint();
        else if (!onlyReads(sql)) log?.afterWrite();
        return result;
      },
      async transaction() {
        connection.execute("BEGIN IMMEDIATE");
        let open = true;
        // On some errors, such as a full disk, SQLite rolls back by itself. A caller that catches
        // the error must not go on, because each further statement would be committed on its own.
        let fatal: unknown;
        const execute = (sql: string, args?: readonly unknown[]) => {
          if (fatal) throw fatal;
          try {
            return connection.execute(sql, args);
          } catch (error) {
            if (!connection.inTransaction) fatal = error;
            throw error;
          }
        };
        const end = async (statement: "COMMIT" | "ROLLBACK") => {
          if (!open || (fatal && statement === "ROLLBACK")) return;
          execute(statement);
          open = false;
          log?.afterWrite();
        };
        return {
          executeMultiple,
          execute: async ({ sql, args }: Statement) => execute(sql, args),
          commit: () => end("COMMIT"),
          rollback: () => end("ROLLBACK"),
        };
      },
    } as unknown as Client;
  }
}

const onlyReads = (sql: string) => /^\s*SELECT\b/i.test(sql);

/**
 * Makes writes wait in a {@link LockQueue}. That is outside of the adapter's own lock, so reads go on.
 * A transaction has the write lock once it has begun.
 */
function queueWrites(connection: Connection): void {
  const queue = new LockQueue();
  const { queryRaw, executeRaw, startTransaction } = connection;

  connection.queryRaw = (query) =>
    onlyReads(query.sql)
      ? queryRaw.call(connection, query)
      : queue.run(() => queryRaw.call(connection, query));
  connection.executeRaw = (query) => queue.run(() => executeRaw.call(connection, query));
  connection.startTransaction = (isolation) =>
    queue.run(() => startTransaction.call(connection, isolation));
}

/**
 * Makes each write wait until the write-ahead log is on disk. `synchronous = FULL` would do that
 * too, but it blocks the event loop once for every write. SQLite holds no lock on the log file, so
 * opening it here is safe.
 */
function flushWrites(connection: Connection, log: string): void {
  const disk = new SharedFlush(async () => {
    // Each asynchronous step would wait for a turn of a busy event loop.
    const file = openSync(log, "r+");
    await promisify(fdatasync)(file).finally(() => closeSync(file));
  });
  const { queryRaw, executeRaw, executeScript, startTransaction } = connection;
  connection.queryRaw = async (query) => {
    const result = await queryRaw.call(connection, query);
    if (!onlyReads(query.sql)) await disk.flushed();
    return result;
  };
  connection.executeRaw = async (query) => {
    const count = await executeRaw.call(connection, query);
    await disk.flushed();
    return count;
  };
  connection.executeScript = async (script) => {
    await executeScript.call(connection, script);
    await disk.flushed();
  };
  connection.startTransaction = async (isolation) => {
    const transaction = await startTransaction.call(connection, isolation);
    const { commit } = transaction;
    transaction.commit = async () => {
      await commit.call(transaction);
      await disk.flushed();
    };
    return transaction;
  };
}
