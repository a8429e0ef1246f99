/** Searches, filters and sorts the gradebook's rows, as the query of the page's URL asks. */
import type { Person } from "../basics/person";
import { sectionKey, sectionSpelling } from "../basics/sections";
import { isOccupied } from "../model/access";
import type { AssignmentKind } from "../model/kinds";
import { type Gradebook, type GradebookRow, workOf } from "../scoring/gradebook";
import { hasEarlyScore, type Result, statuses } from "../scoring/result";
import { countReadings, findResult, listScoreColumns } from "./table-columns";

/** The values of `?show=` in the gradebook's URL. */
export const filters = [
  "overdue",
  "late",
  "review",
  "stuck",
  "complete",
  "invited",
  "left",
] as const;

export interface TableQuery {
  /** A part of a name, an e-mail address or a student ID. */
  readonly q?: string;
  readonly section?: string;
  /** One of {@link filters}. */
  readonly show?: string;
  /**
   * `name`, `total`, `percent`, `seen`, `read`, `category-<index>` or an assignment's id; a leading
   * minus reverses it.
   */
  readonly sort?: string;
}

export function matchesSearch({ name, email, studentNumber }: Person, search = ""): boolean {
  return `${name} ${email} ${studentNumber}`.toLowerCase().includes(search.trim().toLowerCase());
}

/** The names of these people's sections, sorted, each in one spelling. */
export function sectionsOf(people: readonly Pick<Person, "section">[]): string[] {
  const spell = sectionSpelling(people);
  const names = people.map(({ section }) => spell(section)).filter((name) => name !== "");
  return [...new Set(names)].sort();
}

/** Sorts Chinese names by pinyin, and others alphabetically. */
export const compareNames = new Intl.Collator("zh", { numeric: true }).compare;

/** Whether a query selects rows by a flag, which a gradebook of scores alone may lack. */
export const needsFlags = ({ show }: TableQuery): boolean => show === "stuck";

/** The rows that match a query, in its order. Rows with equal values are sorted by name. */
export function selectRows(book: Gradebook, query: TableQuery): GradebookRow[] {
  const { q, show = "", section = "", sort = "name" } = query;
  const matching = book.rows.filter(
    (row) => matchesSearch(row.student, q) && matchesFilter(row, show) && isInSection(row, section),
  );
  const getValue = chooseSortValue(book, sort.replace(/^-/, ""));
  const direction = sort.startsWith("-") ? -1 : 1;
  return matching.sort((a, b) => {
    const order = getValue(a) - getValue(b) || compareNames(a.student.name, b.student.name);
    return direction * order;
  });
}

function isInSection({ student }: GradebookRow, section: string): boolean {
  return section === "" || sectionKey(student.section) === sectionKey(section);
}

function matchesFilter({ student, results }: GradebookRow, filter: string): boolean {
  // A result is null where an assignment is for another section.
  const assignedResults = results.filter((result) => result !== null);
  switch (filter) {
    case "":
      return true;
    case "invited":
      return !isOccupied(student);
    case "left":
      return student.leftAt !== null;
    case "stuck":
      return assignedResults.some(({ stuck }) => stuck);
    case "complete":
      return assignedResults.every(({ settled }) => settled);
    default:
      // The other filters are statuses, such as "overdue".
      return assignedResults.some(({ status }) => status === filter);
  }
}

/** A student without a score comes before one with zero points. */
const noScore = -1;

/** Returns a function that gives a row's number in the column to sort by. */
function chooseSortValue(book: Gradebook, column: string): (row: GradebookRow) => number {
  const { assignments, categories } = book;
  if (column === "total") return (row) => row.total;
  if (column === "percent") return (row) => row.percent ?? noScore;
  if (column === "seen") return (row) => row.lastSeen ?? 0;
  if (column === "read") return (row) => countReadings(assignments, row).read;

  const category = categories.findIndex((_, index) => column === `category-${index}`);
  if (category !== -1) return (row) => row.byCategory[category]?.percent ?? noScore;

  const index = assignments.findIndex(({ id }) => id === column);
  // For "name" or an unknown column, all rows are equal, so their names decide.
  if (index === -1) return () => 0;
  const { kind } = assignments[index]!;
  // Sections can share a column. A lesson has none.
  const shared = listScoreColumns(assignments).find(({ parts }) =>
    parts.some((part) => part.index === index),
  );
  return (row) => rankResult(kind, shared ? findResult(row, shared) : row.results[index]);
}

/** Exams, problem sets and hand-marked columns are sorted by score. Other work is sorted by progress. */
function rankResult(kind: AssignmentKind, result: Result | null | undefined): number {
  switch (kind) {
    case "exam":
    case "mission-exam":
    case "problem-set":
    case "manual":
      return result && (result.counts || hasEarlyScore(result)) ? result.score : noScore;
    case "lesson":
    case "lab":
    case "stage":
    case "break-it":
    case "mission": {
      if (!result) return 0;
      // `statuses` lists the best one first. Within a status, more passed stages rank higher.
      const statusRank = statuses.length - statuses.indexOf(result.status);
      return statusRank * 100 + (result.stageCount?.passed ?? 0);
    }
  }
}

/**
 * Finds the students before and after this one, in order of name, with their attempts at an item.
 * The staff use them to page through the class's attempts.
 */
export function findNeighbors(book: Gradebook, memberId: string, item: string) {
  const attempts = selectRows(book, { sort: "name" }).flatMap((row) => {
    const work = workOf(book, row).find(({ assignment }) => assignment.item === item);
    const attemptId = work?.result.attemptId;
    if (!work || attemptId === undefined) return [];
    return { student: row.student, attemptId, assignmentId: work.assignment.id };
  });
  const index = attempts.findIndex(({ student }) => student.id === memberId);
  return { previous: attempts[index - 1], next: attempts[index + 1] };
}
