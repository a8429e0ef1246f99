import type { ReactNode } from "react";
import { commentPath, listUnansweredComments } from "@/lib/classes/reports/threads";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Link } from "@/lib/ui/primitives/link";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import type { ClassPage } from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";

const excerpt = (text: string): string => text.replace(/^(.{200}).+$/su, "$1…");

/** The threads that end with a student's comment. */
export async function Unanswered({ page }: { page: ClassPage }): Promise<ReactNode> {
  const { t, locale, base } = page;
  const { help } = insights[locale];
  const list = { param: "comments", label: `${t.table.pages} · ${help.unanswered}` };
  const { rows, pager } = paginate(
    page,
    `${base}/help`,
    await listUnansweredComments(page.scope),
    list,
    10,
  );
  return (
    <>
      <h2>{help.unanswered}</h2>
      {rows.length === 0 ? (
        <p>{help.noneUnanswered}</p>
      ) : (
        <DataTable
          label={help.unanswered}
          head={[t.person.name, t.attempt.form.text, grades[locale].adjust.when]}
        >
          {rows.map((comment) => (
            <tr key={comment.id}>
              <th scope="row">
                <Link href={`${base}${commentPath(comment)}#${comment.id}`}>
                  {comment.member.name}
                </Link>
                <small>{comment.title[locale]}</small>
              </th>
              <td className={styles.text}>{excerpt(comment.text)}</td>
              <td>
                {page.time(comment.createdAt)}
                {!comment.readAt && <small>{t.attempt.unread}</small>}
              </td>
            </tr>
          ))}
        </DataTable>
      )}
      {pager}
    </>
  );
}
