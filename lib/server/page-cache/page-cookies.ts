import type { IncomingMessage } from "node:http";
import { parseCookie, stringifySetCookie } from "cookie";
import { processState } from "@/lib/config/process-state";
import { renewSharedComputer } from "@/lib/config/shared-computer";
import type { Locale } from "@/lib/i18n/locales";
import { localeCookie } from "@/lib/i18n/routing";
import { readerCookie } from "../reader-cookie";

/** The Set-Cookie values for a cached page: the language last read, and those of a new session. */
export async function pageCookies(
  { headers }: IncomingMessage,
  locale: Locale,
  https: boolean,
): Promise<string[]> {
  const sent = parseCookie(headers.cookie ?? "");
  const cookie = (cookieName: string): string | undefined => sent[cookieName];
  const claim = await processState.sessionClaim?.(cookie, https);
  const reader = readerCookie(cookie, https, claim);
  return [
    ...(sent[localeCookie.name] === locale
      ? []
      : [stringifySetCookie({ ...localeCookie, value: locale })]),
    ...(reader ? [stringifySetCookie(reader), ...renewSharedComputer(cookie)] : []),
  ];
}
