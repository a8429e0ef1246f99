import type { Locale } from "@/lib/i18n/locales";

/** Turns `lesson:id` or `lab:id` into the path of its page. Any other URL is returned as it is. */
export function resolveCourseLink(href: string, locale: Locale): string {
  return href.replace(/^lesson:/, `/${locale}/learn/`).replace(/^lab:/, `/${locale}/labs/`);
}
