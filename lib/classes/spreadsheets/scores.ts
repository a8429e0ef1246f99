/**
 * Reads the students and their score cells from a file. It runs in a child process. A file has one
 * or more blocks, each of which is the rows under one header. A block can hold several lists of
 * students side by side. The instructor chooses columns in the first list, and the matching columns
 * of the other lists are found from those.
 */
import { clip, visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { unescapeFormulas } from "../basics/formulas";
import { type Criterion, maxCommentLength, pointsOfRubric } from "../basics/rubric";
import type { CleanLine } from "./blocks";
import { type ColumnKind, columnsByHeading, isIdentifyingColumn, listCount } from "./columns";
import { type FileChoices, type FileOutline, type PlacedBlock, readBlocks } from "./file";
import type { Line } from "./grid";
import { findIdentity, type Identity, identityKinds, isIdentified } from "./identity";
import { maxRows, maxScoreColumns } from "./limits";
import { readListedStudent, type RosterRow, type RowProblem } from "./roster";
import {
  type Candidate,
  type Mapping,
  parseMaximum,
  proposeMapping,
  readMaximum,
  type TargetColumn,
} from "./score-columns";

/** The instructor's choices in the preview. A missing one is guessed from the file. */
export interface ScoreChoices extends FileChoices {
  readonly target: TargetColumn;
  readonly mapping?: Mapping;
  readonly identity?: Identity;
}

export interface ScoreRow extends RosterRow {
  /** In the order of {@link Mapping.scores}. Null if this row's list lacks the column. */
  readonly scores: readonly (string | null)[];
  readonly comment: string;
  /** The row's list states a maximum that is neither the rubric's nor the first list's. */
  readonly hasOtherMaximum: boolean;
}

export interface FileColumn {
  readonly index: number;
  readonly heading: string;
  /** The first values in the column. */
  readonly sample: string;
  /** The points that the file says its scores are out of. */
  readonly maximum: number | undefined;
}

export interface ScoreFile extends FileOutline {
  /** The columns of the first list that could hold scores or comments. */
  readonly columns: readonly FileColumn[];
  readonly mapping: Mapping;
  /** The other columns of the first list: those that `identity` names. */
  readonly identityColumns: readonly FileColumn[];
  readonly identity: Identity;
  /** Empty while no column identifies the students. */
  readonly rows: readonly ScoreRow[];
}

const isIdentityKind = (kind: ColumnKind): boolean => kind !== "ignore" && kind !== "section";

/** Canvas and many instructors put the maximum points into a row under the header. */
const isMaximumRow = ({ cells }: Line): boolean =>
  /^(points possible|max(imum)? points|out of|满分)$/i.test(cells.find(Boolean) ?? "");

/** For each of the lists side by side, how many columns it is to the right of the first. */
function findOffsets(columns: readonly ColumnKind[]): number[] {
  const first = columns.findIndex(isIdentityKind);
  if (first < 0) return [0];
  const offsets = columns.flatMap((kind, at) => (kind === columns[first] ? at - first : []));
  return offsets.slice(0, listCount(columns));
}

/**
 * A column of short comments, or of 缺考 ("absent"), can be mistaken for names. So this keeps a
 * column of names only if its heading says so. Without a header, the column must come before the
 * IDs or e-mail addresses, or directly after them.
 */
function dropGuessedNames(block: PlacedBlock): PlacedBlock {
  const { header, columns } = block;
  // Without IDs or addresses, only the names can identify the students.
  if (!columns.some(isIdentifyingColumn)) return block;
  const afterIds = columns.findLastIndex(isIdentifyingColumn) + 1;
  const isName = header
    ? columnsByHeading(header).includes("name")
    : columns.indexOf("name") <= afterIds;
  if (isName) return block;
  return { ...block, columns: columns.map((kind) => (kind === "name" ? "ignore" : kind)) };
}

/** A heading can span several columns, whose own headings are then in a second row. */
function joinHeadings(block: PlacedBlock): PlacedBlock {
  const { header, columns } = block;
  const [first, ...rows] = block.rows;
  if (!header || !first || isMaximumRow(first)) return block;
  const hasStudent = columns.some((kind, at) => isIdentityKind(kind) && first.cells[at]);
  const fillsGap = header.some((heading, at) => !heading && first.cells[at]);
  if (hasStudent || !fillsGap) return block;
  const joined = header.map((heading, at) => {
    const lower = first.cells[at];
    if (!lower) return heading;
    const isRepeated = first.cells.indexOf(lower) !== first.cells.lastIndexOf(lower);
    const upper = header.slice(0, at + 1).findLast(Boolean);
    return isRepeated && upper ? `${upper} ${lower}` : lower;
  });
  return { ...block, rows, header: joined };
}

/** A workbook's format can show 7.5 as 8, so the stored number counts. */
const readCell = ({ numbers, cells }: Line, at: number): string => numbers?.[at] ?? cells[at] ?? "";

function readComment({ cells, written }: CleanLine, at: number | null): string {
  if (at === null || !cells[at]) return "";
  const text = unescapeFormulas(visibleText(written[at] ?? ""));
  return text.slice(0, maxCommentLength + 1);
}

/**
 * Whether a score with a decimal comma, such as an unquoted 8,5 in a CSV file, was split into two
 * cells. The signs are that the row has too many cells, or that the digits are in the comment
 * column.
 */
function isSplitAtComma(
  { columns, delimiter }: PlacedBlock,
  { cells }: Line,
  at: number | null,
  commentAt: number | null,
): boolean {
  if (delimiter !== "," || at === null) return false;
  if (!/^\d+,\d+$/.test(`${cells[at]},${cells[at + 1]}`)) return false;
  return cells.length > columns.length || commentAt === at + 1;
}

/** The columns of a block's first list, except for those without a heading or a value. */
function listColumns({ header, columns, rows }: PlacedBlock): Candidate[] {
  const body = rows.filter((row) => !row.aboveHeader && !isMaximumRow(row));
  // The first list ends where a second one starts.
  const width = findOffsets(columns)[1] ?? columns.length;
  return columns.slice(0, width).flatMap((_kind, index) => {
    const heading = header?.[index] ?? "";
    const values = body.map((row) => readCell(row, index)).filter(Boolean);
    const isEmpty = heading === "" && values.length === 0;
    return isEmpty ? [] : { index, heading, values };
  });
}

function findMaximum({ header, rows }: PlacedBlock, index: number): number | undefined {
  const maximumRow = rows.slice(0, 3).find(isMaximumRow);
  if (maximumRow) return parseMaximum(maximumRow.cells[index]);
  // Exports from Gradescope and Moodle have the maximum in the next column, in every row.
  if (/max(imum)? (points|grade)$|^满分$/i.test(header?.[index + 1] ?? ""))
    return parseMaximum(rows[0]?.cells[index + 1]);
  return readMaximum(header?.[index] ?? "");
}

/** Finds a column of the first list in another list, whose columns can be in another order. */
function locateColumn(
  first: PlacedBlock,
  block: PlacedBlock,
  offset: number,
  index: number | null,
): number | null {
  if (index === null) return null;
  const samePlace = index + offset;
  if (!block.header) {
    const hasSameLayout = block.columns.join() === first.columns.join();
    return hasSameLayout ? samePlace : null;
  }
  const heading = first.header?.[index];
  if (block.header[samePlace] === heading) return samePlace;
  // A heading in another place counts only if it is unique, and the block has a single list.
  const matches = block.header.flatMap((each, at) => (each === heading ? at : []));
  if (matches.length !== 1 || listCount(block.columns) !== 1) return null;
  return matches[0]!;
}

/**
 * Replaces a block's guessed identity with the one that the instructor chose for the first list.
 */
function applyIdentity(first: PlacedBlock, block: PlacedBlock, identity: Identity): PlacedBlock {
  const guessed = findIdentity(block.columns);
  const columns = block.columns.map((kind): ColumnKind => (isIdentityKind(kind) ? "ignore" : kind));
  for (const offset of findOffsets(block.columns)) {
    for (const kind of identityKinds) {
      if (identity[kind] === null) continue;
      // A later list with other headings keeps its own guess.
      const ownGuess = guessed[kind] === null ? null : guessed[kind] + offset;
      const index = locateColumn(first, block, offset, identity[kind]) ?? ownGuess;
      if (index !== null && index < columns.length) columns[index] = kind;
    }
  }
  return { ...block, columns };
}

/** The places of a list's scores and of its comment. Null if the list lacks the column. */
interface ListColumns {
  readonly scoresAt: readonly (number | null)[];
  readonly commentAt: number | null;
}

/**
 * Returns a problem with a row's position or its score cells. The caller reports it in preference
 * to a problem with the student's name, ID or e-mail address.
 */
function findRowProblem(
  block: PlacedBlock,
  row: PlacedBlock["rows"][number],
  { scoresAt, commentAt }: ListColumns,
): RowProblem | undefined {
  if (row.aboveHeader) return "above-header";
  if (row.struckOut?.some((at) => scoresAt.includes(at))) return "struck-out";
  if (scoresAt.some((at) => isSplitAtComma(block, row, at, commentAt))) return "malformed";
  return undefined;
}

/** Reads the rows of each of a block's lists. */
function readRows(
  first: PlacedBlock,
  block: PlacedBlock,
  mapping: Mapping,
  rubric: readonly Criterion[],
): ScoreRow[] {
  const hasOnlyTotal = mapping.scores.length !== rubric.length;
  const criteria = hasOnlyTotal ? [] : rubric;

  /** @param position the place in `mapping.scores` of the column that is at `at` in this block */
  function statesOtherMaximum(at: number | null, position: number): boolean {
    if (at === null) return false;
    const maximum = findMaximum(block, at);
    const points = criteria[position]?.points ?? pointsOfRubric(rubric);
    if (maximum === undefined || maximum === points) return false;
    // The preview already warns if the first list's maximum differs from the rubric's. So a row is
    // flagged only if its maximum also differs from the first list's.
    return maximum !== findMaximum(first, mapping.scores[position]!);
  }

  function readList(offset: number, list: number): ScoreRow[] {
    const scoresAt = mapping.scores.map((index) => locateColumn(first, block, offset, index));
    const commentAt = locateColumn(first, block, offset, mapping.comment);
    const hasOtherMaximum = scoresAt.some(statesOtherMaximum);
    return block.rows.flatMap((row) => {
      const student = readListedStudent(row, block.columns, list);
      const scores = scoresAt.map((at) => (at === null ? null : readCell(row, at)));
      const isEmpty = student.name === "" && !scores.some(Boolean);
      if (isEmpty || isMaximumRow(row)) return [];
      return {
        line: row.line,
        ...block.place,
        ...student,
        problem: findRowProblem(block, row, { scoresAt, commentAt }) ?? student.problem,
        scores,
        comment: readComment(row, commentAt),
        hasOtherMaximum,
      };
    });
  }

  return findOffsets(block.columns).flatMap(readList);
}

function describeColumn(block: PlacedBlock, { index, heading, values }: Candidate): FileColumn {
  return {
    index,
    heading: clip(heading, 80),
    sample: clip(values.slice(0, 3).join(" | "), 30),
    maximum: findMaximum(block, index),
  };
}

export function parseScoreFile(bytes: Uint8Array, choices: ScoreChoices): ScoreFile {
  const { target, identity: chosen } = choices;
  const { outline, blocks: stored } = readBlocks(bytes, choices, maxScoreColumns);
  const guessed = stored.map(dropGuessedNames).map(joinHeadings);
  const blocks = chosen ? guessed.map((each) => applyIdentity(guessed[0]!, each, chosen)) : guessed;
  const [first] = blocks;
  const identity = findIdentity(first?.columns ?? []);
  if (!first) {
    const mapping = proposeMapping([], target);
    return { ...outline, columns: [], mapping, identityColumns: [], identity, rows: [] };
  }

  const all = listColumns(first);
  const identifying = all.filter(({ index }) => isIdentityKind(first.columns[index]!));
  const candidates = all.filter((column) => !identifying.includes(column));
  const mapping = choices.mapping ?? proposeMapping(candidates, target);
  const rows = isIdentified(identity)
    ? blocks.flatMap((block) => readRows(first, block, mapping, target.rubric))
    : [];
  if (rows.length > maxRows) throw new Problem("roster-too-large");
  const columns = candidates.map((column) => describeColumn(first, column));
  const identityColumns = identifying.map((column) => describeColumn(first, column));
  return { ...outline, columns, mapping, identityColumns, identity, rows };
}
