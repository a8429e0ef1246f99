import { notFound } from "next/navigation";
import { capstone, consoleWords } from "@/cluster/ui/common/words";
import { courseHas, getCourse, labIdsOf, readyLessons } from "@/lib/content";
import { isLocale } from "@/lib/i18n/locales";
import { mainId } from "@/lib/ui/shell/skip-link";
import { localizedMetadata, type LocaleProps } from "../../page-locale";
import { planWithFormerSteps } from "../../_progress/study-plan";
import { OwnCluster } from "./cluster.client";
import { listEndingStages } from "./ending-stages";
import { hasCluster } from "./listing";
import { clusterUrls } from "./urls.server";

export const generateMetadata = localizedMetadata((locale) => ({
  title: consoleWords[locale].title,
  description: consoleWords[locale].summary,
}));

/** The capstone: the reader's parts as one cluster. */
export default async function ClusterPage({ params }: LocaleProps) {
  const { locale } = await params;
  if (!isLocale(locale) || !(await hasCluster(locale))) notFound();
  const course = await getCourse(locale);
  const hasLesson = readyLessons(course).some(({ id }) => id === capstone.lesson);
  return (
    <main id={mainId} tabIndex={-1}>
      <OwnCluster
        plan={planWithFormerSteps(course, locale)}
        trackStages={listEndingStages(course.tracks)}
        urls={await clusterUrls(locale)}
        hasLesson={hasLesson}
        hasMissions={courseHas(course).missions}
        labs={labIdsOf(course)}
      />
    </main>
  );
}
