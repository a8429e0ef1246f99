import { audit } from "@/lib/auth/audit";
import { requireRole } from "@/lib/auth/viewer";
import { productVersion } from "@/lib/config/version";
import type { Database } from "@/lib/db";
import { readStorage } from "@/lib/db/storage";
import { queueState } from "@/lib/progress/queue-order";
import type { Actor } from "./actor";
import { type BackupStatusSettings, readBackupStatus } from "./backup-status";
import { liveProcesses } from "./processes";

/**
 * Queue, processes, storage and versions, for the admin page and `npm run admin -- status`.
 * @param original the site's own database, if `db` is a copy of it
 */
export async function siteStatus(
  db: Database,
  actor: Actor,
  env: BackupStatusSettings,
  original: Database = db,
) {
  requireRole(actor, "admin");
  const [queue, processes, storage, accounts, submissions, diverged, ungraded, backups] =
    await Promise.all([
      queueState(db),
      liveProcesses(db),
      readStorage(original, env.database),
      db.user.count(),
      db.submission.count(),
      db.grade.count({ where: { diverged: true } }),
      db.grade.count({ where: { verdict: "error" } }),
      readBackupStatus(db, env),
    ]);
  return {
    version: productVersion(),
    node: process.versions.node,
    queue,
    graders: processes.reduce((sum, { graders, problem }) => sum + (problem ? 0 : graders), 0),
    processes: processes.map(({ keys: _keys, metrics: _metrics, ...shown }) => shown),
    storage: { ...storage, accounts, submissions },
    diverged,
    ungraded,
    backups,
  };
}

/** Queues the submissions again that the site gave up on, for example while its graders were broken. Returns how many. */
export async function retryUngraded(db: Database, actor: Actor): Promise<number> {
  requireRole(actor, "admin");
  const found = await db.grade.findMany({
    where: { verdict: "error" },
    select: { submissionId: true },
  });
  for (const { submissionId } of found) {
    await db.$transaction(async (tx) => {
      const { count } = await tx.grade.deleteMany({ where: { submissionId, verdict: "error" } });
      if (count === 1) {
        await tx.submission.update({
          where: { id: submissionId },
          data: { status: "queued", attempts: 0, turn: 0 },
        });
      }
    });
  }
  await audit(db, actor, "retry", { detail: String(found.length) });
  return found.length;
}

export function formatBytes(bytes: number): string {
  if (bytes < 1e6) return `${Math.ceil(bytes / 1e3)} kB`;
  return bytes < 1e9 ? `${(bytes / 1e6).toFixed(1)} MB` : `${(bytes / 1e9).toFixed(1)} GB`;
}
