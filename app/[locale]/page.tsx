import {
  courseHas,
  getCourse,
  labsOf,
  missionsOf,
  readyLessons,
  suggestedLessons,
  type Course,
} from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/home";
import * as missionMessages from "@/lib/i18n/messages/missions";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import { identityOf } from "@/lib/site/identity";
import { Doors } from "@/lib/ui/home/doors";
import { FailureFigure } from "@/lib/ui/home/failure-figure";
import { Outline } from "@/lib/ui/home/outline";
import { Topics } from "@/lib/ui/home/topics";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Page } from "@/lib/ui/shell/page";
import { findHourRange } from "@/lib/ui/tracks/hours";
import { localizedMetadata, pageLocale, type LocaleProps } from "./page-locale";
import { doorsOf } from "./_home/doors";
import { Hero } from "./_home/hero";
import styles from "./_home/home.module.css";
import { planWithFormerSteps } from "./_progress/study-plan";
import { TrackList } from "./_tracks/track-list";
import { OutageCards, outagesOf } from "./missions/outages";

export const generateMetadata = localizedMetadata(async (locale) => {
  const { name, tagline } = identityOf(await getCourse(locale), locale);
  return { title: { absolute: name === tagline ? name : `${name} · ${tagline}` } };
});

/** A course with a `home` of its own may be about anything, so it gets none of the pictures of Kubernetes. */
export default async function HomePage({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const course = await getCourse(locale);
  const text = messages[locale];
  const doors = course.home ? [] : doorsOf(course, locale);
  const outages = await outagesOf(locale);
  return (
    <Page className={styles.home}>
      <Hero locale={locale} course={course} />
      {doors.length > 1 && (
        <section className={styles.section} aria-labelledby="how">
          <div className={styles.head}>
            <h2 id="how">{text.doors.title}</h2>
            <p>{text.doors.lead}</p>
          </div>
          <Doors doors={doors} passed={text.doors.build.passed} />
        </section>
      )}
      {course.tracks.length > 0 && <Tracks locale={locale} course={course} />}
      {outages.length > 0 && (
        <section className={styles.section} aria-labelledby="real-outages">
          <div className={styles.head}>
            <h2 id="real-outages">{missionMessages[locale].outages.title}</h2>
            <p>{missionMessages[locale].outages.lead}</p>
          </div>
          <OutageCards locale={locale} outages={outages} />
        </section>
      )}
      {!course.home && courseHas(course).labs && (
        <section className={styles.section} aria-labelledby="failure">
          <div className={styles.head}>
            <h2 id="failure">{text.failure.title}</h2>
            <p>{text.failure.lead}</p>
          </div>
          <FailureFigure text={text.failure.figure} />
        </section>
      )}
      <Modules locale={locale} course={course} />
    </Page>
  );
}

const tracksShown = 3;

/** The course's first tracks. The course's page has all of them. */
function Tracks({ locale, course }: { locale: Locale; course: Course }) {
  const text = messages[locale].tracks;
  const { tracks } = course;
  return (
    <section className={styles.section} aria-labelledby="first-tracks">
      <div className={styles.head}>
        <h2 id="first-tracks">{text.title}</h2>
        <p>{trackMessages[locale].lead(...findHourRange(tracks))}</p>
      </div>
      <TrackList plan={planWithFormerSteps(course, locale)} tracks={tracks.slice(0, tracksShown)} />
      {tracks.length > tracksShown && (
        <p className={styles.allTracks}>
          <Link href={`/${locale}/course#tracks`}>{text.all(tracks.length)}</Link>
        </p>
      )}
    </section>
  );
}

/** Leads to the course's page. A course with its own `home` has no doors, so it links modules. */
function Modules({ locale, course }: { locale: Locale; course: Course }) {
  const text = messages[locale];
  const modules = course.modules.map(({ id, number, title, summary, lessons }) => ({
    id,
    number,
    title,
    summary,
    href: `/${locale}/course#module-${id}`,
    lessons: lessons.map((lesson) => lesson.id),
  }));
  // Like the progress page, this does not count optional lessons.
  const lessons = suggestedLessons(course).length;
  const labs = labsOf(readyLessons(course)).length;
  return (
    <section className={styles.section} aria-labelledby="outline">
      <div className={styles.head}>
        <h2 id="outline">{text.outline.title}</h2>
        <p>{text.size(lessons, labs, missionsOf(course).length)}</p>
      </div>
      {course.home ? <Outline modules={modules} /> : <Topics modules={modules} />}
      <div className={styles.more}>
        <LinkButton href={`/${locale}/course`}>{text.toCourse}</LinkButton>
      </div>
    </section>
  );
}
