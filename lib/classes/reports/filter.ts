/** Searches, filters and sorts the gradebook's rows. */
import type { Person } from "../basics/person";
import { sectionKey, sectionSpelling } from "../basics/sections";
import { isExam, labIdOf } from "../model/kinds";
import type { Gradebook, GradebookRow } from "../scoring/gradebook";
import { statuses } from "../scoring/result";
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
  readonly q?: string;
  readonly section?: string;
  readonly show?: string;
  /** `name`, `total`, `percent`, `seen`, `read`, `category-<index>` or an assignment's id; a leading minus reverses it. */
  readonly sort?: string;
}

export function matchesSearch({ name, email, studentNumber }: Person, search = ""): boolean {
  return `${name} ${email} ${studentNumber}`.toLowerCase().includes(search.trim().toLowerCase());
}

export const sectionsOf = (people: readonly Person[]) =>
  [...new Set(people.map(({ section }) => section).map(sectionSpelling([])))]
    .filter(Boolean)
    .sort();

function isShown({ student, results }: GradebookRow, show: string | undefined): boolean {
  if (show === "invited") return student.userId === null;
  if (show === "left") return student.leftAt !== null;
  if (show === "stuck") return results.some((result) => result?.stuck);
  if (show === "complete") return results.every((result) => !result || result.settled);
  return !show || results.some((result) => result?.status === show);
}

/** Sorts Chinese names by pinyin, and others alphabetically. */
export const compareNames = new Intl.Collator("zh", { numeric: true }).compare;

export function selectRows(book: Gradebook, query: TableQuery): GradebookRow[] {
  const key = query.sort?.replace(/^-/, "");
  const direction = query.sort?.startsWith("-") ? -1 : 1;
  const column = book.assignments.findIndex(({ id }) => id === key);
  const shown = listScoreColumns(book.assignments).find(({ indexes }) => indexes.includes(column));
  const category = book.categories.findIndex((_, index) => key === `category-${index}`);
  const rank = (row: GradebookRow): number => {
    if (key === "total") return row.total;
    if (key === "percent") return row.percent ?? -1;
    if (key === "seen") return row.lastSeen ?? 0;
    if (key === "read") return countReadings(book.assignments, row).read;
    if (category >= 0) return row.byCategory[category]?.percent ?? -1;
    const result = shown ? findResult(row, shown) : row.results[column];
    if (shown && (shown.assignment.kind === "manual" || isExam(shown.assignment)))
      return result?.counts ? result.score : -1;
    return result
      ? (statuses.length - statuses.indexOf(result.status)) * 100 + result.stagesPassed
      : 0;
  };
  return book.rows
    .filter((row) => matchesSearch(row.student, query.q) && isShown(row, query.show))
    .filter(
      ({ student }) => !query.section || sectionKey(student.section) === sectionKey(query.section),
    )
    .sort(
      (a, b) => direction * (rank(a) - rank(b) || compareNames(a.student.name, b.student.name)),
    );
}

/** The attempts at a lab of the students before and after one student, in the order of names. */
export function neighborsOf(book: Gradebook, memberId: string, lab: string) {
  const isOfLab = book.assignments.map((each) => labIdOf(each) === lab);
  const attempts = selectRows(book, {}).flatMap(({ student, results }) => {
    const attemptId = results.find((result, index) => result && isOfLab[index])?.attemptId;
    return attemptId ? { student, attemptId } : [];
  });
  const index = attempts.findIndex(({ student }) => student.id === memberId);
  return { previous: attempts[index - 1], next: attempts[index + 1] };
}
