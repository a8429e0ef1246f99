/**
 * A restored SQLite file cannot be opened on a full disk: it has no log yet, and may need migrations.
 * So a restore sets that space aside in a file, which the next start deletes.
 */
import { rmSync } from "node:fs";
import { writeFile } from "node:fs/promises";

const megabyte = 2 ** 20;
const reserveFile = (database: string): string => `${database}.room-for-start`;

/** @param migratedBytes the size of the database if it needs migrations, which copy it and fill its log */
export async function reserveRoom(database: string, migratedBytes: number): Promise<void> {
  const chunk = Buffer.alloc(megabyte);
  const length = 1 + Math.ceil((2 * migratedBytes) / megabyte);
  await writeFile(
    reserveFile(database),
    Array.from({ length }, () => chunk),
  );
}

export function releaseRoom(database: string): void {
  rmSync(reserveFile(database), { force: true });
}
