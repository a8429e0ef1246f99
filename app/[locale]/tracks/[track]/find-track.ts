import { getCourse } from "@/lib/content";
import type { Track } from "@/lib/contract/track";
import { isLocale, type Locale } from "@/lib/i18n/locales";
import type { LocaleProps } from "../../page-locale";

export async function findTrack({
  params,
}: LocaleProps<"track">): Promise<{ locale: Locale; track: Track } | undefined> {
  const { locale, track: id } = await params;
  if (!isLocale(locale)) return undefined;
  const track = (await getCourse(locale)).tracks.find((each) => each.id === id);
  return track && { locale, track };
}
