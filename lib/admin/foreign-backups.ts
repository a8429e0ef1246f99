/**
 * Finds the backups of other data than the site has now, as after the loss of its database. They
 * may be the only copy of that data, so no new backup replaces them. Accounts identify the data,
 * because the site's keys can survive a loss, and can be changed without one.
 */
import { createReadStream } from "node:fs";
import { type AccountMark, oldestAccountCount } from "@/lib/db/backup";
import { BackupError, decode, type Header } from "@/lib/db/backup-file";
import type { Database } from "@/lib/db";
import { type BackupFile, listAutomaticBackups } from "./backup-folder";

/** Throws a {@link BackupError} if the file is not a backup. */
export async function readHeader(file: string): Promise<Header> {
  const input = createReadStream(/* turbopackIgnore: true */ file);
  try {
    return (await decode(input)).header;
  } finally {
    input.destroy();
  }
}

/**
 * Whether a backup has accounts, and the site has none of them.
 * @param oldest the site's oldest accounts
 */
export function isForeign({ accounts, made }: Header, oldest: readonly AccountMark[]): boolean {
  // Backups from before release 2.0 name no accounts.
  if (!accounts) return oldest.every(({ createdAt }) => createdAt > new Date(made));
  return accounts.length > 0 && !oldest.some(({ id }) => accounts.includes(id));
}

/** The foreign ones among the backups that the site would otherwise delete, newest first. */
export async function listForeignBackups(
  folder: string,
  oldest: readonly AccountMark[],
): Promise<BackupFile[]> {
  const foreign: BackupFile[] = [];
  for (const file of listAutomaticBackups(folder)) {
    try {
      if (isForeign(await readHeader(file.path), oldest)) foreign.push(file);
    } catch (error) {
      // A file that cannot be opened, such as another user's, may be a good backup.
      const isGone = (error as NodeJS.ErrnoException).code === "ENOENT";
      if (!isGone && !(error instanceof BackupError)) foreign.push(file);
    }
  }
  return foreign;
}

/** Their names, to tell the host. A folder that cannot be read has its own notice. */
export async function nameForeignBackups(db: Database, folder: string): Promise<string[]> {
  const oldest = await db.user.findMany({
    select: { id: true, createdAt: true },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
    take: oldestAccountCount,
  });
  const foreign = await listForeignBackups(folder, oldest).catch(() => []);
  return foreign.map(({ name }) => name);
}
