import { getCourse } from "@/lib/content";
import type { FinaleId } from "@/lib/contract/finale";
import type { LabManifest } from "@/lib/contract/lab";
import type { Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import { listTrackStages } from "../ending-stages";

/** Lists the tracks that end with a finale. Those that end with only a chapter come last. */
export async function listFinaleTracks(id: FinaleId, locale: Locale): Promise<Track[]> {
  const { tracks } = await getCourse(locale);
  const found = tracks.filter(({ ending }) => ending?.kind === "finale" && ending.id === id);
  return [...found.filter((track) => !chapterOf(track)), ...found.filter(chapterOf)];
}

export const chapterOf = ({ ending }: Track): string | undefined =>
  ending?.kind === "finale" ? ending.chapter : undefined;

/** Returns the ids of the stages that make a lab's part the student's: the track's, the milestone's, or else all. */
export function listNeededStages(lab: LabManifest, track: Track | undefined): string[] {
  const ids = lab.groups.map((stage) => stage.id);
  const onTrack = listTrackStages(track, lab.id).flat();
  const toMilestone = ids.slice(0, ids.indexOf(lab.milestone?.stage ?? "") + 1);
  return [onTrack, toMilestone].find((list) => list.length > 0) ?? ids;
}
