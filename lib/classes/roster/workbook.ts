import { strFromU8, unzipSync, zipSync } from "fflate";
import readWorkbook from "read-excel-file/universal";
import { Problem } from "@/lib/i18n/problem";

/** A small archive can unpack to gigabytes, or describe a sheet with billions of empty cells. */
const maxXmlBytes = 30_000_000;
const maxCells = 3_000_000;

export const isWorkbook = (bytes: Uint8Array): boolean =>
  bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3;

/** The sheets of an .xlsx file, with every cell as text. */
export async function readSheets(bytes: Uint8Array): Promise<{ name: string; rows: string[][] }[]> {
  try {
    // Numbers stay as they are written, so that long IDs keep all their digits.
    const sheets = await readWorkbook(new Blob([checkedArchive(bytes)]), {
      parseNumber: (text) => text,
    });
    return sheets.map(({ sheet, data }) => ({
      name: sheet,
      rows: data.map((row) =>
        row.map((cell) =>
          cell instanceof Date ? cell.toISOString().slice(0, 10) : String(cell ?? ""),
        ),
      ),
    }));
  } catch (error) {
    throw error instanceof Problem
      ? error
      : Object.assign(new Problem("roster-unreadable"), { cause: error });
  }
}

/** The archive's XML files, packed again once their sizes have been checked. */
function checkedArchive(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  let [size, cells] = [0, 0];
  const files = unzipSync(bytes, {
    filter({ name, originalSize }) {
      if (!/\.(xml|rels)$/.test(name)) return false;
      if ((size += originalSize) > maxXmlBytes) throw new Problem("roster-too-large");
      return true;
    },
  });
  for (const file of Object.values(files)) cells += areaOf(strFromU8(file, true));
  if (!(cells <= maxCells)) throw new Problem("roster-too-large");
  return new Uint8Array(zipSync(files, { level: 0 }));
}

/** The number of cells from A1 to a sheet's last row and column. NaN if a position is malformed. */
function areaOf(xml: string): number {
  let [row, column, width] = [0, 0, 1];
  if (!xml.includes("sheetData")) return 0;
  for (const [, tag, attributes = ""] of xml.matchAll(/<(?:\w+:)?(row|c)(?=[\s/>])([^<>]*)>/g)) {
    const position = /\br\s*=\s*["']([^"']*)/.exec(attributes)?.[1];
    const [, letters = "", digits] = /^([A-Z]*)(\d+)$/.exec(position ?? "") ?? [];
    if (position !== undefined) row = Math.max(row, Number(digits));
    else if (tag === "row") row += 1;
    const index = [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
    column = tag === "row" ? 0 : index || column + 1;
    // An empty cell that is only formatted takes no room.
    if (!attributes.endsWith("/")) width = Math.max(width, column);
  }
  return row * width;
}
