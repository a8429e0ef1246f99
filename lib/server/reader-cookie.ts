import { createHash } from "node:crypto";
import { isSharedComputer } from "@/lib/config/shared-computer";
import { sessionCookieName } from "@/lib/config/site-address";

/** Page scripts read this cookie (lib/progress/client/page-owner.ts). */
const name = "reader";
const maxAge = 30 * 24 * 60 * 60;

/**
 * A digest of the HttpOnly session cookie, and the id of its account. It tells page scripts whose
 * page they run in, even offline. Null if the browser already has the current value.
 */
export function readerCookie(
  cookie: (name: string) => string | undefined,
  https: boolean,
  account?: string,
) {
  const session = cookie(sessionCookieName(https));
  const value = session
    ? createHash("sha256").update(session).digest("base64url").slice(0, 16) +
      (account ? `.${account}` : "")
    : "";
  if ((cookie(name) ?? "") === value) return null;
  return {
    name,
    value,
    path: "/",
    sameSite: "lax",
    secure: https,
    // It must not outlast the session, or a page from the browser's cache would show the account's work.
    ...(!(value && isSharedComputer(cookie)) && { maxAge: value ? maxAge : 0 }),
  } as const;
}
