import { capstone, consoleWords } from "@/labs/capstone/view/console/words";
import type { Locale } from "@/lib/i18n/locales";

/** The cluster as lists of labs show it. It has no lab.ts, because there is nothing to write. */
export function clusterListing(locale: Locale) {
  const { title, summary } = consoleWords[locale];
  return { id: capstone.lab, lesson: capstone.lesson, minutes: capstone.minutes, title, summary };
}
