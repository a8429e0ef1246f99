import { hasScore, isExam, isLabWork, labIdOf } from "@/lib/classes/model/kinds";
import {
  findPart,
  findResult,
  listScoreColumns,
  type TableColumn,
} from "@/lib/classes/reports/table-columns";
import { groupByWeek } from "@/lib/classes/reports/weeks";
import type { Gradebook, GradebookRow } from "@/lib/classes/scoring/gradebook";
import type { Result } from "@/lib/classes/scoring/result";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as marking from "@/lib/i18n/messages/class-marking";
import { Link } from "@/lib/ui/primitives/link";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { percentText } from "../_parts/messages";
import { type ClassPage, withQuery } from "../_parts/open-page";
import { describeStudent } from "../_parts/student-note";
import { percentLabel } from "../_parts/weighted-total";
import { Cells } from "./cells.client";
import { describeReadings, describeResult } from "./gradebook-cells";
import { listHeadings } from "./gradebook-headings";
import styles from "./gradebook.module.css";

interface Props {
  page: ClassPage;
  book: Gradebook;
}

/** A heading or a name with more characters than this needs more room. */
const longText = 30;

/** @param rows the part of the book that this page shows */
export function GradebookTable({ page, book, rows }: Props & { rows: readonly GradebookRow[] }) {
  const { t, locale, base, time } = page;
  const words = grades[locale];
  const { weights } = marking[locale];

  // With weights, the sum of the points is not the grade.
  const showsPoints = book.categories.length === 0;
  const overallColumns = showsPoints ? 2 : 1;
  const totalColumns = overallColumns + book.categories.length;

  const columns = listScoreColumns(book.assignments);
  const exams = columns.filter(({ assignment }) => isExam(assignment));
  const weekly = columns.filter((each) => !exams.includes(each));
  const weeks = groupByWeek(
    weekly.map(({ assignment }) => assignment),
    book.class.timeZone,
  );
  const headings = listHeadings(page, columns);

  const labWork = book.assignments.filter(isLabWork);
  const hasOtherWorkInLab = columns.map(({ assignment }) =>
    labWork.some(({ lab, item }) => lab === labIdOf(assignment) && item !== assignment.item),
  );
  const listAssignmentIds = (row: GradebookRow) =>
    columns.map((column, index) => {
      const own = hasOtherWorkInLab[index] ? findPart(row, column) : undefined;
      return own?.assignment.id ?? null;
    });
  const hasReadings = !book.assignments.every(hasScore);
  const lastColumns = hasReadings ? 2 : 1;

  function describeDueDates({ parts }: TableColumn): string {
    const dates = parts.map(({ assignment: { section, dueAt } }) => {
      const due = dueAt === null ? words.table.noDueDate : `${t.work.due} ${time(dueAt)}`;
      return parts.length > 1 ? `[${section}] ${due}` : due;
    });
    return dates.join(" · ");
  }

  const day = new Intl.DateTimeFormat(locale, {
    month: "numeric",
    day: "numeric",
    timeZone: "UTC",
  });

  return (
    <Scrollable label={t.nav.gradebook} className={styles.scroll}>
      <table className={styles.table} data-points={showsPoints || undefined}>
        <colgroup span={1 + overallColumns} />
        {book.categories.map(({ name }) => (
          <colgroup key={name} />
        ))}
        {exams.length > 0 && <colgroup span={exams.length} />}
        {weeks.map(({ monday, assignments }) => (
          <colgroup key={monday} span={assignments.length} />
        ))}
        <colgroup span={lastColumns} />
        <thead>
          <tr>
            <th scope="row">{words.table.week}</th>
            <td colSpan={totalColumns} />
            {exams.length > 0 && (
              <th scope="colgroup" colSpan={exams.length}>
                {weights.kinds["exam"]}
              </th>
            )}
            {weeks.map(({ monday, assignments }) => (
              <th key={monday} scope="colgroup" colSpan={assignments.length}>
                {monday ? (
                  day.format(new Date(monday))
                ) : (
                  <span title={words.table.noDueDate}>
                    –<VisuallyHidden>{words.table.noDueDate}</VisuallyHidden>
                  </span>
                )}
              </th>
            ))}
            <td colSpan={lastColumns} />
          </tr>
          <tr>
            <Heading page={page} sort="name" title={t.person.name} />
            {showsPoints && <Heading page={page} sort="total" title={t.table.total} />}
            <Heading page={page} sort="percent" title={percentLabel(locale, book.categories)} />
            {book.categories.map(({ name, weight }, index) => (
              <Heading
                key={name}
                page={page}
                sort={`category-${index}`}
                title={weights.heading(name, weight)}
                note={weights.category}
              />
            ))}
            {columns.map((column, index) => (
              <Heading
                key={column.assignment.id}
                page={page}
                sort={column.assignment.id}
                {...headings[index]!}
                note={`${column.assignment.title[locale]} · ${describeDueDates(column)}`}
              />
            ))}
            {hasReadings && (
              <Heading page={page} sort="read" title={t.status.read} note={words.table.noPoints} />
            )}
            <Heading page={page} sort="seen" title={t.table.lastSeen} />
          </tr>
          <ColumnFacts
            label={t.assignments.points}
            skip={totalColumns}
            facts={columns.map(({ assignment }) => assignment.points)}
            after={lastColumns}
          />
        </thead>
        <tbody>
          {rows.map((row) => {
            const { student, total, maximum, percent, byCategory, lastSeen } = row;
            const cells = columns.map((column) =>
              describeResult(page, column.assignment, findResult(row, column)),
            );
            if (hasReadings) cells.push(describeReadings(page, book, row));

            const note = describeStudent(page, student);

            return (
              <tr key={student.id}>
                <th
                  scope="row"
                  title={`${page.nameOf(student)} ${note}`}
                  data-long={page.nameOf(student).length > longText || undefined}
                >
                  <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link>{" "}
                  <small>{note}</small>
                </th>
                {showsPoints && <td>{`${total}/${maximum}`}</td>}
                <td>{percentText(percent)}</td>
                {byCategory.map((category, index) => (
                  <td key={index} className={styles.category}>
                    {percentText(category.percent)}
                  </td>
                ))}
                <Cells
                  base={base}
                  memberId={student.id}
                  cells={cells}
                  assignmentIds={listAssignmentIds(row)}
                />
                <td>{time(lastSeen)}</td>
              </tr>
            );
          })}
        </tbody>
        <tfoot>
          <ColumnFacts
            label={`${words.table.done} (${book.rows.length})`}
            skip={totalColumns}
            facts={columns.map(
              (column) => book.rows.filter((row) => isDone(findResult(row, column))).length,
            )}
            after={lastColumns}
          />
        </tfoot>
      </table>
    </Scrollable>
  );
}

