import { randomInt } from "node:crypto";
import type { Session } from "@/lib/db/session";

/**
 * Ends every session, terminal token and reset link of a backup that is being restored, because it
 * does not know which of them have ended since. Nor does it know how far the accounts' versions have
 * counted, so they get a random one, with room to count on in 32 bits.
 */
export async function endRestoredSessions(session: Session): Promise<void> {
  await session.script(`UPDATE "User" SET "sessionVersion" = ${randomInt(2 ** 20, 2 ** 30)}`);
}
