import type { CourseLesson } from "@/lib/content";
import type { TrackStep } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import styles from "@/lib/ui/lesson/lesson.module.css";
import { Link } from "@/lib/ui/primitives/link";
import { ByTrack } from "../../_tracks/by-track.client";
import type { Place } from "./place-in-course";

/** Links to the previous and next lesson, or to the reader's track and its next step. */
export function LessonPager({ locale, place }: { locale: Locale; place: Place }) {
  const text = messages[locale].lesson;
  const words = trackMessages[locale];
  const link = (
    label: string,
    { title, lang, href }: Pick<TrackStep, "title" | "lang" | "href">,
  ) => (
    <Link href={href}>
      <small>{label}</small>
      <span lang={lang}>{title}</span>
    </Link>
  );
  const toLesson = (label: string, lesson: CourseLesson) =>
    link(label, { ...lesson, href: `/${locale}/learn/${lesson.id}` });
  const tracks = place.inTracks.map(({ track, next }) => [
    track.id,
    <>
      {link(words.yours, { title: track.title, href: `/${locale}/tracks/${track.id}` })}
      {next && link(`${words.nextStep} · ${words.kinds[next.kind]}`, next)}
    </>,
  ]);
  return (
    <nav className={styles.pager} aria-label={text.pager}>
      <ByTrack tracks={Object.fromEntries(tracks)}>
        {place.previous ? (
          toLesson(text.previous, place.previous)
        ) : (
          <Link href={`/${locale}`}>{text.courseMap}</Link>
        )}
        {place.next && toLesson(text.next, place.next)}
      </ByTrack>
    </nav>
  );
}
