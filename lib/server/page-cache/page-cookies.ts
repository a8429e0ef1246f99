import type { IncomingMessage } from "node:http";
import type { Locale } from "@/lib/i18n/locales";
import { localeCookie } from "@/lib/i18n/routing";
import { readerCookie } from "../reader-cookie";

/** The language last read, for addresses without one, and whether there is a session, for the page's scripts. */
export function pageCookies(
  { headers }: IncomingMessage,
  locale: Locale,
  https: boolean,
): string[] {
  const sent = new Map(
    (headers.cookie ?? "").split(/;\s*/).map((pair) => {
      const equals = pair.indexOf("=");
      return [pair.slice(0, equals), pair.slice(equals + 1)] as const;
    }),
  );
  const { name, maxAge } = localeCookie;
  const language =
    sent.get(name) === locale ? [] : [`${name}=${locale}; Path=/; Max-Age=${maxAge}; SameSite=lax`];
  const reader = readerCookie((one) => sent.get(one), https);
  return reader
    ? [
        ...language,
        `${reader.name}=${reader.value}; Path=/; Max-Age=${reader.maxAge}; SameSite=lax${reader.secure ? "; Secure" : ""}`,
      ]
    : language;
}
