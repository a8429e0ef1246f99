import { getErrors, getRevision } from "@/lib/content";
import { readPreviewFailures } from "@/lib/content/files/preview-failures";
import { watchedContent } from "@/lib/content/files/watch";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { Notice } from "@/lib/ui/primitives/notice";
import { ContentProblems } from "./content-problems";
import styles from "./content-problems.module.css";
import { LazyContentRefresh } from "./lazy-content-refresh.client";

/** For authors: refreshes the page after an edit, and shows a mistake in any of the course's files. */
export async function LiveReload({ locale }: { locale: Locale }) {
  const revision = await getRevision();
  const errors = await getErrors();
  const failure = readPreviewFailures(watchedContent().files);
  const title = messages[locale].lesson.problems.buildFailed;

  return (
    <>
      <LazyContentRefresh revision={revision} />
      {failure && (
        <div className={styles.overlay}>
          <Notice tone="fail" role="alert" title={title}>
            <pre translate="no">{failure}</pre>
          </Notice>
        </div>
      )}
      {!failure && errors.length > 0 && (
        <div role="alert" className={`${styles.overlay} ${styles.elsewhere}`}>
          <ContentProblems locale={locale} issues={errors} />
        </div>
      )}
    </>
  );
}
