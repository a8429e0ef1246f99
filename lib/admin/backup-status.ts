import { DateTime } from "luxon";
import type { Environment } from "@/lib/config";
import type { Database } from "@/lib/db";
import { listBackups } from "./backup-folder";
import { findDueBackup } from "./backup-schedule";
import { nameForeignBackups } from "./foreign-backups";

export type BackupStatusSettings = Pick<Environment, "database" | "backupDir" | "backupSchedule">;

export interface BackupStatus {
  /** When the newest backup in the backup folder was made, in ms since the epoch. */
  readonly lastAt: number | undefined;
  /** The notice for the host. Each is a key of the admin's messages. */
  readonly notice: "failed" | "overdue" | "none" | "postgresql" | undefined;
  /** The names of the backups of other data, which stay until the host removes them. */
  readonly foreign: readonly string[];
}

/** A large backup takes some minutes. */
const overdueMs = 15 * 60_000;

export async function readBackupStatus(
  db: Database,
  env: BackupStatusSettings,
): Promise<BackupStatus> {
  const foreign = await nameForeignBackups(db, env.backupDir);
  return { ...(await readLastBackup(db, env)), foreign };
}

async function readLastBackup(
  db: Database,
  env: BackupStatusSettings,
): Promise<Omit<BackupStatus, "foreign">> {
  const lastAttempt = await db.auditEntry.findFirst({
    where: { action: { in: ["backup", "backup-failed"] } },
    orderBy: [{ at: "desc" }, { id: "desc" }],
    select: { action: true },
  });

  let lastAt: number | undefined;
  let due: Date | undefined;
  try {
    lastAt = listBackups(env.backupDir)[0]?.at;
    due = findDueBackup(env);
  } catch {
    // The folder cannot be read, so no backup can be made there either.
    return { lastAt, notice: "failed" };
  }

  if (lastAttempt?.action === "backup-failed") return { lastAt, notice: "failed" };
  if (env.database.provider === "postgresql" && !env.backupSchedule)
    return { lastAt, notice: "postgresql" };
  if (lastAt === undefined) return { lastAt, notice: "none" };
  // A failure on a full disk cannot be recorded, and shows only here.
  const isOverdue = due !== undefined && Date.now() - due.getTime() > overdueMs;
  return { lastAt, notice: isOverdue ? "overdue" : undefined };
}

/** Such as "5 hours ago". */
export function formatAge(at: number, locale: string): string {
  return DateTime.fromMillis(Math.min(at, Date.now() - 1)).toRelative({ locale }) ?? "";
}
