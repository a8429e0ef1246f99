import { getCourse } from "@/lib/content";
import type { FinaleId } from "@/lib/contract/finale";
import type { Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";

/** The track that ends with a finale, if the course has one. */
export type FinaleTrack = Track | undefined;

export async function findFinaleTrack(id: FinaleId, locale: Locale): Promise<FinaleTrack> {
  const { tracks } = await getCourse(locale);
  return tracks.find(({ ending }) => ending?.kind === "finale" && ending.id === id);
}
