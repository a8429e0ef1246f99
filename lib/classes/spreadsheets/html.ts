/**
 * Reads an HTML table, which many school systems export under the extension .xls. It also reads
 * Excel 2003's XML format, which has a similar structure, and whose attributes start with `ss:`.
 */
import { Parser } from "htmlparser2";
import { Problem } from "@/lib/i18n/problem";
import { Grid, type StoredSheet, type View } from "./grid";
import { maxColumns, maxNesting, maxSheets } from "./limits";

type Attributes = Readonly<Record<string, string | undefined>>;

export const isHtml = (text: string): boolean => /^\s*</.test(text) && /<table\b/i.test(text);

const rowTags = new Set(["tr", "row"]);
const cellTags = new Set(["td", "th", "cell"]);
/** The text in these elements is not shown as a part of their cell. */
const unshownTags = new Set(["script", "style", "comment", "rt", "rp", "phonetictext"]);

const isHidden = (attributes: Attributes) =>
  attributes.hidden !== undefined ||
  attributes["ss:hidden"] === "1" ||
  /display: *none/i.test(attributes.style ?? "");

/** Places the rows and cells of one sheet, which come without their positions. */
class SheetBuilder {
  readonly grid = new Grid();
  readonly name: string;
  isHidden = false;
  #row = 0;
  #column = 0;
  #declaredColumns = 0;
  /** By column: the last row that a cell from above covers. */
  readonly #coveredUntil: number[] = [];
  /** The columns that have a hidden cell, and those that have a visible one. */
  readonly #hiddenCells = new Set<number>();
  readonly #shownCells = new Set<number>();

  constructor(name = "") {
    this.name = name;
  }

  declareColumns(attributes: Attributes): void {
    const first = readInteger(attributes, "ss:index") || this.#declaredColumns + 1;
    const span = readSpan(attributes, "span", "ss:span");
    this.#declaredColumns = first + span - 1;
    if (isHidden(attributes)) this.grid.hideColumns(first, this.#declaredColumns);
  }

  startRow(attributes: Attributes): void {
    this.#row = Math.max(this.#row + 1, readInteger(attributes, "ss:index"));
    this.#column = 0;
    if (isHidden(attributes)) this.grid.hideRow(this.#row);
  }

  addCell(text: string, attributes: Attributes): void {
    const top = this.#row;
    // A cell follows the previous one, unless it names a later column or a taller cell covers it.
    let left = Math.max(this.#column + 1, readInteger(attributes, "ss:index"));
    while ((this.#coveredUntil[left] ?? -1) >= top) left++;
    const width = readSpan(attributes, "colspan", "ss:mergeacross");
    const height = readSpan(attributes, "rowspan", "ss:mergedown");
    const right = left + Math.min(width, maxColumns) - 1;
    const bottom = top + height - 1;
    this.grid.set(top, left, { text });
    if (isHidden(attributes)) this.#hiddenCells.add(left);
    else if (width === 1 && text.trim() !== "") this.#shownCells.add(left);
    if (height > 1 || width > 1) this.grid.merge({ top, left, bottom, right });
    if (height > 1) for (let at = left; at <= right; at++) this.#coveredUntil[at] = bottom;
    this.#column = right;
  }

  finish(view: View, isActive: boolean): StoredSheet {
    // A web page hides a column by hiding each of its cells.
    for (const column of this.#hiddenCells)
      if (!this.#shownCells.has(column)) this.grid.hideColumns(column, column);
    const { name, isHidden } = this;
    return { name, isHidden, isActive, table: this.grid.toTable(view) };
  }
}

/**
 * The number of rows or columns that an element covers. Excel's attribute counts only the further
 * ones.
 */
function readSpan(attributes: Attributes, htmlName: string, excelName: string): number {
  const span = readInteger(attributes, htmlName);
  return span > 0 ? span : readInteger(attributes, excelName) + 1;
}

/** Reads an attribute as a whole number, which is 0 if it is missing or invalid. */
function readInteger(attributes: Attributes, name: string): number {
  const value = attributes[name] ?? "";
  return /^\s*\d{1,7}\s*$/.test(value) ? Number(value) : 0;
}

export function readHtml(html: string, view: View): StoredSheet[] {
  const sheets = [new SheetBuilder()];
  const parents: string[] = [];
  let activeSheet = 0;
  let cell: { text: string; attributes: Attributes; depth: number } | undefined;
  const parser = new Parser(
    {
      onopentag(tag, attributes) {
        const sheet = sheets.at(-1)!;
        parents.push(tag);
        if (parents.length > maxNesting) throw new Problem("roster-unreadable");
        if (tag === "worksheet") sheets.push(new SheetBuilder(attributes["ss:name"]));
        else if (tag === "col" || tag === "column") sheet.declareColumns(attributes);
        else if (rowTags.has(tag)) sheet.startRow(attributes);
        else if (cellTags.has(tag)) cell = { text: "", attributes, depth: parents.length };
        else if (tag === "br" && cell) cell.text += " ";
        if (sheets.length > maxSheets) throw new Problem("roster-too-large");
      },
      ontext(text) {
        if (cell && !parents.slice(cell.depth).some((tag) => unshownTags.has(tag)))
          cell.text += text.replace(/\s+/g, " ");
        else if (parents.at(-1) === "visible") sheets.at(-1)!.isHidden = text.includes("Hidden");
        else if (parents.at(-1) === "activesheet") activeSheet = Number(text);
      },
      onclosetag(tag) {
        parents.pop();
        if (!cellTags.has(tag) || !cell) return;
        sheets.at(-1)!.addCell(cell.text, cell.attributes);
        cell = undefined;
      },
    },
    { recognizeSelfClosing: true, recognizeCDATA: true },
  );
  parser.end(html);
  // The first entry holds what is outside of any worksheet.
  const shown = sheets.length > 1 ? sheets.slice(1) : sheets;
  return shown.map((sheet, index) => sheet.finish(view, index === activeSheet));
}
