import type { Database } from "@/lib/db";
import { runOnce } from "@/lib/db/upkeep";

const batchSize = 100;

/**
 * A stored report contains one of these after a timeout, or after the grader's process died. Until
 * version 0.1, both were recorded as the student's failure.
 */
const siteFailureMarkers = [
  '"stop":{"code":"timeout"',
  '"stop":{"code":"out-of-memory","message":"the sandbox\'s process ended',
];

/**
 * Queues again, once in a database's life, the submissions that failed by a fault of the site. It may be interrupted anywhere: the rest is found at
 * the next start. Returns how many there were.
 */
export async function regradeTimeouts(db: Database): Promise<number> {
  return (await runOnce(db, "grade-timeouts-again", () => queueSiteFailures(db))) ?? 0;
}

async function queueSiteFailures(db: Database): Promise<number> {
  let queued = 0;
  for (;;) {
    const found = await db.grade.findMany({
      where: {
        verdict: "failed",
        OR: siteFailureMarkers.map((text) => ({ report: { contains: text } })),
      },
      select: { submissionId: true },
      take: batchSize,
    });
    for (const { submissionId } of found) {
      await db.$transaction(async (tx) => {
        // Another server may do the same.
        const { count } = await tx.grade.deleteMany({ where: { submissionId } });
        if (count === 1) {
          await tx.submission.update({
            where: { id: submissionId },
            data: { status: "queued", attempts: 0, leaseOwner: null, leaseUntil: null },
          });
        }
        queued += count;
      });
    }
    if (found.length < batchSize) break;
  }
  return queued;
}
