import { courseHas, getCourse, labsOf, missionsOf, readyLessons, type Course } from "@/lib/content";
import { builtInLessons } from "@/lib/content/schema/built-in";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as challengeMessages from "@/lib/i18n/messages/challenges";
import * as messages from "@/lib/i18n/messages/course";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import { CourseMap, showsMachine } from "@/lib/ui/course-map/course-map";
import { Contents } from "@/lib/ui/course/contents";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Page } from "@/lib/ui/shell/page";
import { findHourRange, roughHours } from "@/lib/ui/tracks/hours";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import { ChallengeCards } from "../_challenges/challenge-cards";
import { challengesOf } from "../_challenges/challenges";
import { lessonMarks } from "../_progress/lesson-marks";
import { planWithFormerSteps } from "../_progress/study-plan";
import { TrackList } from "../_tracks/track-list";
import { listMapModules, contentsModules } from "./course-view";
import styles from "./course.module.css";

export const generateMetadata = localizedMetadata((locale) => {
  const { title, description } = messages[locale];
  return { title, description };
});

/** The whole course: its map, its tracks, its challenges, and the list of lessons and labs. */
export default async function CoursePage({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const course = await getCourse(locale);
  const text = messages[locale];
  const hasTracks = course.tracks.length > 0;
  const contentsTitle = courseHas(course).labs
    ? text.contents.title
    : text.contents.titleWithoutLabs;
  const hasBuiltInLessons = readyLessons(course).some(({ id }) => builtInLessons.has(id));
  const challenges = await challengesOf(readyLessons(course), locale);
  const { title, lead } = challengeMessages[locale];
  return (
    <Page>
      <div className={styles.head}>
        <h1>{text.title}</h1>
        <nav aria-label={text.sections}>
          {hasTracks && <LinkButton href="#tracks">{text.tracks}</LinkButton>}
          {challenges.length > 0 && <LinkButton href="#challenges">{title}</LinkButton>}
          <LinkButton href="#contents">{contentsTitle}</LinkButton>
        </nav>
      </div>
      <section className={styles.section} aria-labelledby="map">
        <MapHead locale={locale} course={course} />
        <CourseMap
          modules={listMapModules(course, locale)}
          text={text.map}
          markOf={lessonMarks(course, locale, true)}
        />
      </section>
      {hasTracks && <Tracks locale={locale} course={course} />}
      {challenges.length > 0 && (
        <section className={styles.section} aria-labelledby="challenges">
          <h2 id="challenges">{title}</h2>
          <p className={styles.sectionLead}>{lead}</p>
          <ChallengeCards challenges={challenges} />
        </section>
      )}
      <section className={styles.section} aria-labelledby="contents">
        <h2 id="contents">{contentsTitle}</h2>
        {hasBuiltInLessons && <p className={styles.sectionLead}>{text.contents.estimates}</p>}
        <Contents
          modules={contentsModules(course, locale)}
          planned={text.map.planned}
          markOf={lessonMarks(course, locale, false)}
        />
      </section>
    </Page>
  );
}

function Tracks({ locale, course }: { locale: Locale; course: Course }) {
  const text = trackMessages[locale];
  const lessons = readyLessons(course);
  const minutes = [...lessons, ...labsOf(lessons), ...missionsOf(course)].reduce(
    (sum, each) => sum + each.minutes,
    0,
  );
  return (
    <section className={styles.section} aria-labelledby="tracks">
      <h2 id="tracks">{text.question}</h2>
      <p className={styles.sectionLead}>
        {text.lead(...findHourRange(course.tracks))}
        {text.switching(roughHours(minutes))}
      </p>
      <TrackList plan={planWithFormerSteps(course, locale)} tracks={course.tracks} />
    </section>
  );
}

function MapHead({ locale, course }: { locale: Locale; course: Course }) {
  const text = messages[locale].map;
  const all = course.modules.flatMap((module) => module.lessons).length;
  const open = readyLessons(course).length;
  const counts = fill(text.counts, { open, all });
  return (
    <div className={styles.mapHead}>
      <div>
        <h2 id="map">{text.title}</h2>
        <p>
          {showsMachine(course.modules) ? text.lead : text.plainLead}
          {locale === "zh" ? "" : " "}
          {open < all && counts}
        </p>
      </div>
      {open < all && (
        <ul className={styles.legend}>
          <li>
            <span className={`${styles.swatch} ${styles.open}`} aria-hidden="true" />
            {text.open}
          </li>
          <li>
            <span className={`${styles.swatch} ${styles.planned}`} aria-hidden="true" />
            {text.planned}
          </li>
        </ul>
      )}
    </div>
  );
}
