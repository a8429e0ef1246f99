/** The gradebook's table with its legend. If the rows lack their flags, it is sent again with them. */
import { type ReactNode, Suspense } from "react";
import type { CacheReader } from "@/lib/classes/scoring/grade-cache";
import {
  type Gradebook,
  type GradebookRow,
  loadGradebookAt,
} from "@/lib/classes/scoring/gradebook";
import * as grades from "@/lib/i18n/messages/class-grades";
import styles from "../_parts/classes.module.css";
import type { ClassPage } from "../_parts/open-page";
import { Legend } from "./gradebook-cells";
import { GradebookTable } from "./gradebook-table";

interface Props {
  page: ClassPage;
  book: Gradebook;
  /** The part of the book that this page shows. */
  rows: readonly GradebookRow[];
  pager: ReactNode;
}

export function GradebookRows({ reader, ...props }: Props & { reader: CacheReader }): ReactNode {
  const lacksFlags = props.rows.some(({ student }) => reader.scoresOnly?.has(student.userId ?? ""));
  if (!lacksFlags) return <Rows {...props} />;

  const scores = (
    <>
      <Rows {...props} />
      <p className={styles.note}>{grades[props.page.locale].table.awaitingFlags}</p>
    </>
  );
  return (
    <Suspense fallback={scores}>
      <RowsWithFlags {...props} />
    </Suspense>
  );
}

async function RowsWithFlags(props: Props): Promise<ReactNode> {
  const { page, book } = props;
  const students = props.rows.map(({ student }) => student);
  const { rows } = await loadGradebookAt(
    page.scope,
    book.class,
    book.assignments,
    students,
    book.now,
  );
  return <Rows {...props} rows={rows} />;
}

function Rows({ page, book, rows, pager }: Props): ReactNode {
  return (
    <>
      {rows.length > 0 ? (
        <GradebookTable page={page} book={book} rows={rows} />
      ) : (
        <p>{page.t.table.noMatch}</p>
      )}
      {pager}
      <Legend page={page} book={{ ...book, rows }} />
    </>
  );
}
