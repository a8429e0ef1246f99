import { isStaticSite } from "@/lib/browser/site-url";
import { findMissionPass, isMissionDone } from "@/lib/contract/mission";
import { computeLabStatus, type PassStatus } from "@/lib/contract/stage-status";
import type { CourseHas } from "@/lib/i18n/course-has";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/progress";
import * as separateRuns from "@/lib/i18n/messages/separate-runs";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import { Link } from "../primitives/link";
import { ProgressBar } from "../primitives/progress-bar";
import { StatusMark } from "../primitives/status-mark";
import { Table } from "../primitives/table";
import {
  labsIn,
  quizScore,
  type LearnerProgress,
  type ProgressLab,
  type ProgressLesson,
  type ProgressModule,
} from "./done";
import styles from "./progress.module.css";

/** The details: the labs in progress, the quiz score, and a table for each module. */
export function Overview({
  locale,
  has,
  modules,
  done,
}: {
  locale: Locale;
  has: CourseHas;
  modules: readonly ProgressModule[];
  done: LearnerProgress;
}) {
  const text = messages[locale];
  const lessons = modules.flatMap((module) => module.lessons);

  const scores = lessons
    .filter(({ questions }) => questions > 0)
    .map((lesson) => quizScore(lesson, done));
  const questions = scores.reduce((sum, { all }) => sum + all, 0);
  const right = scores.reduce((sum, score) => sum + score.right, 0);
  const formatCount = (count: number, all: number) => fill(text.summary.of, { done: count, all });

  const underWay = labsIn(modules)
    .map((lab) => ({ lab, status: computeLabStatus(lab, done.evidence) }))
    .filter(({ status }) => !status.pass)
    .map(({ lab, status }) => {
      const value = status.done.length;
      return {
        label: lab.title,
        value,
        max: lab.stages.length,
        text: stageCount(lab, value, locale),
      };
    });

  const quizzes = {
    label: text.summary.quizzes,
    value: right,
    max: questions,
    text: formatCount(right, questions),
  };
  const bars = [...underWay, quizzes].filter(({ value }) => value > 0);

  return (
    <>
      {bars.length > 0 && (
        <div className={styles.summary}>
          {bars.map((bar) => (
            <ProgressBar key={bar.label} {...bar} />
          ))}
        </div>
      )}
      {modules.map((module) => (
        <ModuleProgress key={module.id} locale={locale} has={has} module={module} done={done} />
      ))}
    </>
  );
}

function ModuleProgress({
  locale,
  has,
  module,
  done,
}: {
  locale: Locale;
  has: CourseHas;
  module: ProgressModule;
  done: LearnerProgress;
}) {
  const text = messages[locale];
  const { lessons, missions } = module;
  // A module of plain notes has only the first column.
  const hasWork = lessons.some(({ questions, labs }) => questions > 0 || labs.length > 0);

  return (
    <section className={styles.module}>
      <h3>
        <span className={styles.number}>{module.number}</span> {module.title}
      </h3>
      <Table label={module.title}>
        <thead>
          <tr>
            <th scope="col">{text.lesson}</th>
            {hasWork && <th scope="col">{text.quiz}</th>}
            {hasWork && has.labs && <th scope="col">{text.lab}</th>}
          </tr>
        </thead>
        <tbody>
          {lessons.map((lesson) => (
            <tr key={lesson.id}>
              <th scope="row">
                <Link href={lesson.href} lang={lesson.lang}>
                  {lesson.title}
                </Link>{" "}
                {done.read.includes(lesson.id) && (
                  <StatusMark status="passed" className={styles.beside}>
                    {text.read}
                  </StatusMark>
                )}
              </th>
              {hasWork && <td>{quizMark(lesson, done, locale)}</td>}
              {hasWork && has.labs && (
                <td>
                  {lesson.labs.map((lab) => (
                    <div key={lab.id} className={styles.lab}>
                      <Link href={lab.href}>{lab.title}</Link>{" "}
                      {lab.isPractice && <small>{trackMessages[locale].practice} </small>}
                      {labMark(lab, done, locale)}
                    </div>
                  ))}
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </Table>
      {missions.length > 0 && (
        <details className={styles.missions}>
          <summary>
            {fill(text.missions, {
              done: missions.filter(({ id }) => isMissionDone(id, done)).length,
              all: missions.length,
            })}
          </summary>
          {missions.map((mission) => (
            <div key={mission.id} className={styles.lab}>
              <Link href={mission.href}>{mission.title}</Link>{" "}
              {passMark(findMissionPass(mission.id, done.evidence), locale)}
            </div>
          ))}
        </details>
      )}
    </section>
  );
}

function passMark(pass: PassStatus | undefined, locale: Locale) {
  const text = messages[locale];
  if (!pass) return null;
  if (pass === "verified") return <StatusMark status="verified">{text.verified}</StatusMark>;
  return (
    <span title={isStaticSite() ? undefined : text.localHint}>
      <StatusMark status="local">{text.local}</StatusMark>
    </span>
  );
}

function stageCount({ stages }: ProgressLab, finished: number, locale: Locale): string {
  return fill(messages[locale].stages, { done: finished, all: stages.length });
}

function quizMark(lesson: ProgressLesson, done: LearnerProgress, locale: Locale) {
  const text = messages[locale];
  if (lesson.questions === 0) return text.noQuiz;
  if (!done.quizzes[lesson.id]) return <StatusMark status="planned">{text.quizUntried}</StatusMark>;
  return fill(text.quizScore, quizScore(lesson, done));
}

function labMark(lab: ProgressLab, done: LearnerProgress, locale: Locale) {
  const text = messages[locale];
  const { pass, done: finished, hasPassedSeparately } = computeLabStatus(lab, done.evidence);
  const count = stageCount(lab, finished.length, locale);
  // A lab that has gained a stage since the pass shows both facts.
  if (pass) {
    return (
      <>
        {passMark(pass, locale)} {finished.length < lab.stages.length && count}
      </>
    );
  }
  if (hasPassedSeparately) {
    return (
      <>
        <StatusMark status="open">{count}</StatusMark> <small>{separateRuns[locale].run}</small>
      </>
    );
  }
  if (finished.length > 0) return <StatusMark status="open">{count}</StatusMark>;
  return <StatusMark status="planned">{text.unread}</StatusMark>;
}
