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
  /** By column: a merged cell's text, and the number of the last row that it covers. */
  const merged: ({ text: string; lastRow: number } | undefined)[] = [];
  let cell: { text: string; attributes: Record<string, string> } | undefined;
  const isCell = (tag: string) => ["td", "th", "cell"].includes(tag);
  /** Continues the cells from above, and pads the row to at least `length`. */
  function fill(row: string[], length = 0): void {
    while (row.length < maxColumns) {
      const above = merged[row.length];
      if (above && above.lastRow >= rows.length) row.push(above.text);
      else if (row.length < length) row.push("");
      else break;
    }
  }
  new Parser({
    onopentag(tag, attributes) {
      if (tag === "tr" || tag === "row") rows.push([]);
      else if (isCell(tag)) cell = { text: "", attributes };
      else if (tag === "br" && cell) cell.text += " ";
    },
    ontext(text) {
      if (cell) cell.text += text.replace(/\s+/g, " ");
    },
    onclosetag(tag) {
      const row = rows.at(-1);
      if (row && (tag === "tr" || tag === "row")) fill(row);
      if (!isCell(tag) || !cell || !row) return;
      const count = (name: string) => Number(cell?.attributes[name]) || 0;
      const width = Math.min(count("colspan") || count("ss:mergeacross") + 1, maxColumns);
      const lastRow = rows.length + (count("rowspan") || count("ss:mergedown") + 1) - 1;
      fill(row, count("ss:index") - 1);
      for (let at = 0; at < width && row.length < maxColumns; at++) {
        const text = at === 0 ? cell.text : "";
        merged[row.length] = { text, lastRow };
        row.push(text);
      }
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