const isDone = (result: Result | undefined): boolean =>
  result?.status === "marked" || (result?.doneAt !== undefined && !result.hold);

interface FactsProps {
  label: string;
  /** The number of columns between the names and the assignments. */
  skip: number;
  facts: readonly number[];
  /** The number of columns after the assignments. */
  after: number;
}

function ColumnFacts({ label, skip, facts, after }: FactsProps) {
  return (
    <tr>
      <th scope="row">{label}</th>
      <td colSpan={skip} />
      {facts.map((fact, index) => (
        <td key={index}>{fact}</td>
      ))}
      <td colSpan={after} />
    </tr>
  );
}

/** @param note the tooltip of an assignment or a category */
function Heading({
  page,
  sort,
  title,
  details = [],
  note,
}: {
  page: ClassPage;
  sort: string;
  title: string;
  details?: readonly string[];
  note?: string;
}) {
  const current = page.query["sort"] || "name";
  const order = current === sort ? "ascending" : current === `-${sort}` ? "descending" : undefined;
  const href = withQuery(page.base, {
    ...page.query,
    page: "",
    sort: current === sort ? `-${sort}` : sort,
  });
  return (
    <th
      scope="col"
      aria-sort={order}
      className={note && styles.assignment}
      data-long={title.length > longText || undefined}
    >
      <Link href={href} title={note}>
        {title}
        {details.length > 0 && <small> {details.join(" ")}</small>}
      </Link>
    </th>
  );
}
