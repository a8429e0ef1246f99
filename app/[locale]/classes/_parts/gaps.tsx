import type { ReactNode } from "react";
import type { Named } from "@/lib/classes/basics/namesakes";
import { compareNames } from "@/lib/classes/reports/filter";
import {
  categoryGaps,
  countPossibleDuplicates,
  examGaps,
  listUnusedCategories,
} from "@/lib/classes/reports/gaps";
import type { Gradebook } from "@/lib/classes/scoring/gradebook";
import * as messages from "@/lib/i18n/messages/class-exams";
import * as marking from "@/lib/i18n/messages/class-marking";
import * as matches from "@/lib/i18n/messages/class-matches";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./classes.module.css";
import type { ClassPage } from "./open-page";

const mostNames = 20;

/** The first names in alphabetical order, as one text. */
export function namesOf(people: readonly Named[], { locale, nameOf }: ClassPage): string {
  const names = people.map(nameOf).sort(compareNames);
  const shown = names.length > mostNames ? [...names.slice(0, mostNames), "…"] : names;
  return shown.join(locale === "zh" ? "、" : ", ");
}

/** Warns the staff about totals that lack a category, or work that classmates' totals have. */
export function GapsNotice({ page, book }: { page: ClassPage; book: Gradebook }): ReactNode {
  const { locale } = page;
  const { gaps } = messages[locale];
  const warnings = [
    ...examGaps(book).map(({ exam, students }) =>
      gaps.exam(exam.title[locale], students.length, namesOf(students, page)),
    ),
    ...categoryGaps(book).map(({ category, students }) =>
      gaps.category(category.name, students.length, namesOf(students, page)),
    ),
    ...listUnusedCategories(book).map(({ name }) => marking[locale].weights.unused(name)),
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

/** Stays in view, because the gradebook and its exports can have these students twice. */
export function UnconfirmedNotice({ page, book }: { page: ClassPage; book: Gradebook }): ReactNode {
  const count = countPossibleDuplicates(book);
  if (count === 0) return null;
  const words = matches[page.locale];
  return (
    <Notice tone="warn" className={styles.block}>
      {words.notice(count)}{" "}
      {page.editable && <Link href={`${page.base}/people`}>{words.open}</Link>}
    </Notice>
  );
}
