import { CalendarCheck, Clock, Presentation } from "lucide";
import type { ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { Lesson } from "@/lib/content";
import { fill } from "@/lib/i18n/fill";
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
import { Icon } from "@/lib/ui/primitives/icon";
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

/** The summary, the facts and the folded objectives, below `children`, the title. They leave the first screen to the lesson's opening. */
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
  const { locale, translation } = lesson;
  const words = messages[locale].lesson;
  const date =
    lesson.updated &&
    new Date(lesson.updated).toLocaleDateString(locale, { dateStyle: "long", timeZone: "UTC" });
  return (
    <header className={styles.head}>
      {children}
      {lesson.summary && (
        <p className={styles.summary} lang={langOf(lesson)}>
          {inlineMarkup(lesson.summary)}
        </p>
      )}
      <ul className={styles.facts}>
        <li>
          <Icon of={Clock} size={15} />
          {fill(words.minutes, { minutes: lesson.minutes })}
        </li>
        {date && (
          <li>
            <Icon of={CalendarCheck} size={15} />
            {fill(words.updated, { date })}
          </li>
        )}
        <li>
          <Icon of={Presentation} size={15} />
          <a href={siteUrl(`/${locale}/learn/${lesson.id}/present`)} rel="nofollow">
            {lecture[locale].present}
          </a>
        </li>
      </ul>
      {lesson.objectives.length > 0 && (
        <details className={styles.objectives}>
          <summary>{words.showObjectives}</summary>
          <ul lang={langOf(lesson)}>
            {lesson.objectives.map((objective) => (
              <li key={objective}>{inlineMarkup(objective)}</li>
            ))}
          </ul>
        </details>
      )}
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
