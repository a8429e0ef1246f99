import { getRequestConfig } from "next-intl/server";
import { isLocale } from "./locales";

/** Tells next-intl the language. Only the workspace translates with it, and its page passes the texts. */
export default getRequestConfig(async ({ requestLocale }) => {
  const requested = await requestLocale;
  const locale = requested && isLocale(requested) ? requested : "en";
  return { locale, timeZone: "UTC" };
});
