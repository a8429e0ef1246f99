import type { Metadata } from "next";
import { setRequestLocale } from "next-intl/server";
import { notFound } from "next/navigation";
import { getCourse, missionsOf } from "@/lib/content";
import { isLocale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/missions";
import { Page } from "@/lib/ui/shell/page";
import { MissionList } from "./mission-list";
import { MissionProgress } from "./mission-progress.client";
import styles from "./missions.module.css";

interface Props {
  readonly params: Promise<{ locale: string }>;
}

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const { locale } = await params;
  if (!isLocale(locale)) return {};
  return { title: messages[locale].title, description: messages[locale].lead };
}

/** Every mission of the course, module by module. */
export default async function MissionsPage({ params }: Props) {
  const { locale } = await params;
  if (!isLocale(locale)) notFound();
  setRequestLocale(locale);
  const course = await getCourse(locale);
  const all = missionsOf(course).map(({ summary: _, ...listed }) => listed);
  if (all.length === 0) notFound();
  const text = messages[locale];
  return (
    <Page>
      <div className={styles.head}>
        <div>
          <h1>{text.title}</h1>
          <p className={styles.lead}>{text.lead}</p>
          <p>{text.variants}</p>
        </div>
        <MissionProgress locale={locale} missions={all} tracks={course.tracks} />
      </div>
      {course.modules.map(({ id, title, lessons }) => {
        const missions = lessons.flatMap((lesson) => lesson.missions);
        return (
          missions.length > 0 && (
            <section key={id} className={styles.module} aria-labelledby={id}>
              <h2 id={id}>{title}</h2>
              <MissionList locale={locale} missions={missions} />
            </section>
          )
        );
      })}
    </Page>
  );
}
