import { Fragment } from "react";
import type { CourseLesson } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";
import { Link } from "@/lib/ui/primitives/link";
import styles from "@/lib/ui/tracks/tracks.module.css";

/** Links to the lessons that a lesson or lab assumes. */
export function Assumes({ locale, lessons }: { locale: Locale; lessons: readonly CourseLesson[] }) {
  if (lessons.length === 0) return null;
  return (
    <p className={styles.assumes}>
      {messages[locale].assumes}{" "}
      {lessons.map(({ id, title, lang }, index) => (
        <Fragment key={id}>
          {index > 0 && " · "}
          <Link href={`/${locale}/learn/${id}`} lang={lang}>
            {title}
          </Link>
        </Fragment>
      ))}
    </p>
  );
}
