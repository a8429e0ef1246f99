import { environment } from "@/lib/config";
import { isHttps } from "@/lib/config/site-address";
import type { Database } from "@/lib/db";
import { sql } from "@/lib/db/sql";
import { cookieOf, sessionClaim, sessionSeconds } from "./session-cookie";

/** An ended session is not renewed, so its tokens expire. The extra day allows for clocks that differ. */
const keptMs = (sessionSeconds + 24 * 60 * 60) * 1000;

/**
 * Ends the session that a request came with, if any. Call it wherever a response deletes or replaces
 * the cookie. It never rejects, because a database outage must not keep a person signed in on a shared computer.
 */
export async function endSessionOf(db: Database, headers: Headers): Promise<void> {
  const https = isHttps(headers, environment().NEXTAUTH_URL);
  const id = (await sessionClaim(cookieOf({ headers }), https))?.sessionId;
  if (!id) return;

  const now = new Date();
  const expiresAt = new Date(now.getTime() + keptMs);
  try {
    await db.endedSession.deleteMany({ where: { expiresAt: { lt: now } } });
    await db.$sql.run(sql`
      INSERT INTO "EndedSession" ("id", "expiresAt") VALUES (${id}, ${expiresAt}) ON CONFLICT DO NOTHING`);
  } catch (error) {
    console.error("The database could not record a sign-out. Only the cookie was removed.", error);
  }
}
