/** Tells the host what to do about a damaged SQLite file. */
import { statSync } from "node:fs";
import type { Environment } from "@/lib/config";
import { migrateDatabase, type Migrated } from "@/lib/db";
import { sqliteFile } from "@/lib/db/adapter";
import type { MigrateOptions } from "@/lib/db/migrate";
import { findDamage } from "@/lib/db/outage";
import { type BackupFile, listBackups } from "./backup-folder";
import { readHeader } from "./foreign-backups";
import { restoreCommand } from "./restore-command";

type Settings = Pick<Environment, "database" | "backupDir" | "inPod">;

/** Does {@link migrateDatabase}, and explains a damaged file. */
export async function migrateIfIntact(env: Settings, options?: MigrateOptions): Promise<Migrated> {
  // SQLite takes a file that has lost all of its bytes for a new database.
  if (isEmptyFile(env) && (await findNewestBackup(env)))
    throw new Error(await describeDamage(env, "the file is empty"));

  return migrateDatabase(options).catch((error: unknown) => explainDamage(env, error));
}

/** Throws the error again, with the remedy if it comes from a damaged file. */
export async function explainDamage(env: Settings, error: unknown): Promise<never> {
  const damage = findDamage(error);
  if (!damage) throw error;
  throw new Error(await describeDamage(env, damage), { cause: error });
}

function isEmptyFile({ database }: Settings): boolean {
  if (database.provider !== "sqlite") return false;
  return statSync(sqliteFile(database), { throwIfNoEntry: false })?.size === 0;
}

async function describeDamage(env: Settings, damage: string): Promise<string> {
  const backup = await findNewestBackup(env);
  const remedy = backup
    ? [
        `The newest backup is from ${new Date(backup.at).toISOString().slice(0, 16).replace("T", " ")} UTC. To go back to it, run this while the site is stopped:`,
        `    ${restoreCommand(env, backup.path)}`,
      ]
    : [
        `There is no backup in ${env.backupDir}. If you have one elsewhere, run this while the site is stopped:`,
        `    ${restoreCommand(env, "<backup>")}`,
      ];
  return [
    `The database ${sqliteFile(env.database)} is damaged (${damage}).`,
    ...remedy,
    "That keeps the damaged file under another name. To start an empty site instead, move the file away.",
  ].join("\n  ");
}

/** The disk that damaged the database may have damaged a backup too. */
async function findNewestBackup({ backupDir }: Settings): Promise<BackupFile | undefined> {
  for (const backup of listBackups(backupDir)) {
    if (await readHeader(backup.path).catch(() => undefined)) return backup;
  }
  return undefined;
}
