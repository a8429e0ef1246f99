import { clockCheck } from "@/lib/admin/clock";
import { heartbeatMs, type Membership } from "@/lib/admin/processes";
import type { Database } from "@/lib/db";
import { outageOf } from "@/lib/db/outage";

/**
 * Tells the other processes that this one is alive, and logs when an outage starts and ends.
 * Returns a function that stops the heartbeat.
 */
export function startHeartbeat(
  db: Database,
  membership: Membership,
  readStatus: () => Promise<Parameters<Membership["beat"]>[0]>,
): () => Promise<void> {
  const checkClock = clockCheck(db);
  let down = false;
  let beating: Promise<void> | undefined;
  const beat = async () => {
    try {
      await checkClock();
      await membership.beat(await readStatus());
      if (down) console.info("The database works again.");
      down = false;
    } catch (error) {
      const advice =
        outageOf(error) === "disk-full"
          ? "The database's disk is full. Free some space."
          : "Cannot write to the database. Check that it is running and reachable.";
      if (!down) console.error(advice, "The site will recover by itself.", error);
      down = true;
    }
    beating = undefined;
  };
  beating = beat();
  const timer = setInterval(() => void (beating ??= beat()), heartbeatMs).unref();
  return async () => {
    clearInterval(timer);
    await beating;
    // If the database is down, the entry expires instead.
    await membership.leave().catch(() => undefined);
  };
}
