/** Detects a file's format, and reads its rows and cells. */
import Papa from "papaparse";
import { decodeFile } from "@/lib/i18n/decode";
import { Problem } from "@/lib/i18n/problem";
import { cleanCell } from "./cell-text";
import { guessLayout, type Layout, sampleRows } from "./columns";
import type { StoredSheet, View } from "./grid";
import { isHtml, readHtml } from "./html";
import { maxLines } from "./limits";
import { isWorkbook, readWorkbook } from "./xlsx/workbook";

interface Tables {
  readonly encoding: string;
  readonly sheets: readonly StoredSheet[];
}

/** Reads a workbook, an HTML table or delimited text. The cells are not cleaned yet. */
export function readTables(bytes: Uint8Array, view: View): Tables {
  if (isWorkbook(bytes)) {
    try {
      return { encoding: "XLSX", sheets: readWorkbook(bytes, view) };
    } catch (error) {
      if (error instanceof Problem) throw error;
      throw new Problem("roster-unreadable", { reason: String(error).slice(0, 200) });
    }
  }
  const decoded = decodeFile(bytes);
  // Control characters mean a binary file, such as an old Excel workbook.
  if (!decoded || /[\0-\x08]/.test(decoded.text)) throw new Problem("roster-unreadable");
  const { text, encoding } = decoded;
  return { encoding, sheets: isHtml(text) ? readHtml(text, view) : [readDelimited(text, view)] };
}

/** @param rowLimit the number of rows to read, or 0 for all of them */
function splitRows(text: string, delimiter: string, rowLimit = 0): string[][] {
  // People who type a list often put a space after the comma. The parser recognizes a quote only at
  // the very start of a cell, so a space before a quote is removed.
  const tidied = text.replaceAll(`${delimiter} "`, `${delimiter}"`);
  return Papa.parse<string[]>(tidied, { delimiter, newline: "\n", preview: rowLimit }).data;
}

/** Finds the delimiter under which the first rows look most like a list of students. */
function guessDelimiter(text: string, maxColumns: number): Layout & { delimiter: string } {
  const firstLines = text.split("\n", sampleRows).filter(Boolean);
  const isInMostLines = (delimiter: string) =>
    firstLines.filter((line) => line.includes(delimiter)).length * 2 > firstLines.length;
  // The first candidate wins a tie. Tabs and semicolons come first if most lines have them, because
  // the commas in such a file are probably parts of names or numbers.
  const preferred = ["\t", ";"].filter(isInMostLines);
  const candidates = new Set([...preferred, ",", ";", "\t", "|"]);
  const layouts = [...candidates].map((delimiter) => {
    const rows = splitRows(text, delimiter, sampleRows);
    const sample = rows.map((row) => row.slice(0, maxColumns).map(cleanCell));
    return { delimiter, ...guessLayout(sample) };
  });
  return layouts.reduce((best, next) => (next.score > best.score ? next : best));
}

function readDelimited(original: string, { maxColumns }: View): StoredSheet {
  const written = original.replace(/\r+\n?/g, "\n");
  // Normalizing turns full-width commas and semicolons into delimiters.
  const text = written.normalize("NFKC");
  const { delimiter, columns } = guessDelimiter(text, maxColumns);
  const rows = splitRows(text, delimiter);
  const writtenRows = written === text ? rows : splitRows(written, delimiter);
  const lines = [];
  let extraColumns = 0;
  for (const [index, row] of rows.entries()) {
    // A full-width comma (，) can be a delimiter in a list that was typed by hand, or punctuation in
    // a cell. If the row as written already has enough cells, it is taken as punctuation.
    const writtenRow = writtenRows.length === rows.length ? writtenRows[index]! : row;
    const cells = writtenRow.length >= columns.length ? writtenRow : row;
    const width = cells.findLastIndex(Boolean) + 1;
    if (width === 0) continue;
    extraColumns = Math.max(extraColumns, width - maxColumns);
    lines.push({ line: index + 1, cells: cells.slice(0, maxColumns) });
    if (lines.length > maxLines) throw new Problem("roster-too-large");
  }
  const table = { lines, hiddenRows: 0, hiddenColumns: 0, extraColumns };
  return { name: "", isHidden: false, isActive: true, delimiter, table };
}
