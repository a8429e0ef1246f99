import type { Question, QuestionTable } from "@/lib/contract/generated-question";
import type { Locale } from "@/lib/i18n/locales";
import { Table } from "../primitives/table";
import styles from "./generated-question.module.css";
import { markup, renderQuestionText } from "./markup";

/** The situation that a generated question asks about. It does not need the solution. */
export function Given({ parts, locale }: { parts: Question["given"]; locale: Locale }) {
  return parts.map((part, index) =>
    "rows" in part ? (
      <GivenTable key={index} table={part} locale={locale} />
    ) : (
      <div key={index} className={styles.given}>
        {renderQuestionText(part, locale)}
      </div>
    ),
  );
}

function GivenTable({ table, locale }: { table: QuestionTable; locale: Locale }) {
  const caption = table.caption[locale];
  return (
    <Table label={caption.replaceAll("`", "")} className={styles.table}>
      <caption>{markup(caption)}</caption>
      <thead>
        <tr>
          {table.columns.map((column, index) => (
            <th key={index} scope="col">
              {markup(column[locale])}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.rows.map(([heading, ...cells], row) => (
          <tr key={row}>
            <th scope="row">{markup(heading?.[locale] ?? "")}</th>
            {cells.map((cell, index) => (
              <td key={index}>{markup(cell[locale])}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </Table>
  );
}
