import { createHash } from "node:crypto";
import { sessionCookieName } from "@/lib/config/site-address";

/** Page scripts read this cookie (lib/progress/client/reader.ts). */
const name = "reader";
const maxAge = 30 * 24 * 60 * 60;

/**
 * A digest of the HttpOnly session cookie. It tells page scripts whether there is a session, and
 * whether it has changed. Null if the browser already has the current value.
 */
export function readerCookie(cookie: (name: string) => string | undefined, https: boolean) {
  const session = cookie(sessionCookieName(https));
  const value = session
    ? createHash("sha256").update(session).digest("base64url").slice(0, 16)
    : "";
  if ((cookie(name) ?? "") === value) return null;
  return {
    name,
    value,
    path: "/",
    sameSite: "lax",
    secure: https,
    maxAge: value ? maxAge : 0,
  } as const;
}
