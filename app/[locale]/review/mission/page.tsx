import { notFound } from "next/navigation";
import { courseHas, getCourse, labIdsOf } from "@/lib/content";
import * as messages from "@/lib/i18n/messages/daily-review";
import { mainId } from "@/lib/ui/shell/skip-link";
import { localizedMetadata, pageLocale, type LocaleProps } from "../../page-locale";
import { clusterSetup } from "../../labs/cluster/setup.server";
import { DailyReviewMission } from "./mission.client";

export const generateMetadata = localizedMetadata((locale) => ({
  title: messages[locale].title,
  robots: { index: false },
}));

/** The mission of today's review. The browser chooses it, so neither the URL nor the tab gives it away. */
export default async function DailyReviewMissionPage({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const course = await getCourse(locale);
  if (!courseHas(course).missions) notFound();
  return (
    <main id={mainId} tabIndex={-1}>
      <DailyReviewMission
        locale={locale}
        setup={await clusterSetup(locale)}
        labs={labIdsOf(course)}
      />
    </main>
  );
}
