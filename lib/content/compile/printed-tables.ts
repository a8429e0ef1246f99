/** Finds the tables that a program such as kubectl prints, with columns that are aligned by spaces. */

export interface Cell {
  /** The value, and the spaces after it up to the column's width. */
  readonly text: string;
  /** The spaces that `text` lacks, because the line ends early. */
  readonly padding: string;
  /** The spaces between this column and the next. */
  readonly gap: string;
}

/** Headings in capitals, at least two spaces apart: `NAME   LAST SEEN   CPU(cores)`. */
const headingRow = /^(?=.* {2})[A-Z]{2}\S*(?: +[A-Z]{2}\S*)+$/;

/** The cells of each line that is a table's row, by the line's index. */
export function findTableRows(lines: readonly string[]): Map<number, Cell[]> {
  const rows = new Map<number, Cell[]>();
  for (const [first, heading] of lines.entries()) {
    if (!headingRow.test(heading)) continue;
    const starts = [...heading.matchAll(/(?<=^| {2})\S/g)].map(({ index }) => index);
    const table = new Map<number, string[]>();

    for (const [offset, line] of lines.slice(first).entries()) {
      if (offset > 0 && (line === "" || line.startsWith("$ ") || headingRow.test(line))) break;
      // Other lines, such as the "..." for omitted rows, stay as they are.
      const isAligned = starts.slice(1).every((start) => (line[start - 1] ?? " ") === " ");
      if (!isAligned || line.length <= starts[1]!) continue;
      const columns = starts.map((start, column) => line.slice(start, starts[column + 1]));
      table.set(first + offset, columns);
    }

    const widths = starts.map((_, column) =>
      Math.max(...[...table.values()].map((columns) => columns[column]!.trimEnd().length)),
    );
    for (const [index, columns] of table) {
      const cells = columns.map((text, column) => toCell(text, widths[column]!));
      rows.set(
        index,
        cells.filter(({ text }) => text !== ""),
      );
    }
  }
  return rows;
}

function toCell(text: string, width: number): Cell {
  const padding = " ".repeat(Math.max(0, width - text.length));
  return { text: text.slice(0, width), padding, gap: text.slice(width) };
}
