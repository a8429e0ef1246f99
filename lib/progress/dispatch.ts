import { PrismaPg } from "@prisma/adapter-pg";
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

/**
 * Not pg-boss's default, `pgboss`. On a site that ran Reconcile 1.6, that schema is pg-boss 10's,
 * which later versions cannot migrate. Its jobs are not needed: they are offered again from the table.
 */
const schema = "reconcile_jobs";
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
  const { PgBoss } = await import("pg-boss");
  const warn = (error: Error) => console.warn("The job queue lost a database connection:", error);
  // pg-boss's own pool would replace our `onConnect`, and so never notice a silent connection.
  const connection = await new PrismaPg(
    { ...poolOptions(url), max: 2 },
    { onPoolError: warn },
  ).connect();
  const pool = connection.underlyingDriver();
  const boss = new PgBoss({
    db: { executeSql: (text, values) => pool.query(text, values) },
    schema,
    // The only background work that we need is to clear away the jobs of a process that has died.
    schedule: false,
    registerInstance: false,
    monitorVacuum: false,
    reindex: false,
    // No job depends on another, but this poll cannot be turned off.
    flowIntervalSeconds: 3_600,
  });
  boss.on("error", warn);

  async function close(): Promise<void> {
    await boss.stop({ graceful: false });
    if (!pool.ending) await connection.dispose();
  }

  try {
    await boss.start();
    // "short" allows one waiting job per key.
    for (const name of Object.values(queueNames))
      await boss.createQueue(name, { policy: "short", retryLimit: 0 });
  } catch (error) {
    await close();
    const { message } = error as Error;
    if (!message.includes("permission denied")) throw error;
    throw new Error(
      `The job queue (pg-boss) cannot create or use its schema "${schema}": ${message}.\nSet QUEUE=embedded for all processes, which needs no schema. Or have the database's owner grant this user CREATE on the database.`,
      { cause: error },
    );
  }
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
    for (const [kind, ofKind] of Map.groupBy(rows, ({ lab }) => kinds?.of(lab) ?? "lab")) {
      const jobs = ofKind.map(({ id, turn, leaseUntil }) => ({
        data: { id },
        // A postponed submission that is sent again needs a new, earlier job.
        singletonKey: `${id} ${leaseUntil?.getTime() ?? ""}`,
        priority: -turn,
        startAfter: Math.max(delayMs, (leaseUntil ?? now).getTime() - now.getTime()) / 1000,
      }));
      await boss.insert(queueNames[kind], jobs);
    }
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
          const [next] = await boss.fetch<{ id: string }>(name);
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
    close,
  };
}
