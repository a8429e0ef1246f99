import type { ReactNode } from "react";
import { type Comment, commentPath } from "@/lib/classes/reports/threads";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Link } from "@/lib/ui/primitives/link";
import styles from "../../_parts/classes.module.css";
import { CommentText } from "../../_parts/comment-text";
import { DataTable } from "../../_parts/data-table";
import type { ClassPage } from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";

/** Cuts a text after 200 characters. */
const excerpt = (text: string): string => text.replace(/^(.{200}).+$/su, "$1…");

interface Props {
  page: ClassPage;
  comments: readonly Comment[];
}

/** The threads that end with a student's comment. */
export function Unanswered({ page, comments }: Props): ReactNode {
  const { t, locale, base } = page;
  const { help } = insights[locale];
  const list = { param: "comments", label: `${t.table.pages} · ${help.unanswered}` };
  const { rows, pager } = paginate(page, `${base}/help`, comments, list, 10);
  return (
    <>
      <h2 id="unanswered">{help.unanswered}</h2>
      <DataTable
        label={help.unanswered}
        className={styles.stacked}
        head={[t.person.name, t.attempt.form.text, grades[locale].adjust.when]}
      >
        {rows.map((comment) => (
          <tr key={comment.id}>
            <th scope="row">
              <Link href={`${base}${commentPath(comment)}#${comment.id}`}>
                {page.nameOf(comment.member)}
              </Link>
              <small>{comment.title[locale]}</small>
            </th>
            <td className={styles.text}>
              <CommentText text={excerpt(comment.text)} />
            </td>
            <td>
              {page.time(comment.createdAt)}
              {!comment.readAt && <small>{t.attempt.unread}</small>}
            </td>
          </tr>
        ))}
      </DataTable>
      {pager}
    </>
  );
}
