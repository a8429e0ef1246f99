import type { ReactNode } from "react";
import { compareNames } from "@/lib/classes/reports/filter";
import { categoryGaps, examGaps } from "@/lib/classes/reports/gaps";
import type { Gradebook } from "@/lib/classes/scoring/gradebook";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-exams";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./classes.module.css";

const mostNames = 20;

/** The first names in alphabetical order, as one text. */
export function namesOf(people: readonly { readonly name: string }[], locale: Locale): string {
  const names = people.map(({ name }) => name).sort(compareNames);
  const shown = names.length > mostNames ? [...names.slice(0, mostNames), "…"] : names;
  return shown.join(locale === "zh" ? "、" : ", ");
}

/** Warns the staff about totals that lack an exam or a category which classmates' totals have. */
export function GapsNotice({ locale, book }: { locale: Locale; book: Gradebook }): ReactNode {
  const { gaps } = messages[locale];
  const warnings = [
    ...examGaps(book).map(({ exam, students }) =>
      gaps.exam(exam.title[locale], students.length, namesOf(students, locale)),
    ),
    ...categoryGaps(book).map(({ category, students }) =>
      gaps.category(category.name, students.length, namesOf(students, locale)),
    ),
  ];
  if (warnings.length === 0) return null;
  return (
    <Notice tone="warn" className={styles.block}>
      {[...new Set(warnings)].map((warning) => (
        <p key={warning}>{warning}</p>
      ))}
    </Notice>
  );
}
