import type { Database } from "./client";

/**
 * Runs work that stored data needs once, and records in the table `Upkeep` that it is done. A backup
 * has that table too, so restoring older data runs the work again.
 * @param work must be safe to interrupt, and to run in several processes at once
 * @returns undefined if the work was done before
 */
export async function runOnce<Result>(
  db: Database,
  task: string,
  work: () => Promise<Result>,
): Promise<Result | undefined> {
  if (await db.upkeep.findUnique({ where: { task } })) return undefined;

  const result = await work();
  await db.upkeep.upsert({ where: { task }, create: { task }, update: {} });
  return result;
}
