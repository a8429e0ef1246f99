import { defineRouting } from "next-intl/routing";
import type { Languages } from "./locales";

/** Keeps the language last read. */
export const localeCookie = { name: "locale", maxAge: 365 * 24 * 60 * 60 };

/** Every page stands under its language; the first visit follows the browser, later ones the language last read. */
export const routingFor = (languages: Languages) =>
  defineRouting({
    locales: languages,
    defaultLocale: languages[0],
    localePrefix: "always",
    localeCookie,
  });
