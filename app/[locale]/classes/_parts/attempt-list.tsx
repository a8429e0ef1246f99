import type { ReactNode } from "react";
import { chooseAssignment, judgeAttempt } from "@/lib/classes/reports/attempt-verdict";
import { listExaminedStages } from "@/lib/classes/reports/oral-check";
import { listWorkInLab, type StudentRecord } from "@/lib/classes/reports/student-record";
import type { Attempt } from "@/lib/classes/scoring/summary";
import * as oral from "@/lib/i18n/messages/class-oral";
import { Link } from "@/lib/ui/primitives/link";
import { getAttemptPath, getOralCheckPath } from "./attempt-path";
import styles from "./classes.module.css";
import { DataTable } from "./data-table";
import { AttemptMark } from "./marks";
import { blockerTitle } from "./messages";
import type { ClassPage } from "./open-page";

interface Props {
  page: ClassPage;
  record: StudentRecord;
}

/** Older ones are reached from the attempts that follow them. */
const attemptsShown = 300;

export function AttemptList({ page, record }: Props): ReactNode {
  const { student, work } = page.t;
  const newestFirst = record.attempts.slice(-attemptsShown).reverse();
  return (
    <>
      <h2>{student.attempts}</h2>
      <DataTable
        label={student.attempts}
        className={styles.stacked}
        head={[student.submitted, student.lab, work.status]}
      >
        {newestFirst.map((attempt) => (
          <AttemptRows key={attempt.id} page={page} record={record} attempt={attempt} />
        ))}
      </DataTable>
    </>
  );
}

/** A row for the assignment that the attempt is about, and one for each other that it completed. */
function AttemptRows({ page, record, attempt }: Props & { attempt: Attempt }): ReactNode {
  const { locale, base } = page;
  const { catalog } = page.scope;
  const lab = catalog.labs.get(attempt.lab);
  const work = listWorkInLab(record, attempt.lab);
  const chosen = chooseAssignment(catalog, attempt, work, page.me.class);
  const shown = work.filter(({ assignment, result }) => {
    const isCompletedHere = result.doneAt !== undefined && result.attemptId === attempt.id;
    return assignment === chosen || isCompletedHere;
  });
  return shown.map(({ assignment }) => {
    const { failure } = judgeAttempt(attempt, assignment);
    const hasOralCheck =
      page.staff && lab && listExaminedStages(attempt, [{ assignment }]).length > 0;
    return (
      <tr key={assignment.id}>
        <th scope="row">
          <Link href={base + getAttemptPath(attempt.id, assignment.id)}>
            {page.time(attempt.at)}
          </Link>
        </th>
        <td>{assignment.title[locale]}</td>
        <td>
          <AttemptMark page={page} attempt={attempt} assignment={assignment} />
          {failure?.isBegun && <small>{blockerTitle(locale, lab, failure.test)}</small>}
          {hasOralCheck && (
            <small>
              <Link href={base + getOralCheckPath(attempt.id, assignment.id)}>
                {oral[locale].title}
              </Link>
            </small>
          )}
        </td>
      </tr>
    );
  });
}
