/**
 * Reads the students from a roster's file, and notes the problem of each row that cannot be used.
 */
import { clip, maxNameLength } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import type { Block } from "./blocks";
import { isFormulaError, notCalculated } from "./cell-text";
import { type ColumnKind, countLookalikes, isIdentifyingColumn, listCount } from "./columns";
import { type FileChoices, type FileOutline, type PlacedBlock, readBlocks } from "./file";
import type { Line } from "./grid";
import { maxColumns, maxRows } from "./limits";
import { isEmail, joinName, makeStandInName, type Person, tidyName } from "../basics/person";

export type RowProblem =
  | "bad-email"
  | "rounded-number"
  | "formula-error"
  | "not-calculated"
  | "struck-out"
  | "unidentified"
  | "malformed"
  | "above-header"
  | "duplicate"
  | "conflict";

export interface RosterRow extends Person {
  /** The row's number as a spreadsheet program shows it, counted from 1. */
  readonly line: number;
  /** The name of the row's sheet. It is set only if several sheets are read. */
  readonly sheet?: string;
  readonly problem?: RowProblem;
}

export interface RosterColumn {
  readonly label: string;
  readonly kind: ColumnKind;
  /** For an ignored column: how many of its cells look like students. */
  readonly lookalikes: number;
}

export interface Roster extends FileOutline {
  /** The columns of the file's first list. A later list with other headings has its own columns. */
  readonly columns: readonly RosterColumn[];
  /** The number of lists side by side. */
  readonly lists: number;
  readonly rows: readonly RosterRow[];
}

/** The instructor's choices in the preview, which override the detected values. */
export interface RosterChoices extends FileChoices {
  readonly columns?: readonly ColumnKind[];
}

/** A large file takes seconds, so the web process calls this through reader-process.ts. */
export function parseRoster(bytes: Uint8Array, choices: RosterChoices = {}): Roster {
  const { outline, blocks } = readBlocks(bytes, choices, maxColumns);
  return { ...outline, ...readLists(blocks, choices.columns) };
}

function readLists(
  blocks: readonly PlacedBlock[],
  chosen: readonly ColumnKind[] | undefined,
): Pick<Roster, "columns" | "lists" | "rows"> {
  const [first] = blocks;
  if (!first) return { columns: [], lists: 1, rows: [] };
  const columns = chosen ?? first.columns;
  const likeFirst = ({ header }: Block) => header?.join() === first.header?.join();
  const rows: RosterRow[] = [];
  for (const block of blocks) {
    const kinds = likeFirst(block) ? columns : block.columns;
    for (const row of block.rows) {
      for (const student of readStudents(row, kinds)) {
        const placed = { line: row.line, ...block.place, ...student };
        rows.push(row.aboveHeader ? { ...placed, problem: "above-header" } : placed);
        if (rows.length > maxRows) throw new Problem("roster-too-large");
      }
    }
  }
  const body = blocks.filter(likeFirst).flatMap((block) => block.rows.map(({ cells }) => cells));
  // Without a header, the first row's values label the columns.
  const labels = first.header ?? body[0] ?? [];
  return {
    columns: columns.map((kind, index) => ({
      kind,
      label: clip(labels[index] ?? "", 40),
      lookalikes: kind === "ignore" ? countLookalikes(body, index) : 0,
    })),
    lists: listCount(columns),
    rows,
  };
}

type Student = Omit<RosterRow, "line">;

/**
 * A printed roster can have several lists side by side. This reads a row's student in each list.
 */
function readStudents(row: Line, columns: readonly ColumnKind[]): Student[] {
  const students = Array.from({ length: listCount(columns) }, (_, list) =>
    readListedStudent(row, columns, list),
  );
  // The last list is often shorter.
  const filled = students.filter(({ name }) => name !== "");
  return filled.length > 0 ? filled : students.slice(0, 1);
}

/**
 * Reads a row's student in one of the lists that are side by side. If a list has no column of some
 * kind, such as the section, it uses the first list's.
 */
export function readListedStudent(
  row: Line,
  columns: readonly ColumnKind[],
  list: number,
): Student {
  const indexOf = (kind: ColumnKind) => {
    const ofKind = columns.flatMap((each, at) => (each === kind ? [at] : []));
    return ofKind[list] ?? ofKind[0] ?? -1;
  };
  const student = readStudent(columns, (kind) => row.cells[indexOf(kind)] ?? "");
  const used = [...new Set(columns)].filter((kind) => kind !== "ignore").map(indexOf);
  const studentProblem = isTotal(row, student) ? "unidentified" : student.problem;
  const problem = cellProblem(row, columns, used) ?? studentProblem;
  const person = clipPerson(student);
  return problem ? { ...person, problem } : person;
}

