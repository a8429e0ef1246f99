import { maxNameLength } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import {
  type ColumnKind,
  columnsByHeading,
  countLookalikes,
  guessLayout,
  knownCount,
  listCount,
  looksLikeStudentNumber,
} from "./columns";
import { isEmail, joinName, type Person, tidyName } from "./person";
import { maxRows, readTables, type Sheet } from "./table";

export type RowProblem =
  | "bad-email"
  | "rounded-number"
  | "unidentified"
  | "malformed"
  | "above-header"
  | "duplicate"
  | "conflict";

export interface RosterRow extends Person {
  /** As a spreadsheet numbers it. */
  readonly line: number;
  /** Set if the workbook has several sheets. */
  readonly sheet?: string;
  readonly problem?: RowProblem;
}

export interface RosterColumn {
  readonly label: string;
  readonly kind: ColumnKind;
  /** For an ignored column: how many of its cells look like students. */
  readonly lookalikes: number;
}

export interface Roster {
  readonly encoding: string;
  /** Of the first list. Later lists with other headings are read by their own. */
  readonly columns: readonly RosterColumn[];
  /** The number of lists side by side. */
  readonly lists: number;
  readonly rows: readonly RosterRow[];
}

type Cells = readonly string[];

/** The rows under one header. */
interface Block {
  readonly header: Cells | undefined;
  readonly columns: readonly ColumnKind[];
  readonly rows: readonly { cells: Cells; line: number; sheet?: string; aboveHeader: boolean }[];
}

/** @param chosen what the instructor says the columns mean, in place of our guess */
export async function parseRoster(
  bytes: Uint8Array,
  chosen?: readonly ColumnKind[],
): Promise<Roster> {
  const { encoding, sheets } = await readTables(bytes);
  const blocks = sheets.flatMap(blocksOf).filter(({ rows }) => rows.length > 0);
  const [first] = blocks;
  if (!first) throw new Problem("roster-empty");
  const columns = chosen ?? first.columns;
  const likeFirst = ({ header }: Block) => header?.join() === first.header?.join();
  const rows = blocks.flatMap((block) =>
    block.rows.flatMap(({ cells, aboveHeader, ...place }) =>
      readStudents(cells, likeFirst(block) ? columns : block.columns).map((student): RosterRow => ({
        ...place,
        ...student,
        ...(aboveHeader && { problem: "above-header" }),
      })),
    ),
  );
  if (rows.length > maxRows) throw new Problem("roster-too-large");
  const body = blocks.filter(likeFirst).flatMap((block) => block.rows.map(({ cells }) => cells));
  return {
    encoding,
    columns: columns.map((kind, index) => ({
      kind,
      label: (first.header ?? body[0])?.[index]?.slice(0, 40) ?? "",
      lookalikes: kind === "ignore" ? countLookalikes(body, index) : 0,
    })),
    lists: listCount(columns),
    rows,
  };
}

/** Splits a sheet at each header. Printed lists repeat theirs on every page, and a second list may have another. */
function blocksOf({ name, rows }: Sheet): Block[] {
  const lines = rows
    .map((cells, index) => ({ cells, line: index + 1, ...(name && { sheet: name }) }))
    .filter(({ cells }) => cells.some(Boolean));
  const { header: firstHeader } = guessLayout(lines.map(({ cells }) => cells));
  const heading = lines[firstHeader]?.cells.join();
  const starts = lines.flatMap(({ cells }, at) =>
    at === 0 ||
    (at > firstHeader && cells.join() !== heading && knownCount(columnsByHeading(cells)) > 1)
      ? [at]
      : [],
  );
  return starts.map((start, index) => {
    const part = lines.slice(start, starts[index + 1]);
    const layout = guessLayout(part.map(({ cells }) => cells));
    const header = part[layout.header]?.cells;
    const body = part
      .map((line, at) => ({ ...line, aboveHeader: at < layout.header }))
      .filter(({ cells }) => cells.join() !== header?.join())
      // Titles are left out. A row that looks like a student is reported.
      .filter(
        ({ cells, aboveHeader }) =>
          !aboveHeader || cells.some((cell) => isEmail(cell) || looksLikeStudentNumber(cell)),
      );
    return { header, columns: layout.columns, rows: body };
  });
}

/** One student for each of the lists side by side. They share a section column. */
function readStudents(cells: Cells, columns: readonly ColumnKind[]): Omit<RosterRow, "line">[] {
  const lists = listCount(columns);
  const students = Array.from({ length: lists }, (_, list) =>
    readStudent(columns, (kind) => {
      const ofKind = columns.flatMap((each, at) => (each === kind ? [cells[at] ?? ""] : []));
      return ofKind[list] ?? ofKind[0] ?? "";
    }),
  );
  // The last list is often shorter.
  const filled = students.filter(({ name }) => name !== "");
  // An unquoted comma shifts the cells.
  const shifted = cells.slice(columns.length).some(Boolean);
  return (filled.length > 0 ? filled : students.slice(0, 1)).map((student) =>
    shifted ? { ...student, problem: "malformed" } : student,
  );
}

/** Undoes a spreadsheet's number format and Brightspace's prefix: #20,270,101.00 is the ID 20270101. */
function plainNumber(marked: string): string {
  const cell = marked.replace(/^#/, "");
  return /^(\d+|\d{1,3}(?:[., ']\d{3})+)(?:[.,]00?)?$/.exec(cell)?.[1]?.replace(/\D/g, "") ?? cell;
}

const summaryLabel = /^(points possible|total|sum|合计|总计|小计)(\P{L}|$)/iu;

function readStudent(
  columns: readonly ColumnKind[],
  cell: (kind: ColumnKind) => string,
): Omit<RosterRow, "line"> {
  const email = cell("email")
    .toLowerCase()
    .replace(/^mailto:|^.*<|>$/g, "");
  const studentNumber = plainNumber(cell("studentNumber"));
  const name = tidyName(cell("name")) || joinName(cell("givenName"), cell("familyName"));
  // Canvas lists all of a student's sections in one cell.
  const section = cell("section");
  const person = {
    name: name || email.split("@")[0] || studentNumber,
    email,
    studentNumber,
    section: section.length > maxNameLength ? `${section.slice(0, maxNameLength - 1)}…` : section,
  };
  // An unclosed quote swallows the following lines.
  if (Object.values(person).some((value) => value.length > maxNameLength || value.includes("\n")))
    return { ...person, problem: "malformed" };
  if (email && !isEmail(email)) return { ...person, problem: "bad-email" };
  if (/^\d([.,]\d+)?e\+\d+$/i.test(studentNumber)) return { ...person, problem: "rounded-number" };
  // Totals and signatures under the list end up here.
  const hasKeys = columns.includes("email") || columns.includes("studentNumber");
  const hasNumber = /^[\w./-]+$/.test(studentNumber) && (name !== "" || /\d/.test(studentNumber));
  const identified = hasKeys ? email || hasNumber : name && !summaryLabel.test(name);
  return identified ? person : { ...person, problem: "unidentified" };
}
