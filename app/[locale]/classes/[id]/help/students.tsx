/** The lists of students who are stuck, and who have overdue work. */
import type { ReactNode } from "react";
import { findLabOf } from "@/lib/classes/model/catalog";
import type { OverdueStudent, StuckStudent } from "@/lib/classes/reports/help";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Link } from "@/lib/ui/primitives/link";
import { getAttemptPath } from "../../_parts/attempt-path";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { blockerTitle, duration } from "../../_parts/messages";
import type { ClassPage } from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";

interface Props<Student> {
  page: ClassPage;
  students: readonly Student[];
}

export function StuckStudents({
  page,
  students,
  now,
}: Props<StuckStudent> & { now: number }): ReactNode {
  const { t, locale, base, scope } = page;
  const { help } = insights[locale];
  const { rows, pager } = paginate(page, `${base}/help`, students);
  return (
    <>
      <h2 id="stuck">{help.stuck}</h2>
      <p className={styles.note}>{help.stuckText}</p>
      {rows.length === 0 ? (
        <p>{help.noneStuck}</p>
      ) : (
        <DataTable
          label={help.stuck}
          head={[t.person.name, help.test, t.work.attempts, help.duration, t.table.lastSeen]}
        >
          {rows.map(({ student, assignment, blocker, attemptId, lastSeen }) => (
            <tr key={student.id}>
              <th scope="row">
                <Link href={base + getAttemptPath(attemptId, assignment.id)}>
                  {page.nameOf(student)}
                </Link>
              </th>
              <td>
                {blockerTitle(locale, findLabOf(scope.catalog, assignment), blocker.test)}
                <small>{assignment.title[locale]}</small>
              </td>
              <td>{blocker.attempts}</td>
              <td>{duration(locale, now - blocker.since)}</td>
              <td>{page.time(lastSeen)}</td>
            </tr>
          ))}
        </DataTable>
      )}
      {pager}
    </>
  );
}

const titlesShown = 3;

export function OverdueStudents({ page, students }: Props<OverdueStudent>): ReactNode {
  const { t, locale, base } = page;
  const { help } = insights[locale];
  const { rows, pager } = paginate(page, `${base}/help`, students, {
    param: "overdue",
    label: `${t.table.pages} · ${help.overdue}`,
  });
  return (
    <>
      <h2 id="overdue">{help.overdue}</h2>
      <p className={styles.note}>{help.overdueText}</p>
      {rows.length === 0 ? (
        <p>{help.noneOverdue}</p>
      ) : (
        <DataTable
          label={help.overdue}
          head={[t.person.name, help.missing, help.unfinished, t.table.lastSeen]}
        >
          {rows.map(({ student, missing, unfinished, lastSeen }) => (
            <tr key={student.id}>
              <th scope="row">
                <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link>
              </th>
              <td>
                {missing
                  .slice(0, titlesShown)
                  .map(({ title }) => title[locale])
                  .join(" · ") || "–"}
                {missing.length > titlesShown && (
                  <small>{help.more(missing.length - titlesShown)}</small>
                )}
              </td>
              <td>{unfinished}</td>
              <td>{student.userId ? page.time(lastSeen) : t.table.filters.invited}</td>
            </tr>
          ))}
        </DataTable>
      )}
      {pager}
    </>
  );
}
