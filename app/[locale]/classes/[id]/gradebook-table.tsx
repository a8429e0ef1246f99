import type { Assignment } from "@/lib/classes/assignments/assignments";
import { columnOf, type Gradebook, type GradebookRow } from "@/lib/classes/gradebook/gradebook";
import type { Result } from "@/lib/classes/gradebook/result";
import { Link } from "@/lib/ui/primitives/link";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { flagsOf } from "../_parts/marks";
import { type ClassPage, withQuery } from "../_parts/open-page";
import { type Cell, Cells } from "./cells.client";
import styles from "./gradebook.module.css";

/** @param rows the part of the book that this page shows */
export function GradebookTable({
  page,
  book,
  rows,
}: {
  page: ClassPage;
  book: Gradebook;
  rows: readonly GradebookRow[];
}) {
  const { t, locale, base, time } = page;
  return (
    <Scrollable label={t.nav.gradebook} className={styles.scroll}>
      <table className={styles.table}>
        <thead>
          <tr>
            <Heading page={page} sort="name" title={t.person.name} />
            <Heading page={page} sort="total" title={t.table.total} />
            <Heading page={page} sort="seen" title={t.table.lastSeen} />
            {book.assignments.map(({ id, title, dueAt, section }) => {
              const column = columnOf(book, id);
              const done = column.filter(({ result }) => result.doneAt !== undefined).length;
              const notes = [
                section,
                dueAt === null ? "" : time(dueAt),
                t.table.doneCount(done, column.length),
              ];
              return <Heading key={id} page={page} sort={id} title={title[locale]} notes={notes} />;
            })}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ student, results, total, lastSeen }) => (
            <tr key={student.id}>
              <th scope="row">
                <Link href={`${base}/students/${student.id}`}>{student.name}</Link>
                <small>
                  {[student.studentNumber, student.section].filter(Boolean).join(" · ")}
                </small>
              </th>
              <td>{total}</td>
              <td>{student.userId ? time(lastSeen) : t.table.filters.invited}</td>
              <Cells
                base={base}
                cells={book.assignments.map((assignment, index) =>
                  cellOf(page, assignment, results[index]),
                )}
              />
            </tr>
          ))}
        </tbody>
      </table>
    </Scrollable>
  );
}

function Heading({
  page,
  sort,
  title,
  notes,
}: {
  page: ClassPage;
  sort: string;
  title: string;
  notes?: string[];
}) {
  const current = page.query["sort"] || "name";
  const order = current === sort ? "ascending" : current === `-${sort}` ? "descending" : undefined;
  const href = withQuery(page.base, {
    ...page.query,
    page: "",
    sort: current === sort ? `-${sort}` : sort,
  });
  return (
    <th scope="col" aria-sort={order} className={notes && styles.assignment}>
      <Link href={href}>{title}</Link>
      {notes?.map((note) => note && <small key={note}>{note}</small>)}
    </th>
  );
}

function cellOf(
  page: ClassPage,
  assignment: Assignment,
  result: Result | null | undefined,
): Cell | null {
  if (!result) return null;
  const { t } = page;
  const { status, attemptId = "" } = result;
  const progress =
    result.doneAt === undefined
      ? t.work.stageCount(result.stagesPassed, assignment.stages.length)
      : `${result.score}/${assignment.points}`;
  const label = [t.status[status], ...flagsOf(page, result)].join(" · ");
  return [status, label, attemptId && `${progress} · ${t.work.tries(result.attempts)}`, attemptId];
}
