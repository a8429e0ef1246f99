import { notFound } from "next/navigation";
import { courseHas, getCourse, missionsOf } from "@/lib/content";
import * as messages from "@/lib/i18n/messages/missions";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import { planWithFormerSteps } from "../_progress/study-plan";
import { practiceExamInvitation } from "../practice-exam/invitation";
import { FilteredMissions } from "./filtered-missions.client";
import { MissionCard } from "./mission-list";
import { MissionProgress } from "./mission-progress.client";
import styles from "./missions.module.css";
import { OutageCards, outagesOf } from "./outages";

export const generateMetadata = localizedMetadata(async (locale) => {
  if (!courseHas(await getCourse(locale)).missions) return {};
  return { title: messages[locale].title, description: messages[locale].lead };
});

/** Every mission of the course, module by module. */
export default async function MissionsPage({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const course = await getCourse(locale);
  if (!courseHas(course).missions) notFound();
  const all = missionsOf(course).map(({ id }) => id);
  const text = messages[locale];
  const outages = await outagesOf(locale);
  const topics = course.modules
    .map(({ id, title, lessons }) => ({
      id,
      title,
      missions: lessons.flatMap((lesson) =>
        lesson.missions.map((mission) => ({
          id: mission.id,
          difficulty: mission.difficulty,
          needsCode: mission.needsCode,
          card: (
            <MissionCard key={mission.id} locale={locale} mission={mission} lesson={lesson.id} />
          ),
        })),
      ),
    }))
    .filter(({ missions }) => missions.length > 0);
  return (
    <Page>
      <div className={styles.head}>
        <div>
          <h1>{text.title}</h1>
          <p className={styles.lead}>{text.lead}</p>
          <p>
            {text.variants} {await practiceExamInvitation(locale)}
          </p>
        </div>
        <MissionProgress plan={planWithFormerSteps(course, locale)} missions={all} />
      </div>
      {outages.length > 0 && (
        <section className={styles.outages} aria-labelledby="real-outages">
          <h2 id="real-outages">{text.outages.title}</h2>
          <p>{text.outages.lead}</p>
          <OutageCards locale={locale} outages={outages} />
        </section>
      )}
      <FilteredMissions locale={locale} topics={topics} />
    </Page>
  );
}
