/** The lists of students on the page "Who needs help". */
import type { ReactNode } from "react";
import { findLabOf } from "@/lib/classes/model/catalog";
import type { OverdueStudent, StuckStudent } from "@/lib/classes/reports/help";
import type { LabWork } from "@/lib/classes/reports/lab-work";
import type { StudentInNeed } from "@/lib/classes/reports/students-in-need";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Link } from "@/lib/ui/primitives/link";
import { getAttemptPath } from "../../_parts/attempt-path";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { blockerTitle, duration } from "../../_parts/messages";
import type { ClassPage } from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";

interface Props {
  page: ClassPage;
  students: readonly StudentInNeed[];
  now: number;
}

/** One row for each student who is stuck or has overdue work. An empty column is left out. */
export function StudentsInNeed({ page, students, now }: Props): ReactNode {
  const { t, locale, base } = page;
  const { help } = insights[locale];
  if (students.length === 0) return <p>{help.noneInNeed}</p>;
  const { rows, pager } = paginate(page, `${base}/help`, students);
  const hasStuck = rows.some(({ stuck }) => stuck);
  const hasOverdue = rows.some(({ overdue }) => overdue);
  return (
    <>
      <h2 id="students">{help.inNeed}</h2>
      {hasStuck && <p className={styles.note}>{help.stuckText}</p>}
      <DataTable
        label={help.inNeed}
        className={styles.stacked}
        head={[
          t.person.name,
          hasStuck && help.stuckOn,
          hasOverdue && help.overdue,
          t.table.lastSeen,
        ]}
      >
        {rows.map(({ student, stuck, overdue, lastSeen }) => (
          <tr key={student.id}>
            <th scope="row">
              <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link>
            </th>
            {hasStuck && (
              <td data-label={help.stuckOn} data-empty={!stuck}>
                {stuck ? <StuckOn page={page} stuck={stuck} now={now} /> : "–"}
              </td>
            )}
            {hasOverdue && (
              <td data-label={help.overdue} data-empty={!overdue}>
                {overdue ? <OverdueWork page={page} overdue={overdue} /> : "–"}
              </td>
            )}
            <td className={styles.tight} data-label={t.table.lastSeen}>
              {student.userId ? page.time(lastSeen) : t.table.filters.invited}
            </td>
          </tr>
        ))}
      </DataTable>
      {pager}
    </>
  );
}

function StuckOn({
  page,
  stuck,
  now,
}: {
  page: ClassPage;
  stuck: StuckStudent;
  now: number;
}): ReactNode {
  const { t, locale, base, scope } = page;
  const { assignment, blocker, attemptId } = stuck;
  const facts = [
    assignment.title[locale],
    t.work.tries(blocker.attempts),
    duration(locale, now - blocker.since),
  ];
  return (
    <>
      <Link href={base + getAttemptPath(attemptId, assignment.id)}>
        {blockerTitle(locale, findLabOf(scope.catalog, assignment), blocker.test)}
      </Link>
      <small>{facts.join(" · ")}</small>
    </>
  );
}

const titlesShown = 3;

function OverdueWork({
  page: { locale },
  overdue,
}: {
  page: ClassPage;
  overdue: OverdueStudent;
}): ReactNode {
  const { help } = insights[locale];
  const { missing, unfinished } = overdue;
  const titles = missing.slice(0, titlesShown).map(({ title }) => title[locale]);
  if (missing.length > titlesShown) titles.push(help.more(missing.length - titlesShown));
  return (
    <>
      {titles.length > 0 && <div>{help.missing(titles)}</div>}
      {unfinished > 0 && <div>{help.unfinished(unfinished)}</div>}
    </>
  );
}

/** The students whom the test in the page's query blocks now. Each name opens their code. */
export function BlockedStudents({ page, work }: { page: ClassPage; work: LabWork }): ReactNode {
  const { locale, base } = page;
  const { test } = page.query;
  if (!test) return null;
  const blocked = work.students.flatMap(
    ({ student, assignment, result: { blocker, attemptId } }) => {
      if (blocker?.test !== test || !attemptId || student.leftAt) return [];
      return { student, path: getAttemptPath(attemptId, assignment.id) };
    },
  );
  if (blocked.length === 0) return null;
  return (
    <section aria-labelledby="blocked">
      <h3 id="blocked">{insights[locale].help.blockedBy(blockerTitle(locale, work.lab, test))}</h3>
      <div className={styles.names}>
        {blocked.map(({ student, path }) => (
          <Link key={student.id} href={base + path}>
            {page.nameOf(student)}
          </Link>
        ))}
      </div>
    </section>
  );
}
