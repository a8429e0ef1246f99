import type { FinaleOutline } from "@/cluster/ui/finale/outlines";
import { getCourse, readyLessons } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";

/** Leaves out the ways onward whose lessons a remixed course lacks. */
export async function withoutMissingLessons(
  { onward = [], ...outline }: FinaleOutline,
  locale: Locale,
): Promise<FinaleOutline> {
  const lessons = readyLessons(await getCourse(locale)).map(({ id }) => id);
  const offered = onward.filter(({ link }) => lessons.includes(link.lesson));
  return offered.length > 0 ? { ...outline, onward: offered } : outline;
}
