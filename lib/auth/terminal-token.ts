import { decode, encode } from "next-auth/jwt";
import { secrets } from "@/lib/config";
import type { Database } from "@/lib/db";
import type { SessionClaim, Viewer } from "./viewer";

/** Long enough for a semester. */
const lifetimeSeconds = 180 * 24 * 60 * 60;
/** Gives these tokens a key of their own, so that one cannot be used as a session cookie. */
const salt = "terminal";
/** A token sits in a file on a student's computer, so it opens only what the command line needs. */
const allowed = [
  /^GET \/api\/(progress|labs|submissions|(drafts|goals|labs|next-steps|notes|submissions)\/[\w-]+)$/,
  /^GET \/api\/(drafts\/[\w-]+\/kept|labs\/[\w-]+\/hidden-tests)$/,
  /^POST \/api\/submissions$/,
  /^PUT \/api\/drafts\/[\w-]+$/,
  // `reconcile cluster` requests the same files as the cluster's page, so the same rules refuse them.
  /^GET \/(reconcile-student|_reconcile\/cluster\/\w+\/(kit|labs|starters\/[\w-]+))\.json$/,
  /^GET \/\w+\/missions\/[\w-]+\/(mission|hints|answer)\.json$/,
];

/** A token for `reconcile login`. It ends with the account's sessions. */
export async function terminalToken(db: Database, viewer: Viewer): Promise<string> {
  const { sessionVersion } = await db.user.findUniqueOrThrow({ where: { id: viewer.id } });
  const token = { sub: viewer.id, sessionVersion };
  return encode({ token, salt, secret: secrets().session, maxAge: lifetimeSeconds });
}

/** What a request's bearer token says; null if it has no valid one, or asks for more than a token may. */
export async function terminalClaim(
  request: Pick<Request, "method" | "url" | "headers">,
): Promise<SessionClaim | null> {
  const token = /^Bearer (\S+)$/.exec(request.headers.get("authorization") ?? "")?.[1];
  if (!token) return null;

  const asked = `${request.method} ${new URL(request.url).pathname}`;
  if (!allowed.some((pattern) => pattern.test(asked))) return null;

  const { sub, sessionVersion } =
    (await decode({ token, salt, secret: secrets().session }).catch(() => null)) ?? {};
  return sub && typeof sessionVersion === "number" ? { userId: sub, sessionVersion } : null;
}
