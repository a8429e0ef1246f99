import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { isAuthoring } from "@/lib/content/files/authoring";
import { getCourse, getLanguages, getLesson, type Lesson } from "@/lib/content";
import { isLocale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { reportUrl } from "@/lib/site/report-url";
import { Contents, FoldedContents } from "@/lib/ui/lesson/contents";
import { FoldOpener } from "@/lib/ui/lesson/fold-opener";
import styles from "@/lib/ui/lesson/lesson.module.css";
import { Page } from "@/lib/ui/shell/page";
import type { LocaleProps } from "../../page-locale";
import { MdxText } from "../../_content/mdx-text";
import { langOf } from "../../_content/untranslated";
import { ContentProblems } from "../../_content/content-problems";
import { DraftNotice } from "../../_content/draft-notice";
import { studyPlan } from "../../_progress/study-plan";
import { ExceptOnTracks } from "../../_tracks/on-tracks";
import { positionsOf, tracksWithoutLab } from "../../_tracks/positions";
import { LessonEnd } from "./lesson-end";
import { LessonHead, LessonTitle } from "./lesson-head";
import { renderLabCards } from "./lesson-labs";
import { LessonOpening, openingLab } from "./lesson-opening";
import { placeInCourse } from "./place-in-course";
import { StaleSection } from "./stale-section";

export async function generateMetadata({ params }: LocaleProps<"lesson">): Promise<Metadata> {
  const { locale, lesson } = await params;
  const loaded = isLocale(locale) ? await getLesson(lesson, locale) : null;
  if (!loaded?.ok) return {};
  const { title, summary } = loaded.value;
  return { title, ...(summary && { description: summary.replace(/[`*]/g, "") }) };
}

export default async function LessonPage({ params }: LocaleProps<"lesson">) {
  const { locale, lesson: id } = await params;
  if (!isLocale(locale)) notFound();
  const [loaded, course] = await Promise.all([getLesson(id, locale), getCourse(locale)]);
  if (!loaded) notFound();
  const place = placeInCourse(course, id);
  const words = messages[locale].lesson;
  const toProof = isAuthoring() && (
    <p>
      <a href={`/${locale}/author/${id}`}>
        {(await getLanguages()).length > 1 ? words.proof.title : words.proof.oneLanguage}
      </a>
    </p>
  );
  if (!loaded.ok) {
    return (
      <Page>
        {toProof}
        {place.isDraft && <DraftNotice locale={locale} />}
        <ContentProblems locale={locale} issues={loaded.issues} fatal />
      </Page>
    );
  }

  const lesson = loaded.value;
  const stale = new Set(lesson.translation.stale);
  const sourceIds = new Map(Object.entries(lesson.translation.sourceIds ?? {}));
  const entries = contentsOf(lesson);
  const opening = await openingLab(place.labs);
  const plan = studyPlan(course, locale);
  const labs = renderLabCards({ locale, lesson: id, labs: place.labs });
  const positions = positionsOf(course.tracks, { kind: "lesson", id }, locale);
  const title = <LessonTitle lesson={lesson} place={place} positions={positions} />;
  // The cluster has a card too, but is not a lab that a track could list.
  const tracksWithout = (lab: string) =>
    place.labs.some((each) => each.id === lab) ? tracksWithoutLab(course.tracks, lab) : [];

  return (
    <Page>
      {toProof}
      {place.isDraft && <DraftNotice locale={locale} />}
      <ContentProblems locale={locale} issues={loaded.issues} />
      {opening && (
        <LessonOpening
          lab={opening}
          plan={plan}
          foldedOn={tracksWithoutLab(course.tracks, opening.id, opening.groups[0]?.id)}
        >
          {title}
        </LessonOpening>
      )}
      <div id="lesson-text" className={styles.layout}>
        <div className={styles.contents}>
          <div className={styles.sticky}>
            {entries.length > 0 && <Contents label={words.contents} entries={entries} />}
          </div>
        </div>
        <LessonHead lesson={lesson} place={place} plan={plan}>
          {!opening && title}
        </LessonHead>
        <article className={styles.text}>
          <div className={styles.folded}>
            {entries.length > 0 && <FoldedContents label={words.contents} entries={entries} />}
          </div>
          <MdxText
            text={lesson}
            lesson={id}
            locale={locale}
            belowHeading={(heading) =>
              stale.has(sourceIds.get(heading) ?? heading) && (
                <StaleSection
                  locale={locale}
                  source={lesson.translation.source}
                  lesson={id}
                  heading={sourceIds.get(heading) ?? heading}
                />
              )
            }
          />
          <FoldOpener />
          <LessonEnd
            lesson={lesson}
            place={place}
            plan={plan}
            report={reportUrl(course, lesson.title, `/${locale}/learn/${id}`)}
          />
        </article>
        <aside className={styles.aside}>
          <div className={styles.sticky}>
            {labs.map((lab) => (
              <ExceptOnTracks key={lab.id} ids={tracksWithout(lab.id)}>
                {lab.card}
              </ExceptOnTracks>
            ))}
          </div>
        </aside>
      </div>
    </Page>
  );
}

/** The text's headings of the first three levels and, at their end, the quiz. */
function contentsOf(lesson: Lesson) {
  const { locale, quiz } = lesson;
  const headings = lesson.headings
    .filter(({ level }) => level <= 4)
    .map((heading) => ({ ...heading, lang: langOf(lesson) }));
  const words = messages[locale].lesson.quiz;
  return quiz.length > 0 ? [...headings, { id: "quiz", level: 2, text: words.heading }] : headings;
}
