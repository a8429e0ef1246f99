import type { ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { Lesson, LessonSource } from "@/lib/content";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as lecture from "@/lib/i18n/messages/lecture";
import styles from "@/lib/ui/lesson/lesson.module.css";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { langOf, UntranslatedNotice } from "../../_content/untranslated";
import type { StudyPlan } from "../../_progress/next-step";
import { Assumes } from "../../_tracks/assumes";
import { ExceptOnTracks } from "../../_tracks/on-tracks";
import type { Position } from "../../_tracks/positions";
import { TrackPosition } from "../../_tracks/track-position";
import { LazySkipLesson } from "./lazy-skip-lesson.client";
import type { Place } from "./place-in-course";
import { Link } from "@/lib/ui/primitives/link";

/** The lesson's title, below its step on the reader's track, or else its module. */
export function LessonTitle({
  lesson,
  place,
  positions,
}: {
  lesson: Lesson;
  place: Place;
  positions: readonly Position[];
}) {
  const { locale } = lesson;
  const words = messages[locale].lesson;
  return (
    <>
      <div className={styles.above}>
        <TrackPosition positions={positions} />
        {place.module && (
          <ExceptOnTracks ids={positions.map(({ track }) => track)}>
            <p className={styles.module}>
              <Link href={`/${locale}/course#module-${place.module.id}`}>
                {fill(words.module, { number: place.module.number, title: place.module.title })}
              </Link>
            </p>
          </ExceptOnTracks>
        )}
      </div>
      <h1 className={styles.title} lang={langOf(lesson)}>
        {lesson.title}
      </h1>
    </>
  );
}

/** The credit, the summary and the reading time, below `children`, the title. They leave room for the first sentence on a phone. */
export function LessonHead({
  lesson,
  place,
  plan,
  children,
}: {
  lesson: Lesson;
  place: Place;
  plan: StudyPlan;
  children: ReactNode;
}) {
  const { locale, translation, minutes, readingMinutes: reading } = lesson;
  const words = messages[locale].lesson;

  return (
    <header className={styles.head}>
      {children}
      {lesson.sources
        .filter(({ author }) => author)
        .map((source) => (
          <Credit key={source.title} source={source} locale={locale} />
        ))}
      {lesson.summary && (
        <p className={styles.summary} lang={langOf(lesson)}>
          {inlineMarkup(lesson.summary)}
        </p>
      )}
      <p className={styles.facts}>
        {fill(minutes > reading ? words.minutesWithWork : words.minutes, { minutes, reading })}
        {" · "}
        <a href={siteUrl(`/${locale}/learn/${lesson.id}/present`)} rel="nofollow">
          {lecture[locale].present}
        </a>
      </p>
      {place.isSkippable && <LazySkipLesson plan={plan} lesson={lesson.id} />}
      <Assumes locale={locale} lessons={place.assumes} />
      <UntranslatedNotice text={lesson} locale={locale} />
      {translation.stale.length > 0 && (
        <p className={`${styles.stale} ${styles.staleTop}`}>
          {words.stale.changed[translation.source](translation.stale.length)}
        </p>
      )}
    </header>
  );
}

/** Names an article that the lesson is based on, and its author. */
function Credit({ source, locale }: { source: LessonSource; locale: Locale }) {
  const { author = "", title, url } = source;

  return (
    <p className={styles.credit}>
      {fill(messages[locale].lesson.credit, { author })}
      {url ? <a href={url}>{title}</a> : title}
    </p>
  );
}
