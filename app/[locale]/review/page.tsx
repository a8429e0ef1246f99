import { siteUrl } from "@/lib/browser/site-url";
import { courseHas, getCourse, readyLessons } from "@/lib/content";
import * as messages from "@/lib/i18n/messages/daily-review";
import { offeredGenerators } from "@/lib/site/generators";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import { Continue } from "../_progress/continue.client";
import { planWithFormerSteps } from "../_progress/study-plan";
import { practiceExamInvitation } from "../practice-exam/invitation";
import styles from "./daily-review.module.css";
import { ReviewExpiry } from "./expiry.client";
import { DailyReviewSession } from "./session.client";
import { outlineUrl, questionsUrl, dailyReviewMissionPath } from "./urls";

export const generateMetadata = localizedMetadata((locale) => {
  const { title, description } = messages[locale];
  return { title, description };
});

/** The page is the same for everybody. The browser chooses the questions, and fetches them by lesson. */
export default async function DailyReviewPage({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const course = await getCourse(locale);
  // The static export includes a URL only if a page names it while it renders.
  outlineUrl(locale);
  for (const { id } of readyLessons(course)) questionsUrl(locale, id);
  if (courseHas(course).missions) siteUrl(dailyReviewMissionPath(locale));
  return (
    <Page narrow className={styles.page}>
      <DailyReviewSession locale={locale} generators={await offeredGenerators()}>
        <Continue plan={planWithFormerSteps(course, locale)} />
        {await practiceExamInvitation(locale)}
      </DailyReviewSession>
      <ReviewExpiry locale={locale} />
      <noscript>{messages[locale].needsScript}</noscript>
    </Page>
  );
}
