import { siteUrl } from "@/lib/browser/site-url";
import { getCourse, lessonsById, type Lesson } from "@/lib/content";
import { messages } from "@/lib/i18n/messages";
import * as challengeMessages from "@/lib/i18n/messages/challenges";
import { anybody } from "@/lib/progress/client/reader";
import { ReportLink } from "@/lib/ui/primitives/report-link";
import styles from "@/lib/ui/lesson/lesson.module.css";
import { LessonChallenges } from "../../_challenges/challenge-cards";
import { challengesOf } from "../../_challenges/challenges";
import type { StudyPlan } from "../../_progress/next-step";
import { ExceptOnTracks } from "../../_tracks/on-tracks";
import type { Position } from "../../_tracks/positions";
import { LessonMissions } from "../../missions/mission-list";
import { renderLabCards } from "./lesson-labs";
import { LessonPager } from "./lesson-pager";
import { LessonQuiz } from "./lesson-quiz";
import { NextCard } from "./next-card";
import { ReadersNextCard } from "./next-card.client";
import type { Place } from "./place-in-course";
import { LessonRead } from "./lesson-read.client";

/** The end of a lesson: the quiz, the read mark, the next step, the lab, the missions, the challenges and the sources. */
export async function LessonEnd({
  lesson,
  place,
  plan,
  positions,
  report,
}: {
  lesson: Lesson;
  place: Place;
  plan: StudyPlan;
  positions: readonly Position[];
  report: string | undefined;
}) {
  const { locale } = lesson;
  const words = messages[locale].lesson;
  const challenges = await challengesOf(lessonsById(await getCourse(locale), [lesson.id]), locale);
  const labs = renderLabCards({ locale, lesson: lesson.id, labs: place.labs, closing: true });
  return (
    <>
      {lesson.translation.missing.length > 0 && (
        <div className={`${styles.stale} ${styles.staleTop}`} lang={lesson.translation.source}>
          {words.stale.missing}
          <ul>
            {lesson.translation.missing.map(({ id, text }) => (
              <li key={id}>
                <a href={siteUrl(`/${lesson.translation.source}/learn/${lesson.id}#${id}`)}>
                  {text}
                </a>
              </li>
            ))}
          </ul>
        </div>
      )}
      {lesson.quiz.length > 0 && <LessonQuiz lesson={lesson} />}
      <div className={styles.end}>
        <LessonRead
          lesson={lesson.id}
          minutes={lesson.minutes}
          strings={{ mark: words.read.mark, done: words.read.done, failed: words.read.failed }}
        />
        <ReadersNextCard plan={plan} lesson={lesson.id} labs={labs}>
          <NextCard
            plan={plan}
            lesson={lesson.id}
            labs={labs}
            learner={{ ...anybody, track: "" }}
          />
        </ReadersNextCard>
        {place.missions.length > 0 && <LessonMissions locale={locale} missions={place.missions} />}
        <LessonChallenges title={challengeMessages[locale].ofLesson} challenges={challenges} />
      </div>
      {lesson.sources.length > 0 && (
        <section className={styles.sources}>
          <h2>{words.sources}</h2>
          <ul>
            {lesson.sources.map(({ title, url, note }) => (
              <li key={title}>
                {url ? <a href={url}>{title}</a> : title}
                {note && <> · {note}</>}
              </li>
            ))}
          </ul>
        </section>
      )}
      {report && <ReportLink href={report}>{messages[locale].site.report}</ReportLink>}
      {/* The neighbors in the table of contents would lead off the reader's track. */}
      <ExceptOnTracks ids={positions.map(({ track }) => track)}>
        <LessonPager locale={locale} place={place} />
      </ExceptOnTracks>
    </>
  );
}
