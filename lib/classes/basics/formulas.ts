/** An apostrophe keeps a spreadsheet from running exported text as a formula. */

/** In some regions, Excel splits a line at semicolons, so text after one can start a cell too. */
const cellStart = "(^|;)";
const beforeFormula = '(?=[ "]*[=+\\-@＝＋－＠])';

export function escapeFormulas(text: string): string {
  return text.replace(/\s+/g, " ").replace(new RegExp(cellStart + beforeFormula, "g"), "$1'");
}

/** Removes the apostrophes that `escapeFormulas` added. */
export function unescapeFormulas(text: string): string {
  return text.replace(new RegExp(`${cellStart}'${beforeFormula}`, "g"), "$1");
}
