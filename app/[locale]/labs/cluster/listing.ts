import { capstone, consoleWords } from "@/cluster/ui/common/words";
import { getCourse, hasClusterPage, readyLessons } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";

/** The cluster as lists of labs show it. It has no lab.ts, because there is nothing to write. */
export function clusterListing(locale: Locale) {
  const { title, summary } = consoleWords[locale];
  return { id: capstone.lab, lesson: capstone.lesson, minutes: capstone.minutes, title, summary };
}

export async function hasCluster(locale: Locale): Promise<boolean> {
  return hasClusterPage(readyLessons(await getCourse(locale)));
}
