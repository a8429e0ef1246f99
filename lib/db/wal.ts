import { randomInt } from "node:crypto";
import {
  closeSync,
  copyFileSync,
  existsSync,
  openSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import { withCheckpointLock } from "./checkpoint-lock";
import { ignoreFullDisk } from "./outage";
import { SqliteConnection, unlessBusy } from "./sqlite-connection";

/**
 * SQLite keeps recent writes in a write-ahead log (`-wal`), and does not notice if the database
 * file is replaced. The old log then corrupts or overwrites the new file. So each log starts with a
 * marker that names its file. We use SQLite's `user_version` for this: the file has an even number,
 * and the log's first entry has the next one. A copy of a live database, however it was made, has
 * the log's number and not the file's.
 */

/** A log of this size is checkpointed, because every read has to search it. */
const longLogBytes = 4 << 20;
/**
 * A write is checkpointed after this time, even on a quiet site, because people copy only the main
 * file.
 */
export const checkpointMs = 5_000;
/**
 * A log has a header of 32 bytes, followed by frames. Each frame has a header of this size, and one
 * page of the database (https://sqlite.org/fileformat.html#walformat).
 */
const frameHeaderBytes = 24;
/** The position of `user_version` in the database's first page. */
const userVersionOffset = 60;

/**
 * Checkpoints the log and starts a new one with a marker. The caller must hold the checkpoint lock,
 * or have the database to itself, and must not be in a transaction.
 */
export function renewLog(connection: SqliteConnection, mode: "PASSIVE" | "TRUNCATE"): void {
  const number = randomInt(2 ** 30) * 2;
  connection.execute(`PRAGMA user_version = ${number}`);
  connection.execute(`PRAGMA wal_checkpoint(${mode})`);
  // While a reader holds an older snapshot, the log cannot restart and keeps its marker.
  connection.execute(`PRAGMA user_version = ${number + 1}`);
}

/**
 * Moves aside a log that belongs to another file, and returns its new path. Then starts a log with
 * a marker. Call it before any process opens the database.
 */
export function openLog(file: string): string | undefined {
  const movedLog = setForeignLogAside(file);
  try {
    onConnection(file, (connection) => renewLog(connection, "TRUNCATE"));
  } catch (error) {
    // The database can be read with the log as it is, and `LogKeeper` renews it later.
    ignoreFullDisk(error);
  }
  return movedLog;
}

export const logMissingWarning =
  "The database file was copied from a running or crashed site without its log (the file ending in -wal), so the last changes may be missing.\n  If the original still exists, stop that site and copy it again, or make a backup there and restore it here.";

/**
 * Whether the file's marker says that it has a log, but the log is missing. Call it before any
 * process opens the database.
 */
export function lacksLog(file: string): boolean {
  if (!existsSync(file) || logSize(file) > 0) return false;
  const bytes = readAt(file, userVersionOffset, 4);
  const number = bytes.length === 4 ? bytes.readUInt32BE() : 0;
  return number > 0 && number % 2 === 0;
}

function logSize(file: string): number {
  return statSync(/* turbopackIgnore: true */ `${file}-wal`, { throwIfNoEntry: false })?.size ?? 0;
}

/**
 * Checkpoints everything into the main file. If another process is still checkpointing after
 * `waitMs`, the log is left to that process, which also calls this when it stops. It also stays if
 * the disk is full.
 */
export function closeLog(file: string, waitMs = 5_000): void {
  try {
    withCheckpointLock(file, waitMs, () =>
      onConnection(file, (connection) =>
        connection.executeScript("PRAGMA wal_checkpoint(TRUNCATE)"),
      ),
    );
  } catch (error) {
    ignoreFullDisk(error);
  }
}

/** Reads every page of the database, with its log, and throws SQLITE_CORRUPT if one is damaged. */
export function checkIntact(file: string): void {
  try {
    // A script that fails on corruption, not a query: a prepared statement would keep the file
    // open, and Windows could not delete it.
    onConnection(file, (connection) =>
      connection.executeScript(`CREATE TEMP TABLE result (said TEXT CHECK (said = 'ok'));
        INSERT INTO result SELECT * FROM main.pragma_quick_check(1)`),
    );
  } catch (error) {
    if ((error as { code?: unknown }).code !== "SQLITE_CONSTRAINT_CHECK") throw error;
    throw new Error("SQLITE_CORRUPT: some of its pages are invalid", { cause: error });
  }
}

function onConnection<T>(file: string, work: (connection: SqliteConnection) => T): T {
  const connection = new SqliteConnection(file);
  try {
    connection.executeScript("PRAGMA journal_mode = WAL");
    return work(connection);
  } finally {
    connection.close();
  }
}

/** Checkpoints the log when it grows large, and a few seconds after a write. */
export class LogKeeper {
  readonly #file: string;
  readonly #connection: SqliteConnection;
  #limit = longLogBytes;
  #timer: NodeJS.Timeout | undefined;

  constructor(file: string, connection: SqliteConnection) {
    this.#file = file;
    this.#connection = connection;
  }

  afterWrite(): void {
    if (logSize(this.#file) >= this.#limit) this.checkpoint();
    else this.#schedule();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #schedule(): void {
    this.#timer ??= setTimeout(() => this.checkpoint(), checkpointMs).unref();
  }

  /** Committed data is safe whether or not this succeeds. */
  checkpoint(): void {
    this.stop();
    if (this.#connection.inTransaction) return this.#schedule();
    try {
      let isRenewed = false;
      // Waiting for either lock would block the event loop.
      withCheckpointLock(this.#file, 0, () => {
        isRenewed = unlessBusy(() => renewLog(this.#connection, "PASSIVE"));
      });
      if (!isRenewed) return this.#schedule();
    } catch (error) {
      console.error(
        `The database's log could not be written back (${String(error)}); this is tried again.`,
      );
    }
    // The log does not shrink while a reader holds an older snapshot.
    this.#limit = logSize(this.#file) + longLogBytes;
  }
}

/**
 * No connection may be open: closing a file releases all of this process's locks on it, including
 * SQLite's.
 */
function setForeignLogAside(file: string, now = new Date()): string | undefined {
  const log = `${file}-wal`;
  if (
    !existsSync(/* turbopackIgnore: true */ log) ||
    !(firstPagesIn(log).length > 0 ? isForeign(file, log) : corrupts(file, log))
  )
    return undefined;
  const movedLog = `${file}.log-of-another-file-${now.toISOString().replace(/\D/g, "").slice(0, 14)}`;
  renameSync(log, movedLog);
  // The log's index. SQLite rebuilds it when needed.
  rmSync(`${file}-shm`, { force: true });
  return movedLog;
}

/**
 * Whether an unmarked log, from an earlier version or another program, would corrupt an intact
 * file. We test this on copies of both, and trust a log that passes.
 */
function corrupts(file: string, log: string): boolean {
  if (statSync(log).size <= 32 || !existsSync(file)) return false;
  const copy = `${file}.checking`;
  const passesCheck = (withLog: boolean) => {
    for (const end of ["", "-wal", "-shm"]) rmSync(copy + end, { force: true });
    copyFileSync(file, copy);
    if (withLog) copyFileSync(log, `${copy}-wal`);
    try {
      checkIntact(copy);
      return true;
    } catch {
      return false;
    }
  };
  try {
    return !passesCheck(true) && passesCheck(false);
  } catch (error) {
    // There is no room for the copies.
    return ignoreFullDisk(error) ?? false;
  } finally {
    for (const end of ["", "-wal", "-shm"]) rmSync(copy + end, { force: true });
  }
}

/** Whether a marked log belongs to another file. */
function isForeign(file: string, log: string): boolean {
  const pages = firstPagesIn(log);
  const [mark] = pages;
  if (!mark) return false;
  const first = existsSync(file) ? readAt(file, 0, mark.length) : Buffer.alloc(0);
  if (first.length < mark.length) return true;
  // After a full or partial checkpoint, the file's first page is one of the log's.
  return (
    first.readUInt32BE(userVersionOffset) !== mark.readUInt32BE(userVersionOffset) - 1 &&
    !pages.some((page) => page.equals(first))
  );
}

/**
 * Every version of the database's first page in a marked log, oldest first. Empty for an unmarked
 * log.
 */
function firstPagesIn(log: string): Buffer[] {
  const header = readAt(log, 0, 32);
  if (header.length < 32) return [];
  const pageSize = header.readUInt32BE(8);
  const pages: Buffer[] = [];
  for (let at = 32; ; at += frameHeaderBytes + pageSize) {
    const frame = readAt(log, at, frameHeaderBytes);
    // A frame with other salts is left over from an earlier log.
    if (frame.length < frameHeaderBytes || !frame.subarray(8, 16).equals(header.subarray(16, 24)))
      return pages;
    const isFirstPage = frame.readUInt32BE(0) === 1;
    const endsTransaction = frame.readUInt32BE(4) !== 0;
    if (at === 32 && !(isFirstPage && endsTransaction)) return [];
    if (!isFirstPage) continue;
    const page = readAt(log, at + frameHeaderBytes, pageSize);
    if (page.length < pageSize || (at === 32 && page.readUInt32BE(userVersionOffset) % 2 === 0))
      return pages;
    pages.push(page);
  }
}

function readAt(file: string, position: number, length: number): Buffer {
  const descriptor = openSync(file, "r");
  try {
    const buffer = Buffer.alloc(length);
    return buffer.subarray(0, readSync(descriptor, buffer, 0, length, position));
  } finally {
    closeSync(descriptor);
  }
}

export const logAsideWarning = (logAside: string): string =>
  `The database was replaced by another file, such as a backup, and is used as it is now. What had not yet been written back to the\n  former file is kept in ${logAside}; you can delete it when nothing is missing.`;
