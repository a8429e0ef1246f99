import type { IncomingMessage } from "node:http";
import { parse, serialize } from "cookie";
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
  const sent = parse(headers.cookie ?? "");
  const { name, ...options } = localeCookie;
  const cookie = (cookieName: string): string | undefined => sent[cookieName];
  const claim = await processState.sessionClaim?.(cookie, https);
  const reader = readerCookie(cookie, https, claim);
  return [
    ...(sent[name] === locale ? [] : [serialize(name, locale, options)]),
    ...(reader
      ? [serialize(reader.name, reader.value, reader), ...renewSharedComputer(cookie)]
      : []),
  ];
}
