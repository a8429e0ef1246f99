import { SqliteConnection } from "./sqlite-connection";

/** The lock is on an empty file, whose name is the database's with this ending. */
export const checkpointLockEnding = ".checkpoint-lock";

/**
 * Runs `checkpoint` while no other process checkpoints this database. Returns false, without running
 * it, if the lock is still taken after `waitMs`. The operating system releases the lock of a process
 * that is killed.
 *
 * SQLite before 3.51.3, which libsql contains, can lose committed writes if a checkpoint starts just
 * after another one has finished, and a write restarts the log at that moment
 * (https://sqlite.org/wal.html#walresetbug). The checkpoint that SQLite makes on closing needs no
 * such lock, because it runs only when no other connection is open.
 */
export function withCheckpointLock(file: string, waitMs: number, checkpoint: () => void): boolean {
  const lock = new SqliteConnection(file + checkpointLockEnding, waitMs);
  try {
    if (!lock.tryLock("IMMEDIATE")) return false;
    checkpoint();
    return true;
  } finally {
    lock.close();
  }
}
