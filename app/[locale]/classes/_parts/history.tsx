import type { ReactNode } from "react";
import type { ClassChange } from "@/lib/classes/history";
import * as forms from "@/lib/i18n/messages/class-forms";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as messages from "@/lib/i18n/messages/class-history";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./classes.module.css";
import { DataTable } from "./data-table";
import type { ClassPage } from "./open-page";

interface Props {
  page: ClassPage;
  changes: readonly ClassChange[];
}

/** A whole term can be assigned at once. */
const mostTitles = 5;

export function HistoryTable({ page: { t, locale, time }, changes }: Props): ReactNode {
  const words = messages[locale];
  const { adjust } = grades[locale];
  return (
    <DataTable
      label={t.nav.history}
      head={[adjust.change, words.subject, adjust.reason, adjust.when]}
    >
      {changes.map(({ id, kind, values, member, titles, reason, author, createdAt }) => (
        <tr key={id}>
          <th scope="row">
            {words.kinds[kind]}
            {values.map(({ field, before, after }) => (
              <small key={field}>
                {words.fields[field]}
                {before !== undefined && `${before || "–"} → `}
                {after || "–"}
              </small>
            ))}
          </th>
          <td className={styles.text}>
            {[member, ...titles.slice(0, mostTitles).map((title) => title[locale])]
              .filter(Boolean)
              .join(" · ")}
            {titles.length > mostTitles && (
              <small>{forms[locale].more(titles.length - mostTitles)}</small>
            )}
          </td>
          <td className={styles.text}>{reason}</td>
          <td>
            {time(createdAt)}
            {kind !== "account-deleted" && <small>{author ?? adjust.deletedAccount}</small>}
          </td>
        </tr>
      ))}
    </DataTable>
  );
}

/** Tells the staff why rows are missing. `changes` are the deletions of accounts, newest first. */
export function DeletionsNotice({ page, changes }: Props): ReactNode {
  const [latest] = changes;
  return (
    latest && (
      <Notice tone="info" className={styles.block}>
        {messages[page.locale].deleted(changes.length, page.time(latest.createdAt))}
      </Notice>
    )
  );
}
