/** Exports the gradebook as CSV: for people, for programs, for Canvas and for Moodle. */
import { group, least } from "d3-array";
import Papa from "papaparse";
import type { Locale } from "@/lib/i18n/locales";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as marking from "@/lib/i18n/messages/class-marking";
import * as messages from "@/lib/i18n/messages/classes";
import { escapeFormulas } from "../basics/formulas";
import { type ManualColumn, scoresFor } from "../basics/rubric";
import { toLocalTime } from "../basics/time";
import type { Assignment } from "../model/assignments";
import { hasScore } from "../model/kinds";
import { groupIntoColumns } from "../model/shared-columns";
import type { Gradebook, GradebookRow } from "../scoring/gradebook";
import type { Result } from "../scoring/result";
import { distinctHeadings, type Heading } from "./column-names";
import { markDisputedIds, withoutDisputedIds } from "./disputed-ids";

/** Excel drops leading zeros and rounds long numbers, unless a tab makes them text. */
const formatIdentifier = (text: string) =>
  /^(0\d+|\d{12,})$/.test(text) ? `${text}\t` : escapeFormulas(text);

/** Excel would read a comment such as "4/5" as a date. */
const formatComment = (text: string): string =>
  escapeFormulas(text) + (/^\d\P{L}*$/u.test(text) ? "\t" : "");

type Cell = string | number | null | undefined;

/** Without a byte order mark, Excel reads UTF-8 as the system's own encoding. */
export const csvText = (lines: Cell[][]): string => `\ufeff${Papa.unparse(lines)}\r\n`;

function csvOf(book: Gradebook, header: readonly Heading[], lines: readonly Cell[][]): string {
  const headings = header.map((each) =>
    typeof each === "string" ? escapeFormulas(each) : { ...each, text: escapeFormulas(each.text) },
  );
  return csvText([distinctHeadings(headings, book.class.timeZone), ...lines]);
}

export function personHeadings(locale: Locale): string[] {
  const { name, studentNumber, email, section } = messages[locale].person;
  return [name, studentNumber, email, section];
}

export const personCells = (student: GradebookRow["student"]): Cell[] => [
  escapeFormulas(student.name),
  formatIdentifier(student.studentNumber),
  escapeFormulas(student.email),
  escapeFormulas(student.section),
];

const categoryHeadings = ({ categories }: Gradebook, locale: Locale): string[] =>
  categories.map(({ name, weight }) => marking[locale].weights.heading(name, weight));

const categoryCells = (byCategory: GradebookRow["byCategory"]): Cell[] =>
  byCategory.map(({ percent }) => percent);

/**
 * The headings for an assignment that is marked by hand: one for each criterion of its rubric, and
 * one for the comment. They replace the "attempts" and "stages" headings that a lab has.
 */
const rubricHeadings = ({ rubric }: ManualColumn, locale: Locale): string[] => [
  ...rubric.map(({ name }) => name),
  marking[locale].sheet.comment,
];

const rubricCells = ({ rubric }: ManualColumn, result: Result | null): Cell[] => [
  ...scoresFor(rubric, result?.marks),
  formatComment(result?.comment ?? ""),
];

function titleWithSection({ columnTitle, section }: Assignment, locale: Locale): string {
  return section === "" ? columnTitle[locale] : `${columnTitle[locale]} [${section}]`;
}

/** The headings of an assignment's columns in the full export. */
function listFactHeadings(assignment: Assignment, locale: Locale): string[] {
  const { score, status, attempts, stages } = messages[locale].work;
  if (assignment.kind === "manual")
    return [score, status, ...rubricHeadings(assignment.manual, locale)];
  return hasScore(assignment) ? [score, status, attempts, stages] : [status];
}

/** One student's cells under those headings. */
function listFacts(assignment: Assignment, result: Result | null, locale: Locale): Cell[] {
  const status = result && messages[locale].status[result.status];
  const score = result && scoreOr(result, { pending: "", excused: "" });
  switch (assignment.kind) {
    case "lesson":
      return [status];
    case "lab":
    case "stage":
    case "break-it":
      return [score, status, result?.attempts, result?.stagesPassed];
    case "mission":
    case "mission-exam":
    case "exam":
    case "problem-set":
      return [score, status, result?.attempts, ""];
    case "manual":
      return [score, status, ...rubricCells(assignment.manual, result)];
  }
}

