/** Cleans the text of a spreadsheet's cell. */
import { visibleText } from "@/lib/i18n/names";
import { maxCellLength } from "./limits";

/** Stands for a formula whose result the file does not contain. */
export const notCalculated = "#FORMULA!";

/** Whether a cell shows a formula's error in place of a value. Err:502 is LibreOffice's form. */
export const isFormulaError = (cell: string): boolean =>
  /^(#[A-Z][A-Z/0_]*[!?]|#GETTING_DATA|#{3,}|Err:\d{3})$/.test(cell);

/**
 * Removes invisible characters, and the tricks that keep Excel from dropping leading zeros. The
 * last three replacements turn `="007"` into `007`, `'007` into `007`, and a placeholder for no
 * value (`N/A`, `#N/A`, `NULL` or `-`) into the empty string.
 */
export function cleanCell(cell: string): string {
  if (cell === "") return cell;
  return cell
    .trim()
    .slice(0, maxCellLength)
    .normalize("NFKC")
    .split("\n")
    .map((line) => visibleText(line).replace(/\s+/g, " "))
    .join("\n")
    .trim()
    .replace(/^="(.*)"$/, "$1")
    .replace(/^'(?=[\d=+@-])/, "")
    .replace(/^(#?N\/A|NULL|-)$/, "");
}
