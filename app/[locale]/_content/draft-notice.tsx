import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as words from "@/lib/i18n/messages/draft-lesson";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./content-problems.module.css";

/** Tells an author that the site leaves this lesson out. */
export function DraftNotice({ locale }: { locale: Locale }): ReactNode {
  return (
    <Notice tone="info" role="note" title={words[locale].title} className={styles.problems}>
      {words[locale].notice}
    </Notice>
  );
}