/**
 * The full export. Each lab has four columns: score, status, attempts and passed stages. Programs
 * read this file, so its layout must not change.
 */
export function gradebookCsv(
  book: Gradebook,
  rows: readonly GradebookRow[],
  locale: Locale,
): string {
  const t = messages[locale];
  const { timeZone } = book.class;
  const isWeighted = book.categories.length > 0;

  const header = [
    ...personHeadings(locale),
    t.table.total,
    `${t.table.lastSeen} (${timeZone})`,
    ...book.assignments.flatMap((each) =>
      listFactHeadings(each, locale).map((fact) => ({
        text: `${titleWithSection(each, locale)} (${fact})`,
        assignment: each,
      })),
    ),
    ...(isWeighted ? [marking[locale].weights.total, ...categoryHeadings(book, locale)] : []),
  ];
  const marked = markDisputedIds(book.rows, rows, locale);
  const lines = marked.map(({ student, results, total, percent, byCategory, lastSeen }) => [
    ...personCells(student),
    total,
    lastSeen && toLocalTime(lastSeen, timeZone).replace("T", " "),
    ...book.assignments.flatMap((each, index) => listFacts(each, results[index] ?? null, locale)),
    ...(isWeighted ? [percent, ...categoryCells(byCategory)] : []),
  ]);
  return csvOf(book, header, lines);
}

interface Placeholders {
  readonly pending: Cell;
  readonly excused: Cell;
}

/** Returns the score if it counts, or else the placeholder for pending or excused work. */
export function scoreOr(result: Result | null | undefined, placeholders: Placeholders): Cell {
  if (result?.counts) return result.score;
  return result?.basis === "excused" ? placeholders.excused : placeholders.pending;
}

const referenceFlags = ["mostlyReference", "openedReference"] as const;
type ReferenceFlag = (typeof referenceFlags)[number];

/** One column for each assignment, for people to read. */
function shortCsv(book: Gradebook, rows: readonly GradebookRow[], locale: Locale): string {
  const t = messages[locale];
  const { totals, left } = grades[locale];

  function toHeading(assignment: Assignment): Heading {
    const title = titleWithSection(assignment, locale);
    return { text: hasScore(assignment) ? `${title} (${assignment.points})` : title, assignment };
  }

  function toCell(assignment: Assignment, result: Result | null): Cell {
    if (hasScore(assignment)) return scoreOr(result, { pending: "", excused: t.status.excused });
    return result === null ? null : t.status[result.status];
  }

  /** Lists the titles of the assignments in which a student's result has the flag. */
  function listFlagged(results: GradebookRow["results"], flag: ReferenceFlag): Cell {
    const flagged = book.assignments.filter((_, index) => results[index]?.[flag]);
    return escapeFormulas(flagged.map(({ columnTitle }) => columnTitle[locale]).join(", "));
  }

  const header = [
    ...personHeadings(locale),
    t.table.total,
    totals.maximum,
    book.categories.length > 0 ? marking[locale].weights.total : totals.percent,
    ...categoryHeadings(book, locale),
    ...book.assignments.map(toHeading),
    left.column,
    ...referenceFlags.map((flag) => t.work[flag]),
  ];
  const marked = markDisputedIds(book.rows, rows, locale);
  const lines = marked.map(({ student, results, total, maximum, percent, byCategory }) => [
    ...personCells(student),
    total,
    maximum,
    percent,
    ...categoryCells(byCategory),
    ...results.map((result, index) => toCell(book.assignments[index]!, result)),
    student.leftAt && toLocalTime(student.leftAt.getTime(), book.class.timeZone).slice(0, 10),
    ...referenceFlags.map((flag) => listFlagged(results, flag)),
  ]);
  return csvOf(book, header, lines);
}

/** The columns of an export for an LMS. */
function lmsColumns({ assignments }: Gradebook, locale: Locale) {
  const indexed = assignments.map((each, index) => ({ ...each, index }));
  const graded = indexed.filter(({ points }) => points > 0);
  return groupIntoColumns(graded).flatMap((same) => {
    const first = least(same, ({ id }) => id);
    if (!first) return [];
    // Sections that give the item different points have separate columns, which name them.
    const ofItem = graded.filter(({ item }) => item === first.item);
    const isSplit = ofItem.some(({ points }) => points !== first.points);
    const sections = isSplit ? ` [${same.map(({ section }) => section).join(", ")}]` : "";
    return {
      title: { text: first.columnTitle[locale] + sections, assignment: first },
      points: first.points,
      resultIn: ({ results }: GradebookRow) =>
        same.map(({ index }) => results[index]).find(Boolean),
    };
  });
}

