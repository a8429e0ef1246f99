import Negotiator from "negotiator";
import { localeAmong, type Languages, type Locale } from "./locales";

/** Keeps the language last read. */
export const localeCookie = {
  name: "locale",
  path: "/",
  maxAge: 365 * 24 * 60 * 60,
  sameSite: "lax",
} as const;

/** The course's language that the browser ranks highest, in any region, or else the course's first. */
export function preferredLocale(languages: Languages, headers: Headers): Locale {
  const accepted = headers.get("accept-language") ?? undefined;
  const wanted = new Negotiator({ headers: { "accept-language": accepted } })
    .languages()
    .map((tag) => tag.split("-")[0]?.toLowerCase())
    .find((tag) => languages.some((each) => each === tag));
  return localeAmong(languages, wanted);
}
