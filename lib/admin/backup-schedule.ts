import { setTimeout as sleep } from "node:timers/promises";
import { Cron } from "croner";
import type { Environment } from "@/lib/config";
import { type Database, isUniqueViolation } from "@/lib/db";
import { ignoreFullDisk } from "@/lib/db/outage";
import { schedule } from "./actor";
import { backupName, listBackups, removeAbandonedBackups } from "./backup-folder";
import { type BackupSettings, backUpNow, mayAwaitRestore } from "./backups";

type Schedule = Pick<Environment, "backupSchedule" | "backupDir">;

/** Timers stand still while a machine sleeps, so the schedule looks at the clock this often. */
const checkMs = 60_000;
/** The wait after a failure. */
const retryMs = 15 * 60_000;
/** How long a claim outlasts its process. */
const leaseMs = 60_000;

/** Starts making backups if there is a schedule. Returns a function that stops it. */
export function scheduleBackups(db: Database, env: BackupSettings & Schedule): () => Promise<void> {
  const stopping = new AbortController();
  const { signal } = stopping;

  async function follow(times: Cron): Promise<void> {
    while (!signal.aborted) {
      let waitMs = checkMs;
      try {
        await backUpIfDue(db, env, signal);
      } catch (error) {
        if (signal.aborted) return;
        console.error(`The scheduled backup to ${env.backupDir} failed. It is tried again.`, error);
        waitMs = retryMs;
      }
      waitMs = Math.min(waitMs, times.msToNext() ?? waitMs);
      // The sleep rejects only when the signal aborts.
      await sleep(waitMs, undefined, { signal, ref: false }).catch(() => undefined);
    }
  }

  const following = env.backupSchedule && follow(new Cron(env.backupSchedule));
  return async () => {
    stopping.abort();
    await following;
  };
}

/**
 * The schedule's latest time, if the folder has no scheduled backup since then. So a machine that
 * was off at that time catches up.
 */
export function findDueBackup({ backupSchedule, backupDir }: Schedule): Date | undefined {
  if (!backupSchedule) return undefined;
  const now = Date.now();
  // The extra millisecond includes a time that is exactly now.
  const [due] = new Cron(backupSchedule).previousRuns(1, new Date(now + 1));
  if (!due || due.getTime() > now) return undefined;

  // A backup from the future was made while the clock was wrong.
  const isMade = listBackups(backupDir).some(
    ({ kind, at }) => kind === "scheduled" && at >= due.getTime() && at <= now,
  );
  return isMade ? undefined : due;
}

/** Makes the backup that is due, unless another process is making it. */
export async function backUpIfDue(
  db: Database,
  env: BackupSettings & Schedule,
  signal?: AbortSignal,
): Promise<void> {
  removeAbandonedBackups(env.backupDir);
  const due = findDueBackup(env);
  if (!due || (await mayAwaitRestore(env))) return;

  const task = backupName("scheduled", due);
  // The backup folder may have room although the database's disk has none.
  const isClaimed = (await claim(db, task).catch(ignoreFullDisk)) ?? true;
  if (!isClaimed) return;

  const renew = () => db.upkeep.updateMany({ where: { task }, data: { doneAt: new Date() } });
  const renewal = setInterval(() => void renew().catch(() => undefined), leaseMs / 3);
  try {
    await backUpNow(db, schedule, env, "scheduled", signal);
  } catch (error) {
    // The next attempt, perhaps right after a restart, need not wait for the lease to end.
    await db.upkeep.deleteMany({ where: { task } }).catch(() => undefined);
    throw error;
  } finally {
    clearInterval(renewal);
  }
}

/** A claim is a row whose process keeps its time fresh. */
async function claim(db: Database, task: string): Promise<boolean> {
  const now = Date.now();
  const fresh = { gt: new Date(now - leaseMs), lt: new Date(now + leaseMs) };
  await db.upkeep.deleteMany({
    where: { task: { startsWith: "scheduled-" }, NOT: { doneAt: fresh } },
  });
  try {
    await db.upkeep.create({ data: { task, doneAt: new Date(now) } });
    return true;
  } catch (error) {
    if (isUniqueViolation(error)) return false;
    throw error;
  }
}
