import * as z from "zod";
import type { Database } from "@/lib/db";
import { nothing, sql } from "@/lib/db/sql";
import { tryUnpackFiles } from "./files";
import { inTurn } from "./queue-order";
import type { GradingJob } from "./record";

/**
 * How long a costly run keeps its sender in the slow lane, whose users share half of the graders.
 */
const slowLaneMs = 5 * 60_000;

/** Restricts which submissions may be claimed. */
export interface Choice {
  /** Only this submission. */
  readonly id?: string | undefined;
  /** Skips the people in the slow lane. */
  readonly fastOnly?: boolean;
  /** Only submissions that meet this condition. `mostPerPerson` counts only those too. */
  readonly among?: ReturnType<typeof sql> | undefined;
}

/**
 * Takes a submission whose lease ran out because its process died, or else the next in line; null
 * when there is none. No one gets more than `mostPerPerson` graders. The claim is one conditional
 * update, so it is safe between processes on either database.
 */
export async function claimSubmission(
  db: Database,
  leaseOwner: string,
  leaseMs: number,
  now = new Date(),
  mostPerPerson = Infinity,
  choice: Choice = {},
): Promise<GradingJob | null> {
  for (;;) {
    const id = await nextInLine(db, now, mostPerPerson, choice);
    if (id === null) return null;
    const [row] = await db.$sql.rows(
      claimedRow,
      sql`
      UPDATE "Submission" SET "status" = 'running', "attempts" = "attempts" + 1,
        "leaseOwner" = ${leaseOwner}, "leaseUntil" = ${new Date(now.getTime() + leaseMs)}
      WHERE "id" = ${id} AND "status" <> 'done' AND ${unleased(now)}
      RETURNING "userId", "lab", "labVersion", "files", "filesHash", "seed", "attempts", "browserTraceHash",
        ${inSlowLane(now)} AS "slowLane"`,
    );
    // Another process was quicker.
    if (!row) continue;
    const files = tryUnpackFiles(row.files, `submission ${id}`);
    return { ...row, submissionId: id, files: files ?? {}, isDamaged: !files, leaseOwner };
  }
}

const claimedRow = z.object({
  userId: z.string(),
  lab: z.string(),
  labVersion: z.string(),
  files: z.string(),
  filesHash: z.string(),
  seed: z.number(),
  attempts: z.number(),
  browserTraceHash: z.string().nullable(),
  // SQLite returns 0 or 1 for an expression.
  slowLane: z.coerce.boolean(),
});
const nextRow = z.object({ id: z.string().nullable() });

const unleased = (now: Date) => sql`("leaseUntil" IS NULL OR "leaseUntil" <= ${now})`;
const inSlowLane = (now: Date) =>
  sql`EXISTS (SELECT 1 FROM "User" u WHERE u."id" = "userId" AND u."slowLaneUntil" > ${now})`;

/** Reads the running submissions, and the waiting ones in turn until one meets the choice. */
async function nextInLine(
  db: Database,
  now: Date,
  mostPerPerson: number,
  { id, fastOnly, among }: Choice,
): Promise<string | null> {
  const isAmong = among ?? sql`1 = 1`;
  // `among` is tested first, because SQLite reaches `leaseUntil` only by reading past the row's
  // files.
  const claimable = sql`${isAmong} AND ${unleased(now)} ${id ? sql`AND "id" = ${id}` : nothing}`;
  const notBusy = sql`AND "userId" NOT IN (
    SELECT "userId" FROM "Submission" WHERE "status" = 'running' AND ${isAmong}
    GROUP BY "userId" HAVING COUNT(*) >= ${mostPerPerson})`;
  const [next] = await db.$sql.rows(
    nextRow,
    sql`SELECT COALESCE(
    (SELECT "id" FROM "Submission" WHERE "status" = 'running' AND ${claimable} LIMIT 1),
    (SELECT "id" FROM "Submission" WHERE "status" = 'queued' AND ${claimable}
      ${mostPerPerson < Infinity ? notBusy : nothing}
      ${fastOnly ? sql`AND NOT ${inSlowLane(now)}` : nothing}
      ${inTurn} LIMIT 1)
  ) AS "id"`,
  );
  return next?.id ?? null;
}

export async function moveToSlowLane(db: Database, userId: string): Promise<void> {
  await db.user.updateMany({
    where: { id: userId },
    data: { slowLaneUntil: new Date(Date.now() + slowLaneMs) },
  });
}

/** Extends a job's lease. Returns false if this process no longer holds it. */
export async function renewLease(db: Database, job: GradingJob, leaseMs: number): Promise<boolean> {
  const { count } = await db.submission.updateMany({
    where: { id: job.submissionId, status: "running", leaseOwner: job.leaseOwner },
    data: { leaseUntil: new Date(Date.now() + leaseMs) },
  });
  return count === 1;
}

/** Gives a claim back as if it had not been taken, such as when this process is asked to end. */
export async function releaseClaim(db: Database, job: GradingJob): Promise<void> {
  await db.submission.updateMany({
    where: { id: job.submissionId, status: "running", leaseOwner: job.leaseOwner },
    data: { status: "queued", leaseOwner: null, leaseUntil: null, attempts: { decrement: 1 } },
  });
}

/**
 * Requeues a job after a failure of the site. The attempt counts, and the job waits for `delayMs`.
 */
export async function putOff(db: Database, job: GradingJob, delayMs: number): Promise<void> {
  await db.submission.updateMany({
    where: { id: job.submissionId, status: "running", leaseOwner: job.leaseOwner },
    data: { status: "queued", leaseOwner: null, leaseUntil: new Date(Date.now() + delayMs) },
  });
}

/**
 * Requeues the submissions that dead processes on this machine had claimed, so that a restart need
 * not wait for their leases to expire. Returns their number.
 * @param owner this process, as "host/pid/nonce". A claim with the same pid and another nonce is
 * dead too: in a container, the restarted process has pid 1 again
 */
export async function releaseDeadClaims(
  db: Database,
  owner: string,
  isAlive: (pid: number) => boolean,
): Promise<number> {
  const [host, pid, nonce] = owner.split("/");
  const rows = await db.submission.findMany({
    where: { status: "running", leaseOwner: { startsWith: `${host}/` } },
    select: { id: true, leaseOwner: true },
  });
  let freed = 0;
  for (const row of rows) {
    const [, otherPid, otherNonce] = (row.leaseOwner ?? "").split("/");
    const dead = otherPid === pid ? otherNonce !== nonce : !isAlive(Number(otherPid));
    if (!dead) continue;
    freed += (
      await db.submission.updateMany({
        where: { id: row.id, status: "running", leaseOwner: row.leaseOwner },
        data: { status: "queued", leaseOwner: null, leaseUntil: null },
      })
    ).count;
  }
  return freed;
}

export function isAlive(pid: number): boolean {
  try {
    // Signal 0 only checks that the process exists. EPERM means that it is another user's.
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}
