import { getCourse } from "@/lib/content";
import type { FinaleId } from "@/lib/contract/finale";
import type { Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";

/** Lists the tracks that end with a finale. Those that end with only a chapter come last. */
export async function listFinaleTracks(id: FinaleId, locale: Locale): Promise<Track[]> {
  const { tracks } = await getCourse(locale);
  const found = tracks.filter(({ ending }) => ending?.kind === "finale" && ending.id === id);
  return [...found.filter((track) => !chapterOf(track)), ...found.filter(chapterOf)];
}

export const chapterOf = ({ ending }: Track): string | undefined =>
  ending?.kind === "finale" ? ending.chapter : undefined;
