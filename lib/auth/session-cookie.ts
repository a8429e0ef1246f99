import { parseCookie } from "cookie";
import { LRUCache } from "lru-cache";
import { decode, encode, type JWT } from "next-auth/jwt";
import { secrets } from "@/lib/config";
import { endsWithBrowser } from "@/lib/config/shared-computer";
import { sessionCookieName } from "@/lib/config/site-address";
import type { SessionClaim } from "./viewer";

/** A session expires this long after the last visit. */
export const sessionSeconds = 30 * 24 * 60 * 60;
const renewAfterSeconds = 24 * 60 * 60;

/** The cookies of a request, by name. */
export type CookieOf = (name: string) => string | undefined;

/** The cookies that a request came with. */
export function cookieOf(request: Pick<Request, "headers">): CookieOf {
  const cookies = parseCookie(request.headers.get("cookie") ?? "");
  return (name) => cookies[name];
}

/** What the session's cookie says, as next-auth reads it; null without one, or when it has run out. */
export async function sessionClaim(cookie: CookieOf, https: boolean): Promise<SessionClaim | null> {
  const token = await readToken(cookie, https);
  const { sub, sessionVersion, isFromLms } = token ?? {};
  if (!token || !sub || typeof sessionVersion !== "number") return null;
  return {
    userId: sub,
    sessionVersion,
    sessionId: sessionIdOf(token),
    isFromLms: isFromLms === true,
  };
}

/** next-auth gives each token a new `jti`. A session's id is that of its first token. */
export const sessionIdOf = (token: JWT): string => String(token["sessionId"] ?? token["jti"]);

/**
 * The cookie that signs somebody in, as next-auth makes it after a sign-in.
 * @param cookie looks up the cookies that the browser already has
 */
export async function sessionCookie(
  { userId, ...claim }: SessionClaim,
  https: boolean,
  cookie: CookieOf = () => undefined,
) {
  const isTemporary = endsWithBrowser(claim, cookie);
  const value = await encode({
    // A request does not say when its cookies expire, so the token records it.
    token: { sub: userId, ...claim, endsWithBrowser: isTemporary },
    secret: secrets().session,
    maxAge: sessionSeconds,
  });
  return {
    name: sessionCookieName(https),
    value,
    httpOnly: true,
    sameSite: "lax",
    path: "/",
    secure: https,
    ...(!isTemporary && { maxAge: sessionSeconds }),
  } as const;
}

/**
 * A new cookie for the session, once a day, and when the computer has become shared or private.
 * next-auth renews it only for its client library, which we don't use. Null if none is due.
 */
export async function renewedSession(
  cookie: CookieOf,
  https: boolean,
  now = Date.now(),
): Promise<Awaited<ReturnType<typeof sessionCookie>> | null> {
  const { iat, endsWithBrowser: isTemporary = false } = (await readToken(cookie, https)) ?? {};
  const claim = await sessionClaim(cookie, https);
  if (!claim || typeof iat !== "number") return null;
  const isRecent = now / 1000 - iat <= renewAfterSeconds;
  if (isRecent && isTemporary === endsWithBrowser(claim, cookie)) return null;
  return sessionCookie(claim, https, cookie);
}

/**
 * Removes the expiry date from a session cookie that next-auth sets, if its token says that it ends
 * with the browser. next-auth has no option for that.
 */
export async function fitSessionExpiry(headers: Headers): Promise<void> {
  const cookies = headers.getSetCookie();
  headers.delete("set-cookie");
  for (const cookie of cookies) {
    // An empty value deletes the cookie, and needs its date.
    const token = /^(?:__Secure-)?next-auth\.session-token=([^;]+)/.exec(cookie)?.[1];
    const isTemporary = (await decodeToken(token))?.["endsWithBrowser"] === true;
    headers.append("set-cookie", isTemporary ? cookie.replace(/; Expires=[^;]*/, "") : cookie);
  }
}

/** Decrypted tokens are cached, because decrypting one takes longer than most requests do. */
const decodedTokens = new LRUCache<string, JWT>({ max: 10_000 });

function readToken(cookie: CookieOf, https: boolean): Promise<JWT | null> {
  return decodeToken(cookie(sessionCookieName(https)));
}

async function decodeToken(token: string | undefined): Promise<JWT | null> {
  if (!token) return null;
  const cached = decodedTokens.get(token);
  if (cached && Number(cached["exp"]) > Date.now() / 1000) return cached;
  const decoded = await decode({ token, secret: secrets().session }).catch(() => null);
  if (decoded) decodedTokens.set(token, decoded);
  return decoded;
}
