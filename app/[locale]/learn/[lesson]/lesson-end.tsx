import { siteUrl } from "@/lib/browser/site-url";
import { getCourse, lessonsById, type Lesson } from "@/lib/content";
import { fill } from "@/lib/i18n/fill";
import { messages } from "@/lib/i18n/messages";
import * as challengeMessages from "@/lib/i18n/messages/challenges";
import { anybody } from "@/lib/progress/client/reader";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { ReportLink } from "@/lib/ui/primitives/report-link";
import styles from "@/lib/ui/lesson/lesson.module.css";
import { LessonChallenges } from "../../_challenges/challenge-cards";
import { challengesOf } from "../../_challenges/challenges";
import { langOf } from "../../_content/untranslated";
import type { StudyPlan } from "../../_progress/next-step";
import { LessonMissions } from "../../missions/mission-list";
import { renderLabCards } from "./lesson-labs";
import { LessonQuiz } from "./lesson-quiz";
import { NextCard } from "./next-card";
import { ReadersNextCard } from "./next-card.client";
import type { Place } from "./place-in-course";
import { LessonRead } from "./lesson-read.client";

/** The end of a lesson: the quiz, the read mark, the next steps, the folded practice and objectives, and the sources. */
export async function LessonEnd({
  lesson,
  place,
  plan,
  report,
}: {
  lesson: Lesson;
  place: Place;
  plan: StudyPlan;
  report: string | undefined;
}) {
  const { locale } = lesson;
  const words = messages[locale].lesson;
  const challenges = await challengesOf(lessonsById(await getCourse(locale), [lesson.id]), locale);
  const labs = renderLabCards({ locale, lesson: lesson.id, labs: place.labs, closing: true });
  const hasPractice = labs.length + place.missions.length + challenges.length > 0;
  const date =
    lesson.updated &&
    new Date(lesson.updated).toLocaleDateString(locale, { dateStyle: "long", timeZone: "UTC" });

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
          minutes={lesson.readingMinutes}
          strings={{ mark: words.read.mark, done: words.read.done, failed: words.read.failed }}
        />
        <ReadersNextCard plan={plan} lesson={lesson.id} follower={place.follower}>
          <NextCard
            plan={plan}
            lesson={lesson.id}
            follower={place.follower}
            learner={{ ...anybody, track: "" }}
          />
        </ReadersNextCard>
      </div>
      {hasPractice && (
        <details className={`${styles.more} ${styles.practice}`}>
          <summary>{words.practice}</summary>
          <div>
            {labs.map(({ card }) => card)}
            {place.missions.length > 0 && (
              <LessonMissions locale={locale} missions={place.missions} />
            )}
            <LessonChallenges title={challengeMessages[locale].ofLesson} challenges={challenges} />
          </div>
        </details>
      )}
      {lesson.objectives.length > 0 && (
        <details className={styles.more}>
          <summary>{words.showObjectives}</summary>
          <ul lang={langOf(lesson)}>
            {lesson.objectives.map((objective) => (
              <li key={objective}>{inlineMarkup(objective)}</li>
            ))}
          </ul>
        </details>
      )}
      {lesson.sources.length > 0 && (
        <section className={styles.sources}>
          <h2>{words.sources}</h2>
          <ul>
            {lesson.sources.map(({ title, url, author, note }) => (
              <li key={title}>
                {url ? <a href={url}>{title}</a> : title}
                {author && <> · {author}</>}
                {note && <> · {inlineMarkup(note)}</>}
              </li>
            ))}
          </ul>
        </section>
      )}
      {date && <p className={styles.updated}>{fill(words.updated, { date })}</p>}
      {report && <ReportLink href={report}>{messages[locale].site.report}</ReportLink>}
    </>
  );
}
