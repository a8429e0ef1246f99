/** The languages that a course can have, as they appear in paths. */
export const locales = ["en", "zh"] as const;
export type Locale = (typeof locales)[number];

export function isLocale(value: string): value is Locale {
  return (locales as readonly string[]).includes(value);
}

/** The languages of a course. The first is for visitors who prefer none of them. */
export type Languages = readonly [Locale, ...Locale[]];

/** `wanted` if the course has that language, or else the course's first. */
export function localeAmong(languages: Languages, wanted: string | null | undefined): Locale {
  return languages.find((each) => each === wanted) ?? languages[0];
}

/** BCP 47 tag for `lang` attributes and Intl. */
export const languageTag: Record<Locale, string> = { en: "en", zh: "zh-CN" };
