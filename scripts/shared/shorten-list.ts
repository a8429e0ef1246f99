import type { Locale } from "@/lib/i18n/locales";

/** Returns the first items, and then a line that counts the rest. Without a limit, it returns all. */
export function shortenList(
  items: readonly string[],
  limit: number | undefined,
  language: Locale = "en",
): string[] {
  const shown = items.slice(0, limit);
  const rest = items.length - shown.length;
  const more = { en: `… and ${rest} more`, zh: `……还有 ${rest} 条` };
  return rest > 0 ? [...shown, more[language]] : shown;
}
