import type { ReactNode } from "react";
import type { MarksPreview } from "@/lib/classes/actions/mark-import";
import type { PlannedMark } from "@/lib/classes/actions/mark-plan";
import type { Locale } from "@/lib/i18n/locales";
import * as marking from "@/lib/i18n/messages/class-marking";
import * as messages from "@/lib/i18n/messages/mark-import";
import * as roster from "@/lib/i18n/messages/roster";
import { classNames } from "@/lib/ui/primitives/class-names";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "../../../../_parts/classes.module.css";
import { DataTable } from "../../../../_parts/data-table";
import sheet from "./sheet.module.css";

interface Words {
  locale: Locale;
  excused: string;
}

/** In the order of the table: the rows that need a look come first. */
const marks = {
  skip: "failed",
  replace: "open",
  blank: "planned",
  add: "passed",
  none: "planned",
} as const;

const rankRow = ({ change, warnings }: PlannedMark): number =>
  warnings.length > 0 ? 0 : Object.keys(marks).indexOf(change);

export function PreviewRows({ preview, ...words }: Words & { preview: MarksPreview }): ReactNode {
  const { locale } = words;
  const t = messages[locale];
  const { line, result } = roster[locale];
  const { rows, missing } = preview;
  const counts = Object.entries(t.changes).flatMap(([change, name]) => {
    const count = rows.filter((row) => row.change === change).length;
    return count > 0 ? `${name} ${count}` : [];
  });
  return (
    <>
      <p role="status" className={styles.block}>
        {counts.join(" · ")}
      </p>
      {missing.length > 0 && (
        <details className={styles.note} open={missing.length <= 10}>
          <summary>{t.missing(missing.length)}</summary>
          {missing.join(" · ")}
        </details>
      )}
      <DataTable
        label={t.preview}
        className={classNames(styles.stacked, sheet.preview)}
        head={[line, marking[locale].sheet.student, t.inFile, t.score, result]}
      >
        {rows
          .toSorted((a, b) => rankRow(a) - rankRow(b))
          .map((row, index) => (
            <Row key={index} row={row} {...words} />
          ))}
      </DataTable>
    </>
  );
}

function Row({ locale, excused, row }: Words & { row: PlannedMark }): ReactNode {
  const t = messages[locale];
  const { source, student, entry, change, problem, warnings } = row;
  const name = student?.name ?? source.name;
  const identity = new Set([source.name, source.studentNumber || source.email]);
  const current = student?.cell.entry;
  const scores = [current && (current.score ?? excused), entry && entry.hundredths / 100];
  return (
    <tr>
      <td data-label={roster[locale].line}>
        {source.sheet} {source.line}
      </td>
      <th scope="row">
        {name || "–"}
        <small>{[...identity].filter((each) => each && each !== name).join(" · ")}</small>
      </th>
      <td data-label={t.inFile}>
        {source.scores.map((cell) => cell || "–").join(" + ")}
        <small>{source.comment}</small>
      </td>
      <td data-label={t.score} className={styles.oneLine}>
        {scores.filter((each) => each !== undefined).join(" → ") || "–"}
      </td>
      <td>
        <StatusMark status={warnings.length > 0 ? "warning" : marks[change]}>
          {t.changes[change]}
        </StatusMark>
        {problem && <small>{t.problems[problem]}</small>}
        {warnings.map((warning) => (
          <small key={warning}>{t.warnings[warning]}</small>
        ))}
      </td>
    </tr>
  );
}
