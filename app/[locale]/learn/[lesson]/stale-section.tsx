import { siteUrl } from "@/lib/browser/site-url";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import styles from "@/lib/ui/lesson/lesson.module.css";

/** Below a heading: this section was translated from an older text. */
export function StaleSection({
  locale,
  source,
  lesson,
  heading,
}: {
  locale: Locale;
  source: Locale;
  lesson: string;
  heading: string;
}) {
  const words = messages[locale].lesson.stale;
  return (
    <p className={styles.stale}>
      {words.section}{" "}
      <a href={siteUrl(`/${source}/learn/${lesson}#${heading}`)} hrefLang={source}>
        {words.read}
      </a>
    </p>
  );
}
