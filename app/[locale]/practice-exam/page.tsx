import { notFound } from "next/navigation";
import { examWords } from "@/cluster/ui/exam/words";
import { missionUrls } from "@/cluster/ui/common/mission-data";
import { siteUrl } from "@/lib/browser/site-url";
import { getCourse, missionsOf } from "@/lib/content";
import { offeredGenerators } from "@/lib/site/generators";
import { mainId } from "@/lib/ui/shell/skip-link";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import { clusterSetup } from "../labs/cluster/setup.server";
import { practiceMissions } from "./pool";
import { PracticeExam } from "./practice-exam.client";

export const generateMetadata = localizedMetadata((locale) => {
  const { title, lead } = examWords[locale].practice;
  return { title, description: lead };
});

/** The page is the same for everybody. The browser draws the tasks, keeps the work and scores it. */
export default async function PracticeExamPage({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const missions = await practiceMissions(locale);
  if (missions.length === 0) notFound();
  // The static export includes a URL only if a page names it while it renders.
  for (const { id } of missions) missionUrls(id, locale, siteUrl);
  const pool = { missions, generators: await offeredGenerators() };
  const suggestions = missionsOf(await getCourse(locale)).flatMap(
    ({ id, title, difficulty, needsCode }) => (needsCode ? [] : [{ id, title, difficulty }]),
  );
  return (
    <main id={mainId} tabIndex={-1}>
      <PracticeExam
        locale={locale}
        pool={pool}
        suggestions={suggestions}
        setup={await clusterSetup(locale)}
      />
      <noscript>{examWords[locale].practice.needsScript}</noscript>
    </main>
  );
}
