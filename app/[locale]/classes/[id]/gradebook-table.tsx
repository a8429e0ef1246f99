import type { Assignment } from "@/lib/classes/assignments/assignments";
import { hasScore } from "@/lib/classes/assignments/catalog";
import { kindOf } from "@/lib/classes/gradebook/categories";
import type { Gradebook, GradebookRow } from "@/lib/classes/gradebook/gradebook";
import type { Result, Status } from "@/lib/classes/gradebook/result";
import { groupByWeek } from "@/lib/classes/gradebook/weeks";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as marking from "@/lib/i18n/messages/class-marking";
import { Link } from "@/lib/ui/primitives/link";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { flagsOf } from "../_parts/marks";
import { percentText } from "../_parts/messages";
import { type ClassPage, withQuery } from "../_parts/open-page";
import { percentLabel } from "../_parts/weighted-total";
import { type Cell, Cells, type Look } from "./cells.client";
import styles from "./gradebook.module.css";

interface Props {
  page: ClassPage;
  book: Gradebook;
}

/** Up to this many assignments have room for headings that are not turned on their side. */
const mostUpright = 10;

/** A stage's own title comes first, because the end of a long heading is cut off. */
function headingOf({ locale, scope }: ClassPage, assignment: Assignment): string {
  const { section, title, stage } = assignment;
  const lab = scope.catalog.labs.get(assignment.lab ?? "");
  const group = lab?.groups.find(({ id }) => id === stage);
  const text = lab && group ? `${group.title[locale]} · ${lab.title[locale]}` : title[locale];
  return section ? `[${section}] ${text}` : text;
}

