/** Keeps backups from filling a disk. */
import { stat, statfs } from "node:fs/promises";
import { type DatabaseTarget, sqliteFile } from "@/lib/db/adapter";
import { lowFreeBytes, minFreeBytes } from "@/lib/db/storage";
import { Problem } from "@/lib/i18n/problem";
import { type BackupFile, listSpareBackups, removeBackups } from "./backup-folder";

/**
 * Returns a function to call before writing so many bytes to the folder. It throws `backup-no-room`
 * if they would leave too little for the database.
 *
 * @param isAutomatic nobody watches such a backup, so it also leaves a tenth of a small disk, and
 * makes room by deleting earlier ones
 * @param kept the backups that it must not delete
 */
export async function guardRoom(
  folder: string,
  database: DatabaseTarget,
  isAutomatic: boolean,
  kept: readonly BackupFile[],
): Promise<(bytes: number) => Promise<void>> {
  const { blocks, bsize } = await statfs(folder);
  // Some network drives report no size.
  if (blocks === 0) return () => Promise.resolve();

  const forDatabase = (await sharesDisk(folder, database)) ? minFreeBytes : 0;
  const margin = isAutomatic ? (blocks * bsize) / 10 : 0;
  const reserve = Math.min(forDatabase + margin, lowFreeBytes);

  return async (bytes) => {
    let missing = reserve + bytes - (await statfs(folder)).bavail * bsize;
    if (missing <= 0) return;

    const sacrificed = [];
    for (const spare of isAutomatic ? listSpareBackups(folder, kept) : []) {
      sacrificed.push(spare);
      missing -= spare.bytes;
      if (missing <= 0) return removeBackups(sacrificed);
    }
    throw new Problem("backup-no-room");
  };
}

async function sharesDisk(folder: string, database: DatabaseTarget): Promise<boolean> {
  if (database.provider !== "sqlite") return false;
  const file = await stat(sqliteFile(database)).catch(() => undefined);
  return file?.dev === (await stat(folder)).dev;
}
