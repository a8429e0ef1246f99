import type { ReactNode } from "react";
import { dayMs } from "@/lib/classes/basics/time";
import type { CourseProblem } from "@/lib/classes/course/problems";
import type { ClassChange } from "@/lib/classes/history/list";
import { categoryGaps, examGaps, listUnusedCategories } from "@/lib/classes/reports/gaps";
import type { Gradebook } from "@/lib/classes/scoring/gradebook";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as history from "@/lib/i18n/messages/class-history";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import shared from "../_parts/classes.module.css";
import { CourseChanges } from "../_parts/course-changes";
import { GapsNotice } from "../_parts/gaps";
import { DeletionsNotice } from "../_parts/history";
import { LmsGradesNotice } from "../_parts/lms-notice";
import type { ClassPage } from "../_parts/open-page";
import styles from "./gradebook.module.css";

interface Props {
  page: ClassPage;
  book: Gradebook;
  problems: readonly CourseProblem[];
  /** The history's entry about the totals that an upgrade has changed, if there is one. */
  ruleChanges: readonly ClassChange[];
  deletions: readonly ClassChange[];
  /** How many grades in the LMS differ from the gradebook. */
  lmsGrades: number;
}

/** After this time, only the history still has the entry. */
const newsMs = 30 * dayMs;

/** Folds the notices into one line that names them, so that the first screen shows students. */
export function GradebookNotices({
  page,
  book,
  problems,
  ruleChanges,
  deletions,
  lmsGrades,
}: Props): ReactNode {
  const words = grades[page.locale].notices;
  const gaps = [examGaps(book), categoryGaps(book), listUnusedCategories(book)].flat();
  const ruleChange = ruleChanges.find(({ createdAt }) => book.now - Number(createdAt) < newsMs);
  const topics = [
    problems.length > 0 && words.course(problems.length),
    ruleChange && words.newRules,
    gaps.length > 0 && words.gaps,
    lmsGrades > 0 && words.lms(lmsGrades),
    deletions.length > 0 && words.deletions(deletions.length),
  ].filter(Boolean);
  if (topics.length === 0) return null;
  return (
    <details className={classNames(shared.warnings, styles.notices)}>
      <summary>
        <strong>{words.title}</strong> {topics.join(" · ")}
      </summary>
      <CourseChanges page={page} problems={problems} />
      {ruleChange && (
        <Notice tone="info" className={shared.block}>
          {history[page.locale].newRules}{" "}
          <Link href={`${page.base}/history?entry=${ruleChange.id}`}>{words.whose}</Link>
        </Notice>
      )}
      <GapsNotice page={page} book={book} />
      <LmsGradesNotice page={page} count={lmsGrades} />
      <DeletionsNotice page={page} changes={deletions} />
    </details>
  );
}