/** An LMS adds up its columns, and a file cannot set its weights. So it gets the total or the parts. */
function listLmsScores(book: Gradebook, locale: Locale, placeholders: Placeholders) {
  if (book.categories.length > 0) {
    const cellIn = ({ percent }: GradebookRow): Cell => percent ?? placeholders.pending;
    return [{ title: marking[locale].weights.total, points: 100, cellIn }];
  }
  return lmsColumns(book, locale).map(({ title, points, resultIn }) => ({
    title,
    points,
    cellIn: (row: GradebookRow): Cell => scoreOr(resultIn(row), placeholders),
  }));
}

/** Canvas takes a column with one of these in its name for a total of its own, and drops it. */
const canvasTotals = /(Current|Final|Override) (Score|Points|Grade|Status)/g;

function toCanvasHeading(heading: Heading): Heading {
  const rename = (text: string) => text.replace(canvasTotals, "$1-$2");
  return typeof heading === "string" ? rename(heading) : { ...heading, text: rename(heading.text) };
}

/**
 * Canvas matches students by SIS ID, then by login, then by name. It needs these English headings.
 */
function canvasCsv(book: Gradebook, rows: readonly GradebookRow[], locale: Locale): string {
  const columns = listLmsScores(book, locale, { pending: "", excused: "EX" });
  const header = ["Student", "ID", "SIS User ID", "SIS Login ID", "Section"];
  const byName = group(book.rows, ({ student }) => student.name);
  // If Canvas does not know a row's IDs, it gives the scores to the first student of that name. So
  // a name that several students share gets a suffix. Canvas then finds no match, and asks the
  // teacher who is meant.
  const nameOf = ({ name, studentNumber, email }: GradebookRow["student"]) =>
    byName.get(name)?.length === 1 ? name : `${name} (${studentNumber || email || "?"})`;
  const lines = withoutDisputedIds(book.rows, rows).map((row) => [
    escapeFormulas(nameOf(row.student)),
    "",
    escapeFormulas(row.student.studentNumber),
    escapeFormulas(row.student.email),
    escapeFormulas(row.student.section),
    ...columns.map(({ cellIn }) => cellIn(row)),
  ]);
  return csvOf(
    book,
    [...header, ...columns.map(({ title }) => toCanvasHeading(title))],
    [["Points Possible", "", "", "", "", ...columns.map(({ points }) => points)], ...lines],
  );
}

/** Moodle reads "-" as no grade, which its totals leave out by default. */
function moodleCsv(book: Gradebook, rows: readonly GradebookRow[], locale: Locale): string {
  const columns = listLmsScores(book, locale, { pending: "-", excused: "-" });
  const lines = withoutDisputedIds(book.rows, rows).map((row) => {
    const { name, email, studentNumber } = row.student;
    // If a row's identifier is empty, Moodle gives its scores to the student in the row above. This
    // placeholder matches nobody, so Moodle reports an error instead.
    const unknown = `unknown: ${name}`;
    return [
      escapeFormulas(email || unknown),
      escapeFormulas(studentNumber || unknown),
      escapeFormulas(name),
      ...columns.map(({ cellIn }) => cellIn(row)),
    ];
  });
  return csvOf(
    book,
    ["Email address", "ID number", "Full name", ...columns.map(({ title }) => title)],
    lines,
  );
}

/** Removes the lessons from a gradebook and from its exported rows. No total changes. */
export function withoutReadings(
  book: Gradebook,
  rows: readonly GradebookRow[],
): { book: Gradebook; rows: GradebookRow[] } {
  const isScored = book.assignments.map(hasScore);
  const trimRow = (row: GradebookRow): GradebookRow => ({
    ...row,
    results: row.results.filter((_, index) => isScored[index]),
  });
  const assignments = book.assignments.filter(hasScore);
  return { book: { ...book, assignments, rows: book.rows.map(trimRow) }, rows: rows.map(trimRow) };
}

export const csvFormats = ["short", "full", "canvas", "moodle"] as const;

export const csvWriters: Record<(typeof csvFormats)[number], typeof gradebookCsv> = {
  short: shortCsv,
  full: gradebookCsv,
  canvas: canvasCsv,
  moodle: moodleCsv,
};
