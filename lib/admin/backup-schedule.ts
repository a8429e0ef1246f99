import { rmSync } from "node:fs";
import { Cron } from "croner";
import type { Environment } from "@/lib/config";
import { type Database, isUniqueViolation } from "@/lib/db";
import { en as errors } from "@/lib/i18n/messages/errors";
import { schedule } from "./actor";
import { backupsWouldVanish } from "./backup-place";
import { backupName, backupPath, type BackupSettings, backUpNow, listBackups } from "./backups";

const minuteMs = 60_000;

/** Starts making backups if the settings ask for them. Returns a function that stops it. */
export function scheduleBackups(db: Database, env: Environment): () => void {
  if (!env.BACKUP_SCHEDULE) return () => undefined;
  if (backupsWouldVanish(env)) {
    console.error(
      `Every scheduled backup to ${env.backupDir} will fail. ${errors["backups-would-vanish"]}`,
    );
  }
  const job = new Cron(env.BACKUP_SCHEDULE, { protect: true, unref: true }, () =>
    scheduledBackup(db, env, new Date()).catch((error: unknown) =>
      console.error(`The scheduled backup to ${env.backupDir} failed. Older ones are kept.`, error),
    ),
  );
  return () => job.stop();
}

/** Makes the backup that is due, unless another process does. Only then deletes the oldest scheduled ones. */
export async function scheduledBackup(
  db: Database,
  env: BackupSettings & Pick<Environment, "BACKUP_KEEP">,
  due: Date,
): Promise<void> {
  const name = backupName("scheduled", new Date(Math.round(due.getTime() / minuteMs) * minuteMs));
  try {
    await db.upkeep.create({ data: { task: name } });
  } catch (error) {
    if (isUniqueViolation(error)) return;
    throw error;
  }
  await db.upkeep.deleteMany({ where: { task: { startsWith: "scheduled-", not: name } } });
  await backUpNow(db, schedule, env, name);
  const older = listBackups(env).filter(
    (file) => file.name.startsWith("scheduled-") && file.name !== name,
  );
  const abandoned = listBackups(env, ".unfinished").filter(
    ({ at }) => Date.now() - at > 60 * minuteMs,
  );
  for (const file of [...older.slice(env.BACKUP_KEEP - 1), ...abandoned])
    rmSync(backupPath(env, file.name), { force: true });
}
