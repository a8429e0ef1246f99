import { hash } from "node:crypto";
import { endsWithBrowser } from "@/lib/config/shared-computer";
import { sessionCookieName } from "@/lib/config/site-address";

/** Page scripts read this cookie (lib/progress/client/page-owner.ts). */
export const readerCookieName = "reader";
const maxAge = 30 * 24 * 60 * 60;

interface Claim {
  readonly userId: string;
  readonly sessionId?: string | undefined;
  readonly isFromLms?: boolean | undefined;
}

/**
 * Tells page scripts whose page they run in, even offline. Its value is `<digest of the session>.<account's
 * id>`. Null if the browser already has that value.
 */
export function readerCookie(
  cookie: (name: string) => string | undefined,
  https: boolean,
  claim?: Claim | null,
) {
  const session = claim?.sessionId ?? cookie(sessionCookieName(https));
  const digest = session && hash("sha256", session, "base64url").slice(0, 16);
  const value = [digest, claim?.userId].filter(Boolean).join(".");
  if ((cookie(readerCookieName) ?? "") === value) return null;
  return {
    name: readerCookieName,
    value,
    path: "/",
    sameSite: "lax",
    secure: https,
    // It must not outlast the session, or a page from the browser's cache would show the account's work.
    ...(!(value && endsWithBrowser(claim, cookie)) && { maxAge: value ? maxAge : 0 }),
  } as const;
}
