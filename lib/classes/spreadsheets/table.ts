/** Detects a file's format, and reads its rows and cells. */
import Papa from "papaparse";
import { listReadings } from "@/lib/i18n/decode";
import type { Locale } from "@/lib/i18n/locales";
import { clip, visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { cleanCell } from "./cell-text";
import { guessLayout, type Layout, sampleRows } from "./columns";
import type { StoredSheet, View } from "./grid";
import { isHtml, readHtml } from "./html";
import { maxLines } from "./limits";
import { isWorkbook, readWorkbook } from "./xlsx/workbook";

/** One way to read a file's bytes. */
export interface TextReading {
  readonly encoding: string;
  /** A few cells in which it differs from the others, such as a student's name. */
  readonly sample: string;
}

export interface EncodingChoices {
  /** The instructor's language, which decides the encodings that are likely. */
  readonly locale?: Locale;
  /** One of the file's readings, in place of the guess. */
  readonly encoding?: string;
}

interface Tables {
  readonly encoding: string;
  readonly readings: readonly TextReading[];
  readonly sheets: readonly StoredSheet[];
}

/** Reads a workbook, an HTML table or delimited text. The cells are not cleaned yet. */
export function readTables(bytes: Uint8Array, view: View, choices: EncodingChoices): Tables {
  if (isWorkbook(bytes)) {
    try {
      return { encoding: "XLSX", readings: [], sheets: readWorkbook(bytes, view) };
    } catch (error) {
      if (error instanceof Problem) throw error;
      throw new Problem("roster-unreadable", { reason: String(error).slice(0, 200) });
    }
  }
  const all = listReadings(bytes, choices.locale ?? "en");
  const decoded = all.find(({ encoding }) => encoding === choices.encoding) ?? all[0];
  // Control characters mean a binary file, such as an old Excel workbook.
  if (!decoded || /[\0-\x08]/.test(decoded.text)) throw new Problem("roster-unreadable");
  const { text, encoding } = decoded;
  const sheets = isHtml(text) ? readHtml(text, view) : [readDelimited(text, view)];
  const readings = all.map((each) => ({ encoding: each.encoding, sample: sampleOf(each.text) }));
  return { encoding, readings: readings.length > 1 ? readings : [], sheets };
}

/** The cells that are not ASCII, from a line in the middle, where there are no titles or totals. */
function sampleOf(text: string): string {
  const isBeyondAscii = (part: string) => /[^\0-\x7f]/.test(part);
  const lines = text.split(/[\r\n]/).filter(isBeyondAscii);
  const line = lines[Math.floor(lines.length / 2)] ?? "";
  const cells = line.split(/[,;\t"<>]/).filter(isBeyondAscii);
  return clip(visibleText(cells.slice(0, 3).join(" ")), 40);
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
