import { isStaticSite } from "@/lib/browser/site-url";
import { isMissionDone, missionLab } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/progress";
import { Link } from "../primitives/link";
import { ProgressBar } from "../primitives/progress-bar";
import { StatusMark } from "../primitives/status-mark";
import { Table } from "../primitives/table";
import styles from "./progress.module.css";

export interface ProgressModule {
  id: string;
  number: number;
  title: string;
  lessons: readonly ProgressLesson[];
  missions: readonly { id: string; title: string; href: string }[];
}

/** A written lesson, as the progress page lists it. */
export interface ProgressLesson {
  id: string;
  title: string;
  /** Set if the title is not in the language of the page. */
  lang?: string | undefined;
  href: string;
  /** How many questions its quiz has. */
  questions: number;
  labs: readonly { id: string; title: string; href: string; stages: readonly { id: string }[] }[];
}

/** What has been done, by whichever of account and browser knows it. */
export interface Done {
  /** Ids of lessons. */
  read: readonly string[];
  /** Questions answered right, by lesson; a quiz that was never tried has no entry. */
  right: Readonly<Record<string, number>>;
  /** Labs that the server has passed. */
  verified: readonly string[];
  /** Labs passed in this browser. */
  local: readonly string[];
  /** Stages finished in a browser, each as `lab/stage`. */
  stages: readonly string[];
}

/** The labs in progress, the totals that are above zero, and then each module. */
export function Overview({
  locale,
  modules,
  done,
}: {
  locale: Locale;
  modules: readonly ProgressModule[];
  done: Done;
}) {
  const text = messages[locale];
  const lessons = modules.flatMap((module) => module.lessons);
  const missions = modules.flatMap((module) => module.missions);
  // Several lessons may list the same lab.
  const labs = lessons
    .flatMap((lesson) => lesson.labs)
    .filter((lab, index, all) => all.findIndex(({ id }) => id === lab.id) === index);
  const questions = lessons.reduce((sum, lesson) => sum + lesson.questions, 0);
  const right = lessons.reduce(
    (sum, lesson) => sum + Math.min(done.right[lesson.id] ?? 0, lesson.questions),
    0,
  );
  const of = (count: number, all: number) =>
    text.summary.of.replace("{done}", String(count)).replace("{all}", String(all));
  const read = lessons.filter((lesson) => done.read.includes(lesson.id)).length;
  const underWay = labs
    .filter(({ id }) => !isPassed(id, done))
    .map((lab) => {
      const value = stagesDone(lab, done);
      return {
        label: lab.title,
        value,
        max: lab.stages.length,
        text: stageCount(lab, value, locale),
      };
    });
  const totals = [
    { label: text.summary.lessons, value: read, max: lessons.length },
    { label: text.summary.quizzes, value: right, max: questions },
    {
      label: text.summary.labs,
      value: labs.filter(({ id }) => isPassed(id, done)).length,
      max: labs.length,
    },
    {
      label: text.summary.missions,
      value: missions.filter(({ id }) => isMissionDone(id, done)).length,
      max: missions.length,
    },
  ].map((bar) => ({ ...bar, text: of(bar.value, bar.max) }));
  const bars = [...underWay, ...totals].filter(({ value }) => value > 0);
  return (
    <>
      {bars.length > 0 && (
        <div className={styles.summary}>
          {bars.map((bar) => (
            <ProgressBar key={bar.label} {...bar} />
          ))}
        </div>
      )}
      <h2 className={styles.heading}>{text.lessons}</h2>
      {modules.map((module) => (
        <ModuleProgress key={module.id} locale={locale} module={module} done={done} />
      ))}
    </>
  );
}

function ModuleProgress({
  locale,
  module,
  done,
}: {
  locale: Locale;
  module: ProgressModule;
  done: Done;
}) {
  const text = messages[locale];
  const { lessons, missions } = module;
  return (
    <section className={styles.module}>
      <h3>
        <span className={styles.number}>{module.number}</span> {module.title}
      </h3>
      <Table label={module.title}>
        <thead>
          <tr>
            <th scope="col">{text.lesson}</th>
            <th scope="col">{text.quiz}</th>
            <th scope="col">{text.lab}</th>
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
              <td>{quizMark(lesson, done, locale)}</td>
              <td>
                {lesson.labs.map((lab) => (
                  <div key={lab.id} className={styles.lab}>
                    <Link href={lab.href}>{lab.title}</Link> {labMark(lab, done, locale)}
                  </div>
                ))}
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
      {missions.length > 0 && (
        <details className={styles.missions}>
          <summary>
            {text.missions
              .replace(
                "{done}",
                String(missions.filter(({ id }) => isMissionDone(id, done)).length),
              )
              .replace("{all}", String(missions.length))}
          </summary>
          {missions.map((mission) => (
            <div key={mission.id} className={styles.lab}>
              <Link href={mission.href}>{mission.title}</Link>{" "}
              {missionMark(mission.id, done, locale)}
            </div>
          ))}
        </details>
      )}
    </section>
  );
}

type ProgressLab = ProgressLesson["labs"][number];

function isPassed(id: string, done: Done): boolean {
  return done.verified.includes(id) || done.local.includes(id);
}

function missionMark(id: string, done: Done, locale: Locale) {
  const text = messages[locale];
  if (done.verified.includes(missionLab(id)))
    return <StatusMark status="verified">{text.verified}</StatusMark>;
  return isMissionDone(id, done) && <StatusMark status="local">{text.local}</StatusMark>;
}

function stagesDone({ id: lab, stages }: ProgressLab, done: Done): number {
  return stages.filter(({ id }) => done.stages.includes(`${lab}/${id}`)).length;
}

function stageCount({ stages }: ProgressLab, finished: number, locale: Locale): string {
  return messages[locale].stages
    .replace("{done}", String(finished))
    .replace("{all}", String(stages.length));
}

function quizMark({ id, questions }: ProgressLesson, done: Done, locale: Locale) {
  const text = messages[locale];
  const right = done.right[id];
  if (questions === 0) return text.noQuiz;
  if (right === undefined) return <StatusMark status="planned">{text.quizUntried}</StatusMark>;
  return text.quizScore.replace("{right}", String(right)).replace("{all}", String(questions));
}

function labMark(lab: ProgressLab, done: Done, locale: Locale) {
  const text = messages[locale];
  if (done.verified.includes(lab.id))
    return <StatusMark status="verified">{text.verified}</StatusMark>;
  if (done.local.includes(lab.id))
    return (
      <span title={isStaticSite() ? undefined : text.localHint}>
        <StatusMark status="local">{text.local}</StatusMark>
      </span>
    );
  const finished = stagesDone(lab, done);
  if (finished > 0)
    return <StatusMark status="open">{stageCount(lab, finished, locale)}</StatusMark>;
  return <StatusMark status="planned">{text.unread}</StatusMark>;
}
