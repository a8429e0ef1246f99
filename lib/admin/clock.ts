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
    if (jump < -toleranceMs) await releaseWaits(db);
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
