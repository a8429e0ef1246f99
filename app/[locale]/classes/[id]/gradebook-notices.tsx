import type { ReactNode } from "react";
import type { CourseProblem } from "@/lib/classes/course/problems";
import type { ClassChange } from "@/lib/classes/history/list";
import { listUncategorized } from "@/lib/classes/model/categories";
import { categoryGaps, examGaps, listStudentsLackingSection } from "@/lib/classes/reports/gaps";
import type { Gradebook } from "@/lib/classes/scoring/gradebook";
import * as grades from "@/lib/i18n/messages/class-grades";
import { classNames } from "@/lib/ui/primitives/class-names";
import shared from "../_parts/classes.module.css";
import { CourseChanges } from "../_parts/course-changes";
import { GapsNotice } from "../_parts/gaps";
import { DeletionsNotice } from "../_parts/history";
import type { ClassPage } from "../_parts/open-page";
import { UncategorizedNotice } from "../_parts/weighted-total";
import styles from "./gradebook.module.css";

interface Props {
  page: ClassPage;
  book: Gradebook;
  problems: readonly CourseProblem[];
  deletions: readonly ClassChange[];
}

/** Folds the notices into one line that names them, so that the first screen shows students. */
export function GradebookNotices({ page, book, problems, deletions }: Props): ReactNode {
  const words = grades[page.locale].notices;
  const gaps = [examGaps(book), categoryGaps(book), listStudentsLackingSection(book)].flat();
  const topics = [
    problems.length > 0 && words.course(problems.length),
    listUncategorized(book.categories, book.assignments).length > 0 && words.uncategorized,
    gaps.length > 0 && words.gaps,
    deletions.length > 0 && words.deletions(deletions.length),
  ].filter(Boolean);
  if (topics.length === 0) return null;
  return (
    <details className={classNames(shared.warnings, styles.notices)}>
      <summary>
        <strong>{words.title}</strong> {topics.join(" · ")}
      </summary>
      <CourseChanges page={page} problems={problems} />
      <UncategorizedNotice page={page} assignments={book.assignments} />
      <GapsNotice page={page} book={book} />
      <DeletionsNotice page={page} changes={deletions} />
    </details>
  );
}
