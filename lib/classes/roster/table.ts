import { Parser } from "htmlparser2";
import Papa from "papaparse";
import { visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { guessLayout, sampleRows } from "./columns";
import { decodeRoster } from "./decode";
import { isWorkbook, readSheets } from "./workbook";

export const maxRows = 10_000;
/** Columns to the right of these hold scores, in the exports that have so many. */
export const maxColumns = 60;

export interface Sheet {
  /** Set if the file has several sheets. */
  readonly name?: string;
  readonly rows: readonly (readonly string[])[];
}

/** Reads a workbook, an HTML table or delimited text into rows of clean cells. */
export async function readTables(
  bytes: Uint8Array,
): Promise<{ encoding: string; sheets: Sheet[] }> {
  if (isWorkbook(bytes)) {
    const sheets = (await readSheets(bytes))
      .map(({ name, rows }) => ({ name, rows: cleanRows(rows) }))
      .filter(({ rows }) => rows.some((row) => row.some(Boolean)));
    return {
      encoding: "XLSX",
      sheets: sheets.length > 1 ? sheets : sheets.map(({ rows }) => ({ rows })),
    };
  }
  const { text, encoding } = decodeRoster(bytes);
  const isHtml = /^\s*</.test(text) && /<table\b/i.test(text);
  return { encoding, sheets: [{ rows: cleanRows(isHtml ? htmlRows(text) : delimitedRows(text)) }] };
}

function delimitedRows(original: string): string[][] {
  const text = original.normalize("NFKC").replace(/\r+\n?/g, "\n");
  const split = (delimiter: string, preview: number) =>
    // People who type a list put a space after the comma, also before a quote.
    Papa.parse<string[]>(text.replaceAll(`${delimiter} "`, `${delimiter}"`), {
      delimiter,
      newline: "\n",
      preview,
    }).data;
  const { delimiter } = [",", ";", "\t", "|"]
    .map((each) => ({ delimiter: each, ...guessLayout(cleanRows(split(each, sampleRows))) }))
    .reduce((best, next) => (next.score > best.score ? next : best));
  return split(delimiter, 0);
}

/** Many school systems export an HTML table and call it .xls. Excel's XML format has rows and cells too. */
function htmlRows(html: string): string[][] {
  const rows: string[][] = [];
  let cell: string | undefined;
  let span = 1;
  const isCell = (tag: string) => ["td", "th", "cell"].includes(tag);
  new Parser({
    onopentag(tag, { colspan }) {
      if (tag === "tr" || tag === "row") rows.push([]);
      else if (isCell(tag)) [cell, span] = ["", Math.min(Number(colspan) || 1, maxColumns)];
      else if (tag === "br" && cell) cell += " ";
    },
    ontext(text) {
      if (cell !== undefined) cell += text.replace(/\s+/g, " ");
    },
    onclosetag(tag) {
      if (!isCell(tag) || cell === undefined) return;
      rows.at(-1)?.push(cell, ...Array.from({ length: span - 1 }, () => ""));
      cell = undefined;
    },
  }).end(html);
  return rows;
}

function cleanRows(rows: readonly string[][]): string[][] {
  // Titles, repeated headers and totals come on top of the students.
  if (rows.filter((row) => row.some(Boolean)).length > 2 * maxRows)
    throw new Problem("roster-too-large");
  return rows.map((row) => row.slice(0, maxColumns).map(cleanCell));
}

/** Removes invisible characters, and the tricks that keep Excel from dropping leading zeros. */
function cleanCell(cell: string): string {
  if (cell === "") return cell;
  return cell
    .normalize("NFKC")
    .split("\n")
    .map((line) => visibleText(line).replace(/\s+/g, " "))
    .join("\n")
    .trim()
    .replace(/^="(.*)"$/, "$1")
    .replace(/^'(?=[\d=+@-])/, "")
    .replace(/^(#?N\/A|NULL|-)$/, "");
}