/** @param used the indexes of one student's cells */
function cellProblem(
  { cells, struckOut = [] }: Line,
  columns: readonly ColumnKind[],
  used: readonly number[],
): RowProblem | undefined {
  // The row has more cells than the table has columns, probably because of an unquoted comma.
  if (cells.slice(columns.length).some(Boolean)) return "malformed";
  if (used.some((at) => struckOut.includes(at) && columns[at] !== "section")) return "struck-out";
  if (used.some((at) => cells[at] === notCalculated)) return "not-calculated";
  return used.some((at) => isFormulaError(cells[at] ?? "")) ? "formula-error" : undefined;
}

/**
 * Whether a row holds totals. Such a row can look like a student, because it may have a number in
 * the column of IDs. "Sum" is also a family name, so a label counts only if it is the whole name,
 * or if the row has no name.
 */
function isTotal({ cells }: Line, { name, email, studentNumber }: Person): boolean {
  const isLabel = (cell: string) => /^((grand |sub)?total|sum|合计|总计|小计):?$/i.test(cell);
  if (email !== "") return false;
  if (isLabel(name)) return true;
  // `readStudent` uses the ID as the name of a row that has none.
  const isUnnamed = name === studentNumber;
  return isUnnamed && cells.some(isLabel);
}

/** Cuts values to `maxNameLength` for the preview. Only a malformed row has longer ones. */
const clipPerson = ({ name, email, studentNumber, section }: Person): Person => ({
  name: clip(name, maxNameLength),
  email: clip(email, maxNameLength),
  studentNumber: clip(studentNumber, maxNameLength),
  section,
});

/**
 * Removes a number format from an ID, and the "#" that Brightspace's exports put before it. For
 * example, #20,270,101.00 becomes 20270101.
 */
function stripNumberFormat(marked: string): string {
  const cell = isFormulaError(marked) ? marked : marked.replace(/^#/, "");
  // This matches digits, perhaps in groups of three, before an optional ".0" or ".00".
  const integer = /^(\d+|\d{1,3}(?:[., ']\d{3})+)(?:[.,]00?)?$/.exec(cell)?.[1];
  return integer === undefined ? cell : integer.replace(/\D/g, "");
}

const summaryLabel = /^(points possible|total|sum|合计|总计|小计)(\P{L}|$)/iu;

function readStudent(columns: readonly ColumnKind[], cell: (kind: ColumnKind) => string): Student {
  // The replacement extracts the address from "mailto:ada@example.org" or "Ada <ada@example.org>".
  const email = cell("email")
    .toLowerCase()
    .replace(/^mailto:|^.*<|>$/g, "");
  const studentNumber = stripNumberFormat(cell("studentNumber"));
  const name = tidyName(cell("name")) || joinName(cell("givenName"), cell("familyName"));
  // Canvas exports all of a student's sections in one cell. So a long value is not an error, and is
  // shortened below.
  const section = cell("section");
  const person = {
    name: name || makeStandInName({ email, studentNumber }),
    email,
    studentNumber,
    section: section.length > maxNameLength ? `${clip(section, maxNameLength - 1)}…` : section,
  };
  // A very long value or a line break suggests an unclosed quote, which pulls the following lines
  // of the file into one cell.
  if (Object.values(person).some((value) => value.length > maxNameLength || value.includes("\n")))
    return { ...person, problem: "malformed" };
  if (email && !isEmail(email)) return { ...person, problem: "bad-email" };
  // A spreadsheet shows a long ID as 2.02701E+11, and its last digits are then lost.
  if (/^\d([.,]\d+)?e\+\d+$/i.test(studentNumber)) return { ...person, problem: "rounded-number" };
  // This rejects the rows under a list that are not students, such as totals and signatures.
  if (!isStudent({ name, email, studentNumber }, columns))
    return { ...person, problem: "unidentified" };
  return person;
}

/** Whether a row identifies somebody. Only in a list without IDs and addresses is a name enough. */
function isStudent(
  { name, email, studentNumber }: Omit<Person, "section">,
  columns: readonly ColumnKind[],
): boolean {
  if (!columns.some(isIdentifyingColumn)) return name !== "" && !summaryLabel.test(name);
  if (email !== "") return true;
  if (!/^[\w./-]+$/.test(studentNumber)) return false;
  // A word without a digit counts as an ID only next to a name.
  return name !== "" || /\d/.test(studentNumber);
}
