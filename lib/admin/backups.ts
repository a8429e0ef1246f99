import { rmSync } from "node:fs";
import path from "node:path";
import { audit } from "@/lib/auth/audit";
import { requireRole } from "@/lib/auth/viewer";
import { type Environment, projectRoot } from "@/lib/config";
import type { Database } from "@/lib/db";
import { readOldestAccounts } from "@/lib/db/backup";
import { ignoreFullDisk } from "@/lib/db/outage";
import { checkpointLockEnding } from "@/lib/db/checkpoint-lock";
import { openSession } from "@/lib/db/session";
import { releaseClosedFiles } from "@/lib/db/sqlite-connection";
import { Problem } from "@/lib/i18n/problem";
import type { Actor } from "./actor";
import {
  type BackupKind,
  backupName,
  listAutomaticBackups,
  listBackups,
  removeAbandonedBackups,
  removeBackups,
} from "./backup-folder";
import { type BackupPlace, backupsWouldVanish } from "./backup-place";
import { writeBackup } from "./backup-writer";
import { listForeignBackups } from "./foreign-backups";

export type BackupSettings = BackupPlace & Pick<Environment, "BACKUP_KEEP">;

/**
 * Writes a backup into the backup folder, and returns its path. Only then does it delete the oldest
 * ones of an automatic kind, but none of other data. Throws `backups-would-vanish` rather than
 * report a backup that will not be there.
 */
export async function addBackup(
  env: BackupSettings,
  kind: BackupKind,
  signal?: AbortSignal,
): Promise<string> {
  if (backupsWouldVanish(env)) throw new Problem("backups-would-vanish");
  const file = path.join(/* turbopackIgnore: true */ env.backupDir, backupName(kind));

  removeAbandonedBackups(env.backupDir);
  if (kind === "reconcile") {
    await writeBackup(env, file, { signal });
    return file;
  }

  const oldest = await readOldestAccounts(projectRoot(), env.database);
  const kept = await listForeignBackups(env.backupDir, oldest);
  await writeBackup(env, file, { isAutomatic: true, kept, signal });
  const earlier = listAutomaticBackups(env.backupDir, kept).filter(
    (each) => each.kind === kind && each.path !== file,
  );
  removeBackups(earlier.slice(env.BACKUP_KEEP - 1));
  return file;
}

/**
 * Whether the folder has backups, and the database has no account. That is how a site looks between
 * the loss of its disk and the restore, and a new backup would only hide the last good one.
 */
export async function mayAwaitRestore({ database, backupDir }: BackupSettings): Promise<boolean> {
  if (listBackups(backupDir).length === 0) return false;

  const session = await openSession(database, "read");
  try {
    const tables = await session.tables(new Set(["User"]));
    return tables.size === 0 || (await session.query(`SELECT 1 FROM "User" LIMIT 1`)).length === 0;
  } finally {
    await session.end(false);
  }
}

/** Does {@link addBackup}, and records the outcome in the audit log. */
export async function backUpNow(
  db: Database,
  actor: Actor,
  env: BackupSettings,
  kind: BackupKind = "reconcile",
  signal?: AbortSignal,
): Promise<string> {
  requireRole(actor, "admin");
  const file = await addBackup(env, kind, signal).catch(async (error: NodeJS.ErrnoException) => {
    const detail = error.code ?? "";
    if (!signal?.aborted) await audit(db, actor, "backup-failed", { detail }).catch(ignoreFullDisk);
    throw error;
  });
  await audit(db, actor, "backup", { detail: path.basename(file) }).catch(ignoreFullDisk);
  return file;
}

/**
 * Turns the copy of a SQLite database that was made before a migration into a backup from before an
 * update, and returns its path. The copy stays if that fails.
 */
export async function replaceCopyWithBackup(env: BackupSettings, copy: string): Promise<string> {
  const database = { provider: "sqlite", url: `file:${copy}` } as const;
  const file = await addBackup({ ...env, database }, "before-update");
  await removeCopy(copy);
  return file;
}

/** Deletes the copy of a SQLite database that was made before a migration. */
export async function removeCopy(copy: string): Promise<void> {
  await releaseClosedFiles();
  for (const ending of ["", "-wal", "-shm", ".lock", checkpointLockEnding])
    rmSync(copy + ending, { force: true });
}
