import { cookies } from "next/headers";
import { environment } from "@/lib/config";
import { isSharedComputer } from "@/lib/config/shared-computer";
import { isHttps } from "@/lib/config/site-address";
import type { Database } from "@/lib/db";
import { endSessionOf } from "./end-session";
import { knownDeviceCookie, rememberDevice } from "./known-device";
import { cookieOf, sessionCookie } from "./session-cookie";
import type { Viewer } from "./viewer";

/**
 * Starts a session in place of the browser's current one, so the viewer need not type a password.
 * @param isSignUp whether this request has created the account
 */
export async function signInHere(
  db: Database,
  viewer: Viewer,
  headers: Headers,
  { isSignUp = false } = {},
): Promise<void> {
  const { sessionVersion } = await db.user.findUniqueOrThrow({ where: { id: viewer.id } });
  const { name, value, ...options } = await sessionCookie(
    { userId: viewer.id, sessionVersion, isSignUp },
    isHttps(headers, environment().NEXTAUTH_URL),
    isSharedComputer(cookieOf({ headers })),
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
