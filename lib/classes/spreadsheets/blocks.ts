/** Splits a sheet into blocks: each is one list of students, under one header row. */
import { cleanCell } from "./cell-text";
import {
  type ColumnKind,
  columnsByHeading,
  guessLayout,
  isRole,
  knownCount,
  looksLikeStudentNumber,
} from "./columns";
import type { Line } from "./grid";
import { isEmail } from "../basics/person";

export interface CleanLine extends Line {
  /**
   * The cells as they were written. Cleaning turns Chinese punctuation into ASCII, so free text
   * such as a comment is read from here.
   */
  readonly written: readonly string[];
}

/** The rows under one header. */
export interface Block {
  readonly header: readonly string[] | undefined;
  readonly columns: readonly ColumnKind[];
  readonly rows: readonly (CleanLine & { readonly aboveHeader: boolean })[];
}

/**
 * Cleans a sheet's cells, and starts a new block at each header that differs from the first. A
 * repetition of the first header, as on each page of a printed list, does not start a block.
 */
export function blocksOf(stored: readonly Line[]): Block[] {
  const lines = stored
    .map((line) => ({ ...line, written: line.cells, cells: line.cells.map(cleanCell) }))
    .filter(({ cells }) => cells.some(Boolean));
  const { header: firstHeader } = guessLayout(lines.map(({ cells }) => cells));
  const firstCells = lines[firstHeader]?.cells;

  function startsBlock(cells: readonly string[], at: number): boolean {
    if (at === 0) return true;
    if (at <= firstHeader) return false;
    const repeatsFirstHeader = cells.join() === firstCells?.join();
    return !repeatsFirstHeader && isHeader(cells, firstCells ?? []);
  }
  const starts = lines.flatMap(({ cells }, at) => (startsBlock(cells, at) ? [at] : []));
  return starts
    .map((start, index) => toBlock(lines.slice(start, starts[index + 1])))
    .filter(({ rows }) => rows.length > 0);
}

/** Whether a row is the header of a further list. */
function isHeader(cells: readonly string[], firstHeader: readonly string[]): boolean {
  const knownHeadings = knownCount(columnsByHeading(cells));
  if (knownHeadings === 0) return false;
  if (knownHeadings > 1) return true;
  // One known heading is weak evidence, but a list of scores may have no more, as in "Name, Score".
  // So the row is a header if the first header also has just one known heading, with the same text.
  const firstKinds = columnsByHeading(firstHeader);
  if (knownCount(firstKinds) !== 1) return false;
  const at = firstKinds.findIndex((kind) => kind !== "ignore");
  const known = firstHeader[at]!;
  // "Student" must also be in the same column. Elsewhere, it is more likely a person's role.
  return isRole(known) ? cells[at] === known : cells.includes(known);
}

const looksLikeStudent = (cells: readonly string[]): boolean =>
  cells.some((cell) => isEmail(cell) || looksLikeStudentNumber(cell));

function toBlock(lines: readonly CleanLine[]): Block {
  const layout = guessLayout(lines.map(({ cells }) => cells));
  const header = lines[layout.header]?.cells;
  const rows = lines
    .map((line, at) => ({ ...line, aboveHeader: at < layout.header }))
    .filter(({ cells }) => cells.join() !== header?.join())
    // Rows above the header are usually titles, and are dropped. One that looks like a student is
    // kept, so that the preview can report it as a problem.
    .filter(({ cells, aboveHeader }) => !aboveHeader || looksLikeStudent(cells));
  return { header, columns: layout.columns, rows };
}
