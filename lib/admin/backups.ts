import {
  createWriteStream,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import path from "node:path";
import type { Writable } from "node:stream";
import { audit } from "@/lib/auth/audit";
import { requireRole } from "@/lib/auth/viewer";
import { projectRoot, secrets } from "@/lib/config";
import { productVersion } from "@/lib/config/version";
import type { Database } from "@/lib/db";
import { backup } from "@/lib/db/backup";
import { Problem } from "@/lib/i18n/problem";
import type { Actor } from "./actor";
import { type BackupPlace, backupsWouldVanish } from "./backup-place";

export type BackupSettings = BackupPlace;

export interface BackupFile {
  readonly name: string;
  readonly bytes: number;
  /** Ms since the epoch. */
  readonly at: number;
}

export function backupName(prefix: "reconcile" | "scheduled", at = new Date()): string {
  return `${prefix}-${at.toISOString().slice(0, 19).replaceAll(":", "-")}.backup`;
}

export function backupPath({ backupDir }: BackupSettings, name: string): string {
  return path.join(/* turbopackIgnore: true */ backupDir, name);
}

/** Where a new backup goes. Throws `backups-would-vanish` rather than report a backup that will not be there. */
export function newBackupPath(env: BackupSettings, name: string): string {
  if (backupsWouldVanish(env)) throw new Problem("backups-would-vanish");
  return backupPath(env, name);
}

export function streamBackup({ database }: BackupSettings, output: Writable): Promise<void> {
  return backup(projectRoot(), database, { product: productVersion(), secrets: secrets() }, output);
}

let started = 0;

/** The file appears whole or not at all. */
export async function writeBackup(env: BackupSettings, file: string): Promise<void> {
  const unfinished = `${file}.${process.pid}-${++started}.unfinished`;
  mkdirSync(path.dirname(file), { recursive: true });
  // It holds the site's secrets and all password hashes.
  const output = createWriteStream(unfinished, { mode: 0o600, flush: true });
  try {
    await new Promise((resolve, reject) => output.once("open", resolve).once("error", reject));
    await streamBackup(env, output);
    renameSync(unfinished, file);
  } finally {
    output.destroy();
    rmSync(unfinished, { force: true });
  }
}

/** Writes a backup into the backup folder and records the outcome in the audit log. */
export async function backUpNow(
  db: Database,
  actor: Actor,
  env: BackupSettings,
  name = backupName("reconcile"),
): Promise<string> {
  requireRole(actor, "admin");
  try {
    await writeBackup(env, newBackupPath(env, name));
  } catch (error) {
    await audit(db, actor, "backup-failed", {
      detail: (error as NodeJS.ErrnoException).code ?? "",
    });
    throw error;
  }
  await audit(db, actor, "backup", { detail: name });
  return name;
}

/** Whether the latest attempt of the schedule or the admin tools failed. */
export async function lastBackupFailed(db: Database): Promise<boolean> {
  const last = await db.auditEntry.findFirst({
    where: { action: { in: ["backup", "backup-failed"] } },
    orderBy: [{ at: "desc" }, { id: "desc" }],
    select: { action: true },
  });
  return last?.action === "backup-failed";
}

/** The files in the backup folder, newest first. */
export function listBackups(env: BackupSettings, ending = ".backup"): BackupFile[] {
  if (!existsSync(env.backupDir)) return [];
  return readdirSync(/* turbopackIgnore: true */ env.backupDir)
    .filter((name) => name.endsWith(ending))
    .flatMap((name) => {
      const stat = statSync(backupPath(env, name), { throwIfNoEntry: false });
      return stat ? [{ name, bytes: stat.size, at: stat.mtimeMs }] : [];
    })
    .sort((a, b) => b.at - a.at || b.name.localeCompare(a.name));
}
