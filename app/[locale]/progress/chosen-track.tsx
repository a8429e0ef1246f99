import { getCourse } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";
import { Link } from "@/lib/ui/primitives/link";
import styles from "@/lib/ui/tracks/tracks.module.css";
import { planWithFormerSteps } from "../_progress/study-plan";
import { ByTrack } from "../_tracks/by-track.client";
import { OnTracks } from "../_tracks/on-tracks";
import { TrackView } from "../_tracks/track-view.client";

/** The reader's track, if they follow one. */
export async function ChosenTrack({ locale }: { locale: Locale }) {
  const course = await getCourse(locale);
  const plan = planWithFormerSteps(course, locale);
  return course.tracks.map((track) => (
    <OnTracks key={track.id} ids={[track.id]}>
      <section className={styles.chosen} aria-labelledby={`track-${track.id}`}>
        <h2 id={`track-${track.id}`}>
          {messages[locale].yours} ·{" "}
          <Link href={`/${locale}/tracks/${track.id}`}>{track.title}</Link>
        </h2>
        <ByTrack ids={[track.id]}>
          <TrackView plan={plan} track={track} isFolded />
        </ByTrack>
      </section>
    </OnTracks>
  ));
}
