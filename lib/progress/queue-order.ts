import * as z from "zod";
import type { Database } from "@/lib/db";
import { sql, type Statements } from "@/lib/db/sql";
import type { JobKinds } from "./job-kinds";

/**
 * Fair queuing: a submission gets its turn when it is stored, and graders take the lowest turn.
 * Turns are negative, so bulk work such as a regrade, which keeps the default of 0, comes last.
 */
const firstTurn = -2_000_000_000;
/** Turns left free for other people between two submissions of one person. */
const spacing = 10;

const turnsRow = z.object({
  share: z.string(),
  current: z.number().nullable(),
  own: z.number().nullable(),
  classmates: z.number(),
});
const waitingRow = z.object({
  id: z.string(),
  lab: z.string(),
  status: z.string(),
  leaseUntil: z.date().nullable(),
});

const pending = { in: ["queued", "running"] };
export const inTurn = sql`ORDER BY "turn", "createdAt"`;

/**
 * The turn of a person's next submission. It goes behind one submission of each waiting classmate,
 * so classes alternate, and a whole round behind the person's own last one, so a flood delays only
 * its sender. Call it in the transaction that stores the submission.
 */
export async function nextTurn(
  tx: Statements,
  userId: string,
): Promise<{ turn: number; share: string }> {
  // Locks the row: submissions sent at the same moment would otherwise all get the same turn.
  await tx.run(sql`UPDATE "User" SET "slowLaneUntil" = "slowLaneUntil" WHERE "id" = ${userId}`);
  const [turns] = await tx.rows(
    turnsRow,
    sql`
    WITH mine AS (SELECT COALESCE((
      SELECT m."classId" FROM "ClassMember" m JOIN "Class" c ON c."id" = m."classId"
      WHERE m."userId" = ${userId} AND m."leftAt" IS NULL AND c."archivedAt" IS NULL
      ORDER BY c."createdAt" DESC LIMIT 1
    ), '') AS "share")
    SELECT "share",
      COALESCE(
        (SELECT MAX("turn") FROM "Submission" WHERE "status" = 'running' AND "turn" < 0),
        (SELECT MIN("turn") FROM "Submission" WHERE "status" = 'queued' AND "turn" < 0)
      ) AS "current",
      (SELECT MAX(NULLIF("turn", 0)) FROM "Submission" s WHERE "status" IN ('queued', 'running')
        AND s."share" = mine."share" AND "userId" = ${userId}) AS "own",
      (SELECT COUNT(DISTINCT "userId") FROM "Submission" s WHERE "status" = 'queued'
        AND s."share" = mine."share" AND "turn" <> 0) AS "classmates"
    FROM mine`,
  );
  const start = Math.max((turns?.current ?? firstTurn) + 1, (turns?.own ?? -Infinity) + spacing);
  return { turn: Math.min(-1, start + (turns?.classmates ?? 0)), share: turns?.share ?? "" };
}

/** A place in line, counting from 1, or why the submission has none. */
export type QueuePosition = number | "running" | "delayed";

/**
 * The standing of every submission that a person is waiting for, by id.
 * @param kinds the queue's own. Each kind of job has its own line.
 */
export async function readQueueOrder(
  db: Database,
  kinds?: JobKinds,
): Promise<ReadonlyMap<string, QueuePosition>> {
  const rows = await db.$sql.rows(
    waitingRow,
    sql`
    SELECT "id", "lab", "status", "leaseUntil" FROM "Submission"
    WHERE "status" IN ('queued', 'running') AND "turn" < 0 ${inTurn}`,
  );
  const places = { lab: 0, replay: 0 };
  return new Map(
    rows.map(({ id, lab, status, leaseUntil }) => [
      id,
      status === "running" ? status : leaseUntil ? "delayed" : ++places[kinds?.of(lab) ?? "lab"],
    ]),
  );
}

export interface QueueState {
  readonly waiting: number;
  readonly running: number;
  readonly oldestSeconds: number;
}

export async function queueState(db: Database, now = Date.now()): Promise<QueueState> {
  const groups = await db.submission.groupBy({
    by: ["status"],
    where: { status: pending },
    _count: { _all: true },
    _min: { createdAt: true },
  });
  const [queued, running] = pending.in.map((name) => groups.find(({ status }) => status === name));
  const oldest = queued?._min.createdAt?.getTime() ?? now;
  return {
    waiting: queued?._count._all ?? 0,
    running: running?._count._all ?? 0,
    oldestSeconds: Math.max(0, Math.round((now - oldest) / 1000)),
  };
}
