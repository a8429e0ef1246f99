import { notFound, redirect } from "next/navigation";
import { courseHas, getCourse, labsOf, readyLessons } from "@/lib/content";
import { breakItPath } from "@/lib/contract/break-it";
import type { LabManifest } from "@/lib/contract/lab";
import { toStageReference } from "@/lib/contract/split-stages";
import { milestoneMinutes } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import { isLocale } from "@/lib/i18n/locales";
import * as breakIt from "@/lib/i18n/messages/break-it";
import * as labList from "@/lib/i18n/messages/lab-list";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import { Link } from "@/lib/ui/primitives/link";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, type LocaleProps } from "../page-locale";
import { LabMark } from "../_progress/lesson-mark.client";
import { clusterListing } from "./cluster/listing";
import { offersBreakIt } from "@/lib/site/break-it";
import { allLabs } from "@/lib/site/labs";
import { primerPage } from "@/lib/site/primer";
import { labsByModule } from "./labs-by-module";
import styles from "./labs.module.css";

export const generateMetadata = localizedMetadata(async (locale) => {
  if (!courseHas(await getCourse(locale)).labs) return {};
  const { title, lead } = labList[locale];
  return { title, description: lead };
});

/** Every lab of the course, module by module. */
export default async function LabsPage({ params }: LocaleProps) {
  const { locale } = await params;
  if (!isLocale(locale)) notFound();
  const words = labList[locale];
  const [labs, course, primer] = await Promise.all([
    allLabs(),
    getCourse(locale),
    primerPage(locale),
  ]);
  if (!courseHas(course).labs) redirect(`/${locale}/course`);
  const modules = labsByModule(course, labs);
  const offers = await Promise.all(labs.map(offersBreakIt));
  const withBreakIt = new Set(labs.flatMap(({ id }, index) => (offers[index] ? [id] : [])));

  const minutesOf = (lab: LabManifest) => {
    const split = milestoneMinutes(lab);
    return split ? fill(words.split, split) : fill(words.minutes, { minutes: lab.minutes });
  };

  const practiceLabIds = labsOf(readyLessons(course)).flatMap(({ id, isPractice }) =>
    isPractice ? id : [],
  );
  const cluster = clusterListing(locale);
  const clusterModule = course.modules.find(({ lessons }) =>
    lessons.some(({ id }) => id === cluster.lesson),
  );

  return (
    <Page>
      <h1>{words.title}</h1>
      <p className={styles.lead}>{words.lead}</p>
      {practiceLabIds.length > 0 && (
        <p className={styles.note}>{trackMessages[locale].aboutPractice}</p>
      )}
      {primer && (
        <p>
          <Link href={primer}>{words.primer}</Link>
        </p>
      )}
      {modules.map((module) => (
        <section key={module.id} className={styles.module} aria-labelledby={module.id}>
          <h2 id={module.id}>{module.title}</h2>
          <ul className={styles.labs}>
            {module.labs.map(({ lab, lessons }) => (
              <li key={lab.id} className={styles.lab}>
                <h3>
                  <Link href={`/${locale}/labs/${lab.id}`}>{lab.title[locale]}</Link>
                </h3>
                <p>{lab.summary[locale]}</p>
                <p className={styles.facts}>
                  {practiceLabIds.includes(lab.id) && (
                    <strong>{trackMessages[locale].practice} · </strong>
                  )}
                  {minutesOf(lab)} · {words.tests(lab.tests.length)}{" "}
                  <LabMark
                    locale={locale}
                    lab={{ id: lab.id, stages: lab.groups.map(toStageReference) }}
                  />
                </p>
                {lessons.map((lesson) => (
                  <Link key={lesson} href={`/${locale}/learn/${lesson}`}>
                    {words.lesson}
                  </Link>
                ))}
                {withBreakIt.has(lab.id) && (
                  <>
                    {" · "}
                    <Link href={`/${locale}${breakItPath(lab.id)}`}>{breakIt[locale].name}</Link>
                  </>
                )}
              </li>
            ))}
          </ul>
        </section>
      ))}
      {clusterModule && (
        <section className={styles.module} aria-label={clusterModule.title}>
          <h2>{clusterModule.title}</h2>
          <ul className={styles.labs}>
            <li className={styles.lab}>
              <h3>
                <Link href={`/${locale}/labs/${cluster.id}`}>{cluster.title}</Link>
              </h3>
              <p>{cluster.summary}</p>
              <p className={styles.facts}>{fill(words.minutes, { minutes: cluster.minutes })}</p>
              <Link href={`/${locale}/learn/${cluster.lesson}`}>{words.lesson}</Link>
            </li>
          </ul>
        </section>
      )}
    </Page>
  );
}
