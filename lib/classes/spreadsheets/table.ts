/** Detects a file's format, and reads its rows and cells. */
import Papa from "papaparse";
import { decodeFile } from "@/lib/i18n/decode";
import { Problem } from "@/lib/i18n/problem";
import { cleanCell } from "./cell-text";
import { guessLayout, sampleRows } from "./columns";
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
  if (isWorkbook(bytes))
    try {
      return { encoding: "XLSX", sheets: readWorkbook(bytes, view) };
    } catch (error) {
      if (error instanceof Problem) throw error;
      throw new Problem("roster-unreadable", { reason: String(error).slice(0, 200) });
    }
  const decoded = decodeFile(bytes);
  // Control characters mean a binary file, such as an old Excel workbook.
  if (!decoded || /[\0-\x08]/.test(decoded.text)) throw new Problem("roster-unreadable");
  const { text, encoding } = decoded;
  return { encoding, sheets: isHtml(text) ? readHtml(text, view) : [readDelimited(text, view)] };
}

function readDelimited(original: string, { maxColumns }: View): StoredSheet {
  const written = original.replace(/\r+\n?/g, "\n");
  const text = written.normalize("NFKC");
  const split = (delimiter: string, preview: number, source = text) =>
    // People who type a list put a space after the comma, also before a quote.
    Papa.parse<string[]>(source.replaceAll(`${delimiter} "`, `${delimiter}"`), {
      delimiter,
      newline: "\n",
      preview,
    }).data;
  const sample = (delimiter: string) =>
    split(delimiter, sampleRows).map((row) => row.slice(0, maxColumns).map(cleanCell));
  // The first one wins a tie. Between tabs or semicolons, a comma can be part of a name or a number.
  const firstLines = text.split("\n", sampleRows).filter(Boolean);
  const isInMostLines = (delimiter: string) =>
    firstLines.filter((line) => line.includes(delimiter)).length * 2 > firstLines.length;
  const preferred = ["\t", ";"].filter(isInMostLines);
  const { delimiter, columns } = [...new Set([...preferred, ",", ";", "\t", "|"])]
    .map((each) => ({ delimiter: each, ...guessLayout(sample(each)) }))
    .reduce((best, next) => (next.score > best.score ? next : best));
  const lines = [];
  let extraColumns = 0;
  const rows = split(delimiter, 0);
  const writtenRows = written === text ? rows : split(delimiter, 0, written);
  for (const [index, row] of rows.entries()) {
    // A full-width comma separates the cells of a typed list. In a row that already has all its
    // cells, it is punctuation.
    const writtenRow = writtenRows.length === rows.length ? writtenRows[index]! : row;
    const cells = writtenRow.length >= columns.length ? writtenRow : row;
    const width = cells.findLastIndex(Boolean) + 1;
    if (width === 0) continue;
    extraColumns = Math.max(extraColumns, width - maxColumns);
    if (lines.push({ line: index + 1, cells: cells.slice(0, maxColumns) }) > maxLines)
      throw new Problem("roster-too-large");
  }
  const table = { lines, hiddenRows: 0, hiddenColumns: 0, extraColumns };
  return { name: "", isHidden: false, isActive: true, delimiter, table };
}
