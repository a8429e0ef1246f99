import { listScores } from "@/lib/classes/reports/open-problem-scores";
import { formatLead, formatScore } from "@/lib/contract/score";
import * as words from "@/lib/i18n/messages/score";
import { Link } from "@/lib/ui/primitives/link";
import styles from "../../../../_parts/classes.module.css";
import { DataTable } from "../../../../_parts/data-table";
import { ClassFrame } from "../../../../_parts/frame";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../../_parts/open-page";

export const generateMetadata = createTitleMetadata((_t, locale) => words[locale].class.title);

export default async function ScoresPage(props: PageProps<"id" | "assignment">) {
  const { assignment: id } = await props.params;
  const page = await openClass(props, `/assignments/${id}/scores`);
  const { t, locale, scope, base } = page;
  const text = words[locale].class;
  const { title, rows } = await hideIfForbidden(listScores(scope, id));
  return (
    <ClassFrame page={page} tab="assignments">
      <h2>
        {text.title} · {title[locale]}
      </h2>
      <p className={styles.note}>{text.help}</p>
      {rows.length === 0 ? (
        <p className={styles.block}>{text.none}</p>
      ) : (
        <DataTable
          label={text.title}
          head={[t.person.name, words[locale].total, text.lead, text.submissions, text.submitted]}
        >
          {rows.map(({ student, attemptId, total, lead, submissions, at }) => (
            <tr key={student.id}>
              <th scope="row">
                <Link href={`${base}/attempts/${attemptId}`}>{page.nameOf(student)}</Link>
              </th>
              <td>{formatScore(total)}</td>
              <td>{formatLead(lead)}</td>
              <td>{submissions}</td>
              <td>{page.time(at)}</td>
            </tr>
          ))}
        </DataTable>
      )}
    </ClassFrame>
  );
}
