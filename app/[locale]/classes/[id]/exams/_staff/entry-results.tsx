import type { ReactNode } from "react";
import type { CourseProblem } from "@/lib/classes/course/problems";
import * as messages from "@/lib/i18n/messages/class-exams";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";
import { classNames } from "@/lib/ui/primitives/class-names";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import shared from "../../../_parts/classes.module.css";
import { withQuery } from "../../../_parts/open-page";
import { paginate } from "../../../_parts/pager";
import { EntryTable } from "./entry-table";
import { examPath, type ExamProps } from "./frame";
import styles from "./results.module.css";
import { mayShowQuestions, summarizeEntries } from "./summary";

/** The query parameter with the page of the results. */
const param = "results";
/** Each row loads every student's paper of its question. */
const pageSize = 20;

/** While students can take an exam, those in the room may see this page, so the staff have to ask. */
export const showsResults = ({ page, exam }: ExamProps): boolean =>
  mayShowQuestions(exam) || param in page.query;

interface Props extends ExamProps {
  released: ReadonlySet<string>;
  problems: readonly CourseProblem[];
}

/** The results of all questions and missions, the worst first, with links to the parts below them. */
export async function EntryResults(props: Props): Promise<ReactNode> {
  const { page, exam } = props;
  const { results, solutions, students } = getExamWords(page.locale, exam);
  const list = { param, label: `${page.t.table.pages} · ${results.byEntry}` };
  const { rows, pager } = paginate(page, examPath(props), summarizeEntries(exam), list, pageSize);
  return (
    <>
      <div className={styles.heading}>
        <h3>{results.byEntry}</h3>
        <span>{results.order}</span>
        <a href="#solutions">{solutions.label}</a>
        <a href="#students">{students.title}</a>
      </div>
      {await EntryTable({ ...props, entries: rows })}
      {pager}
    </>
  );
}

/** The link that shows the results while students can take the exam. */
export function ResultsLink(props: ExamProps): ReactNode {
  const { results } = messages[props.page.locale];
  return (
    <p className={classNames(shared.note, styles.link)}>
      <LinkButton size="small" href={withQuery(examPath(props), { [param]: "1" })}>
        {results.show}
      </LinkButton>
      {results.showNote}
    </p>
  );
}
