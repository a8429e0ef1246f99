import type PgBoss from "pg-boss";
import type { Database } from "@/lib/db";
import { poolOptions } from "@/lib/db/postgresql-pool";
import type { JobKind, JobKinds } from "./job-kinds";
import type { GradingJob } from "./record";

/** Tries to claim the named submission, or else the next in line. */
export type Claim = (submissionId?: string) => Promise<GradingJob | null>;

/** Decides which submission a grader gets next. The lease on the submission's row is what makes it the grader's. */
export interface Dispatcher {
  /** Hands a waiting submission to the graders; without an id, all that are not being graded. Safe to repeat. */
  offer(submissionId?: string): Promise<void>;
  /** @param kind the kind of job that `claim` accepts; "lab" by default */
  take(claim: Claim, kind?: JobKind): Promise<GradingJob | null>;
  close(): Promise<void>;
}

/** The table of submissions is the queue. */
export const embeddedDispatcher: Dispatcher = {
  offer: () => Promise.resolve(),
  take: (claim) => claim(),
  close: () => Promise.resolve(),
};

const queueNames: Record<JobKind, string> = { lab: "grade", replay: "replay" };
/** How often to look for submissions without a job: their process died at the wrong moment, or a backup was restored. */
const resyncMs = 10_000;
/** How long a job stays out of the way when its sender already has their share of the graders. */
const stepAsideMs = 500;

/**
 * One pg-boss job per waiting submission, with its turn as the priority.
 * @param kinds the queue's own, if it has graders for replays
 */
export async function pgBossDispatcher(
  db: Database,
  url: string,
  kinds?: JobKinds,
): Promise<Dispatcher> {
  const { default: Boss } = await import("pg-boss");
  const boss = new Boss({
    ...poolOptions(url),
    max: 2,
    schedule: false,
  });
  boss.on("error", (error) => console.warn("The job queue lost a database connection:", error));
  try {
    await boss.start();
  } catch (error) {
    const { message } = error as Error;
    if (!message.includes("permission denied")) throw error;
    throw new Error(
      `The job queue (pg-boss) cannot create or use its schema "pgboss": ${message}.\nSet QUEUE=embedded for all processes, which needs no schema. Or have the database's owner grant this user CREATE on the database.`,
      { cause: error },
    );
  }
  // "short" allows one waiting job per key.
  for (const name of Object.values(queueNames))
    await boss.createQueue(name, { name, policy: "short", retryLimit: 0 });
  let resynced = -Infinity;

  async function offer(id?: string, delayMs = 0): Promise<void> {
    const now = new Date();
    const rows = await db.submission.findMany({
      where: {
        ...(id && { id }),
        OR: [{ status: "queued" }, { status: "running", leaseUntil: { lte: now } }],
      },
      // The same order everywhere, or two processes could deadlock on the keys.
      orderBy: { id: "asc" },
      select: { id: true, lab: true, turn: true, leaseUntil: true },
    });
    if (rows.length === 0) return;
    await boss.insert(
      rows.map(({ id, lab, turn, leaseUntil }) => ({
        name: queueNames[kinds?.of(lab) ?? "lab"],
        data: { id },
        // A postponed submission that is sent again needs a new, earlier job.
        singletonKey: `${id} ${leaseUntil?.getTime() ?? ""}`,
        priority: -turn,
        startAfter: String(Math.max(delayMs, (leaseUntil ?? now).getTime() - now.getTime()) / 1000),
      })),
    );
  }

  return {
    offer,
    async take(claim, kind = "lab") {
      const name = queueNames[kind];
      if (performance.now() - resynced > resyncMs) {
        await offer();
        resynced = performance.now();
      }
      const refused: string[] = [];
      try {
        for (;;) {
          const next = await fetchJob(boss, name);
          if (!next) return null;
          // The lease takes over from here: unlike a job, it can be renewed during a long grade.
          await boss.deleteJob(name, next.id);
          const job = await claim(next.data.id);
          if (job) return job;
          refused.push(next.data.id);
        }
      } finally {
        await Promise.allSettled(refused.map((id) => offer(id, stepAsideMs)));
      }
    },
    close: () => boss.stop({ graceful: false }),
  };
}

/** pg-boss's own `fetch` returns no job if its query fails, as if the queue were empty. This one rejects. */
async function fetchJob(
  boss: PgBoss,
  name: string,
): Promise<PgBoss.Job<{ id: string }> | undefined> {
  let query: Promise<{ rows: unknown[] }> | undefined;
  const db: PgBoss.Db = {
    executeSql: (text, values) => (query = boss.getDb().executeSql(text, values)),
  };
  const [job] = await boss.fetch<{ id: string }>(name, { db });
  await query;
  return job;
}
