import type { Database } from "@/lib/db";

/** Smaller corrections do no harm. */
const toleranceMs = 30_000;

/** Returns a check that notices a jump of the system clock since its last call, and repairs what the jump broke. */
export function clockCheck(
  db: Database,
  offset = () => Date.now() - performance.now(),
): () => Promise<void> {
  let known = offset();
  return async () => {
    const jump = offset() - known;
    // After a jump forward, leases and limits just end early, which is safe.
    if (jump < -toleranceMs) {
      await releaseWaits(db);
      await redateWork(db);
    }
    known += jump;
    if (Math.abs(jump) > toleranceMs) {
      console.warn(
        `The clock jumped ${jump < 0 ? "back" : "forward"} by ${Math.round(Math.abs(jump) / 1000)} s. The site has adjusted. If the machine was not asleep, check its time service (NTP).`,
      );
    }
  };
}

/** Every stored deadline is now too far in the future. */
async function releaseWaits(db: Database): Promise<void> {
  const soon = new Date(Date.now() + 60_000);
  await db.rateLimit.deleteMany();
  await db.siteProcess.deleteMany({ where: { seenAt: { gt: soon } } });
  await db.submission.updateMany({
    where: { status: { in: ["queued", "running"] }, leaseUntil: { gt: soon } },
    data: { leaseUntil: soon },
  });
}

/**
 * Work that is dated in the future has already arrived, so it gets the present time. Otherwise it
 * would be late after a due date that is still to come.
 */
async function redateWork(db: Database): Promise<void> {
  const now = new Date();
  const redate = (column: string) => ({
    where: { [column]: { gt: now } },
    data: { [column]: now },
  });

  await db.$transaction(async (tx) => {
    // A grade cache holds the times of its user's submissions.
    await tx.transcript.updateMany({
      where: { user: { submissions: { some: { createdAt: { gt: now } } } } },
      data: { stale: true, revision: { increment: 1 } },
    });
    await tx.submission.updateMany(redate("createdAt"));
  });
  for (const column of ["answeredAt", "savedAt", "lateAt"])
    await db.draw.updateMany(redate(column));
  for (const column of ["playedAt", "receivedAt"]) await db.missionRun.updateMany(redate(column));
  for (const column of ["startedAt", "handedInAt", "reviewedAt"])
    await db.examSitting.updateMany(redate(column));
}
