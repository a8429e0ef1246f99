import { environment } from "@/lib/config";
import { isHttps } from "@/lib/config/site-address";
import type { Database } from "@/lib/db";
import { sql } from "@/lib/db/sql";
import { storeEventually } from "@/lib/db/store-eventually";
import { cookieOf, sessionClaim, sessionSeconds } from "./session-cookie";
import {
  addUnstoredSignOut,
  listUnstoredSignOuts,
  removeUnstoredSignOut,
} from "./unstored-sign-outs";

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

  await storeEventually(`sign-out/${id}`, () => storeSignOuts(db, id)).catch((error: unknown) =>
    console.error("The database could not store a sign-out.", error),
  );
}

/** Stores a sign-out, and the earlier ones that the database could not store at their time. */
async function storeSignOuts(db: Database, sessionId: string): Promise<void> {
  const now = new Date();
  const expiresAt = new Date(now.getTime() + keptMs);
  try {
    for (const id of listUnstoredSignOuts().add(sessionId)) {
      await db.$sql.run(sql`
        INSERT INTO "EndedSession" ("id", "expiresAt") VALUES (${id}, ${expiresAt}) ON CONFLICT DO NOTHING`);
      removeUnstoredSignOut(id);
    }
  } catch (error) {
    addUnstoredSignOut(sessionId);
    throw error;
  }
  await db.endedSession.deleteMany({ where: { expiresAt: { lt: now } } });
}
