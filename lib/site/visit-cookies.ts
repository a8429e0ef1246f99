import { type CookieOf, renewedSession } from "@/lib/auth/session-cookie";
import { readerCookie } from "@/lib/server/reader-cookie";

/** The cookies that an answer brings: a session that is renewed, and what tells the page's scripts of it. Few answers bring any. */
export async function visitCookies(cookie: CookieOf, https: boolean) {
  const session = await renewedSession(cookie, https);
  const reader = readerCookie(
    (name) => (name === session?.name ? session.value : cookie(name)),
    https,
  );
  return [session, reader].filter((each) => each !== null);
}
