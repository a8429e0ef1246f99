import { cookies } from "next/headers";
import { environment } from "@/lib/config";
import { isHttps } from "@/lib/config/site-address";
import type { Database } from "@/lib/db";
import { endSessionOf } from "./end-session";
import { knownDeviceCookie, rememberDevice } from "./known-device";
import { cookieOf, sessionClaim, sessionCookie } from "./session-cookie";
import { type Viewer, viewerOfSession } from "./viewer";

/**
 * Starts a session in place of the browser's current one, so the viewer need not type a password.
 * If that one is the same account's, the new one lasts as long, such as after a change of password.
 * @param isFromLms whether a link in an LMS has signed the viewer in
 */
export async function signInHere(
  db: Database,
  viewer: Viewer,
  headers: Headers,
  { isFromLms = false } = {},
): Promise<void> {
  const { sessionVersion } = await db.user.findUniqueOrThrow({ where: { id: viewer.id } });
  const cookie = cookieOf({ headers });
  const https = isHttps(headers, environment().NEXTAUTH_URL);
  const current = await sessionClaim(cookie, https);
  const own = current?.userId === viewer.id ? current : null;
  const isOnlyFromLms =
    own?.isFromLms === true || (isFromLms && !(own && (await viewerOfSession(db, own))));

  const { name, value, ...options } = await sessionCookie(
    { userId: viewer.id, sessionVersion, isFromLms: isOnlyFromLms },
    https,
    cookie,
  );
  await endSessionOf(db, headers);
  (await cookies()).set(name, value, options);
  await knowThisDevice(viewer.email);
}

/** Records in the device cookie that this account has signed in with this browser. */
export async function knowThisDevice(email: string): Promise<void> {
  const jar = await cookies();
  const { name, options } = knownDeviceCookie;
  jar.set(name, rememberDevice(jar.get(name)?.value, email), options);
}
