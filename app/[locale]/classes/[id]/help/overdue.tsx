import type { ReactNode } from "react";
import type { OverdueStudent } from "@/lib/classes/reports/help";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Link } from "@/lib/ui/primitives/link";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import type { ClassPage } from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";

interface Props {
  page: ClassPage;
  students: readonly OverdueStudent[];
}

/** The students who have overdue labs or missions. */
export function Overdue({ page, students }: Props): ReactNode {
  const { t, locale, base } = page;
  const { help } = insights[locale];
  if (students.length === 0) return null;
  const list = { param: "overdue", label: `${t.table.pages} · ${help.overdue}` };
  const { rows, pager } = paginate(page, `${base}/help`, students, list);
  return (
    <>
      <h2 id="overdue">{help.overdue}</h2>
      <DataTable
        label={help.overdue}
        className={styles.stacked}
        head={[t.person.name, help.overdue, t.table.lastSeen]}
      >
        {rows.map((overdue) => {
          const { student, lastSeen } = overdue;
          return (
            <tr key={student.id}>
              <th scope="row">
                <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link>
              </th>
              <td data-label={help.overdue}>
                <OverdueWork page={page} overdue={overdue} />
              </td>
              <td className={styles.tight} data-label={t.table.lastSeen}>
                {student.userId ? page.time(lastSeen) : t.table.filters.invited}
              </td>
            </tr>
          );
        })}
      </DataTable>
      {pager}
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
