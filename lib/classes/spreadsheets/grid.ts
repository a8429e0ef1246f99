/** A sheet as a file stores it, and the table that a spreadsheet program shows for it. */
import { Problem } from "@/lib/i18n/problem";

export interface Cell {
  readonly text: string;
  readonly isStruckOut?: boolean;
  /** The stored number, which the cell's format may round or hide. */
  readonly number?: string | undefined;
}

/** The part of a sheet to read. */
export interface View {
  readonly includeHidden: boolean;
  readonly maxColumns: number;
}

/** Both ends are included. */
export interface CellRange {
  readonly top: number;
  readonly left: number;
  readonly bottom: number;
  readonly right: number;
}

export interface Line {
  /** The row's number as a spreadsheet program shows it, counted from 1. */
  readonly line: number;
  readonly cells: readonly string[];
  /** The indexes of the cells whose text is struck out. */
  readonly struckOut?: readonly number[];
  /** The {@link Cell.number} of each cell. */
  readonly numbers?: readonly (string | undefined)[];
}

export interface Table {
  readonly lines: readonly Line[];
  /** These counts include only rows and columns with content. */
  readonly hiddenRows: number;
  readonly hiddenColumns: number;
  /** The number of columns that were dropped because they exceed {@link View.maxColumns}. */
  readonly extraColumns: number;
}

/** The number of rows that all merged ranges of a sheet may span together. */
const maxMergedRows = 1_500_000;
/** No spreadsheet program has more columns. */
const lastColumn = 16_384;

/**
 * Holds a sheet's cells. It stores only those with content, so cells that are far apart need no
 * extra memory. Rows and columns count from 1.
 */
export class Grid {
  readonly #rows = new Map<number, Map<number, Cell>>();
  readonly #merges: CellRange[] = [];
  readonly #hiddenRows = new Set<number>();
  readonly #hiddenColumns: (readonly [first: number, last: number])[] = [];

  set(row: number, column: number, cell: Cell): void {
    if (column > lastColumn) throw new Problem("roster-too-large");
    if (cell.text.trim() === "" && cell.number === undefined) return;
    if (!this.#rows.has(row)) this.#rows.set(row, new Map());
    this.#rows.get(row)!.set(column, cell);
  }

  merge(range: CellRange): void {
    this.#merges.push(range);
  }

  hideRow(row: number): void {
    this.#hiddenRows.add(row);
  }

  hideColumns(first: number, last: number): void {
    this.#hiddenColumns.push([first, last]);
  }

  /**
   * Returns the rows and columns that have content. Call it once, after the sheet has been read.
   */
  toTable({ includeHidden, maxColumns }: View): Table {
    const isHidden = (column: number) =>
      this.#hiddenColumns.some(([first, last]) => first <= column && column <= last);
    this.#spreadMerges((column) => includeHidden || !isHidden(column));
    const allRows = [...this.#rows].filter(([, cells]) => cells.size > 0).sort(([a], [b]) => a - b);
    const visibleRows = allRows.filter(([line]) => !this.#hiddenRows.has(line));
    const rows = includeHidden ? allRows : visibleRows;
    const used = new Set<number>();
    for (const [, cells] of rows) for (const column of cells.keys()) used.add(column);
    const allColumns = [...used].sort((a, b) => a - b);
    const visibleColumns = allColumns.filter((column) => !isHidden(column));
    const wanted = includeHidden ? allColumns : visibleColumns;
    const columns = wanted.slice(0, maxColumns);
    return {
      lines: rows.map(([line, cells]) => ({
        line,
        cells: columns.map((column) => cells.get(column)?.text ?? ""),
        numbers: columns.map((column) => cells.get(column)?.number),
        struckOut: columns.flatMap((column, at) => (cells.get(column)?.isStruckOut ? [at] : [])),
      })),
      hiddenRows: allRows.length - visibleRows.length,
      hiddenColumns: allColumns.length - visibleColumns.length,
      extraColumns: wanted.length - columns.length,
    };
  }

  /**
   * A merged range shows the text of its first cell, and hides its other cells. This copies that
   * text to each row of the range that has other content. For example, a section's name that is
   * merged down the side of a list is copied to each student's row.
   */
  #spreadMerges(isShown: (column: number) => boolean): void {
    let lastRow = 0;
    for (const row of this.#rows.keys()) lastRow = Math.max(lastRow, row);
    let spannedRows = 0;
    for (const range of this.#merges) {
      const bottom = Math.min(range.bottom, lastRow);
      spannedRows += Math.max(0, bottom - range.top);
      if (spannedRows > maxMergedRows) throw new Problem("roster-too-large");
      this.#spreadMerge({ ...range, bottom }, isShown);
    }
  }

  #spreadMerge(range: CellRange, isShown: (column: number) => boolean): void {
    const { top, left, bottom, right } = range;
    const first = this.#rows.get(top)?.get(left);
    // The text goes into the range's first column that is not hidden.
    let shownIn = left;
    while (shownIn < right && !isShown(shownIn)) shownIn++;
    for (let row = top; row <= bottom; row++) {
      const cells = this.#rows.get(row);
      if (!cells) continue;
      for (const column of cells.keys())
        if (left <= column && column <= right) cells.delete(column);
      const getsText = row === top || cells.size > 0;
      if (first && getsText) cells.set(shownIn, first);
    }
  }
}

export interface StoredSheet {
  /** Empty unless the file is a workbook. */
  readonly name: string;
  readonly isHidden: boolean;
  /** Whether the workbook opens on this sheet. */
  readonly isActive: boolean;
  /** The character between the cells of a text file. */
  readonly delimiter?: string;
  readonly table: Table;
}