/** @param rows the part of the book that this page shows */
export function GradebookTable({ page, book, rows }: Props & { rows: readonly GradebookRow[] }) {
  const { t, locale, base, time } = page;
  const words = grades[locale];
  const { weights } = marking[locale];
  const totalColumns = 2 + book.categories.length;
  // Exams weigh the most, so they come before the weekly work, which can fill the screen.
  const exams = book.assignments.filter((each) => kindOf(each) === "exam");
  const weekly = book.assignments.filter((each) => !exams.includes(each));
  const weeks = groupByWeek(weekly, book.class.timeZone);
  const columns = [...exams, ...weekly].map((assignment) => ({
    assignment,
    index: book.assignments.indexOf(assignment),
  }));
  const day = new Intl.DateTimeFormat(locale, {
    month: "numeric",
    day: "numeric",
    timeZone: "UTC",
  });
  return (
    <Scrollable
      label={t.nav.gradebook}
      className={styles.scroll}
      data-wide={book.assignments.length > 30 || undefined}
      data-few={book.assignments.length + book.categories.length <= mostUpright || undefined}
    >
      <table className={styles.table}>
        <colgroup span={3} />
        {book.categories.map(({ name }) => (
          <colgroup key={name} />
        ))}
        {exams.length > 0 && <colgroup span={exams.length} />}
        {weeks.map(({ monday, assignments }) => (
          <colgroup key={monday} span={assignments.length} />
        ))}
        <colgroup />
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
            <td />
          </tr>
          <tr>
            <Heading page={page} sort="name" title={t.person.name} />
            <Heading page={page} sort="total" title={t.table.total} />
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
            {columns.map(({ assignment: each }) => (
              <Heading
                key={each.id}
                page={page}
                sort={each.id}
                title={headingOf(page, each)}
                note={
                  each.dueAt === null ? words.table.noDueDate : `${t.work.due} ${time(each.dueAt)}`
                }
              />
            ))}
            <Heading page={page} sort="seen" title={t.table.lastSeen} />
          </tr>
          <ColumnFacts
            label={t.assignments.points}
            skip={totalColumns}
            facts={columns.map(({ assignment: each }) => (hasScore(each) ? each.points : "–"))}
          />
        </thead>
        <tbody>
          {rows.map(({ student, results, total, maximum, percent, byCategory, lastSeen }) => {
            const note = [
              student.leftAt && words.left.mark,
              !student.userId && t.table.filters.invited,
              student.studentNumber,
              student.section,
            ]
              .filter(Boolean)
              .join(" · ");
            return (
              <tr key={student.id}>
                <th scope="row" title={`${student.name} ${note}`}>
                  <Link href={`${base}/students/${student.id}`}>{student.name}</Link>{" "}
                  <small>{note}</small>
                </th>
                <td>{`${total}/${maximum}`}</td>
                <td>{percentText(percent)}</td>
                {byCategory.map((category, index) => (
                  <td key={index} className={styles.category}>
                    {percentText(category.percent)}
                  </td>
                ))}
                <Cells
                  base={base}
                  memberId={student.id}
                  cells={columns.map(({ assignment, index }) =>
                    cellOf(page, assignment, results[index]),
                  )}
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
              ({ index }) => book.rows.filter(({ results }) => isDone(results[index])).length,
            )}
          />
        </tfoot>
      </table>
    </Scrollable>
  );
}

const isDone = (result: Result | null | undefined): boolean =>
  result?.status === "marked" || (result?.doneAt !== undefined && !result.hold);

interface FactsProps {
  label: string;
  /** The number of columns between the names and the assignments. */
  skip: number;
  facts: readonly (string | number)[];
}

function ColumnFacts({ label, skip, facts }: FactsProps) {
  return (
    <tr>
      <th scope="row">{label}</th>
      <td colSpan={skip} />
      {facts.map((fact, index) => (
        <td key={index}>{fact}</td>
      ))}
      <td />
    </tr>
  );
}

/** @param note makes it the heading of an assignment or a category */
function Heading({
  page,
  sort,
  title,
  note,
}: {
  page: ClassPage;
  sort: string;
  title: string;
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
    <th scope="col" aria-sort={order} className={note && styles.assignment}>
      <Link href={href} title={note && `${title} · ${note}`}>
        {title}
      </Link>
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
  const { status, attempts, attemptId = "" } = result;
  const scored = hasScore(assignment) && result.counts;
  const hasStages = !assignment.mission && !assignment.exam;
  const label = [
    t.status[status],
    scored && `${result.score}/${result.maximum}`,
    ...flagsOf(page, result),
    attempts > 0 &&
      hasStages &&
      result.doneAt === undefined &&
      t.work.stageCount(result.stagesPassed, assignment.stages.length),
    attempts > 0 && t.work.tries(attempts),
  ];
  const unscored: Partial<Record<Status, string>> = {
    excused: grades[page.locale].table.excusedMark,
    review: "?",
    started: hasStages ? `${result.stagesPassed}/${assignment.stages.length}` : "…",
    open: "·",
    unmarked: "·",
    overdue: "✕",
    unavailable: "–",
  };
  const text = scored ? String(Math.round(result.score * 10) / 10) : (unscored[status] ?? "✓");
  const overridden = result.basis === "override";
  const marks = [
    overridden && "*",
    result.stuck && "!",
    result.mostlyReference && "≈",
    result.openedReference && "°",
  ];
  const cell = [
    overridden ? "override" : result.mostlyReference ? "reference" : status,
    text + marks.filter(Boolean).join(""),
    label.filter(Boolean).join(" · "),
    attemptId,
  ] as const;
  return assignment.manual ? [...cell, assignment.id] : cell;
}

export function Legend({ page: { t, locale } }: { page: ClassPage }) {
  const { table } = grades[locale];
  const samples: [Look, string, string][] = [
    ["done", "10", t.status.done],
    ["late", "8", t.status.late],
    ["overdue", "0", t.status.overdue],
    ["started", "2/5", table.started],
    ["review", "?", t.status.review],
    ["read", "✓", t.status.read],
    ["excused", table.excusedMark, t.status.excused],
    ["open", "·", t.status.open],
    ["unavailable", "–", t.status.unavailable],
    ["override", "9*", t.work.overridden],
    ["open", "!", t.work.stuck],
    ["reference", "≈", t.work.mostlyReference],
    ["open", "°", t.work.openedReference],
  ];
  return (
    <ul aria-label={table.legend} className={styles.legend}>
      {samples.map(([status, sample, meaning]) => (
        <li key={meaning}>
          <span data-status={status}>{sample}</span> {meaning}
        </li>
      ))}
    </ul>
  );
}
