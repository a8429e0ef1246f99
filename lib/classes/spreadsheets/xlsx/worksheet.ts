/**
 * Reads the XML of one worksheet. `row` and `c` are a row and a cell. In a cell, `v` is the value,
 * `f` a formula and `is` an inline string.
 */
import { parseDate } from "numfmt";
import { notCalculated } from "../cell-text";
import { type Cell, type CellRange, Grid } from "../grid";
import { maxCellLength } from "../limits";
import { type Archive, type Attributes, isTrue } from "./archive";
import { formatExactly, formatNumber, formatText } from "./number-format";
import { RichText, unescapeText } from "./strings";
import { type CellStyle, defaultStyle } from "./styles";

/** The data that all sheets of a workbook share. */
export interface WorkbookContext {
  readonly strings: readonly Cell[];
  readonly styles: readonly CellStyle[];
  readonly countsFrom1904: boolean;
  /** Whether the file asks for its formulas to be calculated when it is opened. */
  readonly recalculates: boolean;
}

interface StoredCell {
  readonly type: string;
  readonly style: CellStyle;
  value: string;
  formula?: string;
  inline?: RichText;
}

export function readWorksheet(archive: Archive, part: string, context: WorkbookContext): Grid {
  const grid = new Grid();
  let row = 0;
  let column = 0;
  let showsZeros = true;
  /** The cell whose element is open. */
  let cell: StoredCell | undefined;

  function openRow({ r: position, hidden, customHeight, ht }: Attributes): void {
    // A row without a position follows the previous one.
    row = position ? parsePosition(`A${position}`)[0] : row + 1;
    column = 0;
    const hasNoHeight = isTrue(customHeight) && isZero(ht);
    // Filters and collapsed groups set `hidden` too.
    if (isTrue(hidden) || hasNoHeight) grid.hideRow(row);
  }

  function openCell({ r: position, s: styleIndex = "0", t: type = "n" }: Attributes): void {
    // A cell without a position follows the previous one.
    if (position) [row, column] = parsePosition(position);
    else column++;
    const style = context.styles[Number(styleIndex)] ?? defaultStyle;
    cell = { type, style, value: "" };
  }

  function openColumns({ hidden, width, min, max }: Attributes): void {
    if (isTrue(hidden) || isZero(width)) grid.hideColumns(Number(min), Number(max));
  }

  function open(tag: string, attributes: Attributes): void {
    if (cell) openInsideCell(cell, tag, attributes);
    else if (tag === "c") openCell(attributes);
    else if (tag === "row") openRow(attributes);
    else if (tag === "col") openColumns(attributes);
    else if (tag === "mergeCell") grid.merge(parseRange(attributes.ref ?? ""));
    else if (tag === "sheetView") showsZeros = isTrue(attributes.showZeros ?? "1");
  }

  archive.visit(part, {
    open,
    text(text, parents) {
      if (!cell) return;
      if (parents.at(-1) === "v") cell.value += text;
      else if (parents.at(-1) === "f") cell.formula += text;
      else cell.inline?.text(text, parents);
    },
    close(tag) {
      if (tag !== "c" || !cell) return;
      const content = contentOf(cell, context, showsZeros);
      const { text, number, isStruckOut = cell.style.isStruckOut } = content;
      // A line break only wraps the cell's text.
      grid.set(row, column, { text: text.replace(/[\r\n]+/g, " "), number, isStruckOut });
      cell = undefined;
    },
  });
  return grid;
}

const isZero = (value: string | undefined) => Number.parseFloat(value ?? "") === 0;

function openInsideCell(cell: StoredCell, tag: string, attributes: Attributes): void {
  if (tag === "f") cell.formula = "";
  else if (tag === "is") cell.inline = new RichText();
  else cell.inline?.open(tag, attributes);
}

/** Reads "A1:B2", or a single position. */
function parseRange(range: string): CellRange {
  const [from = "", to = from] = range.split(":");
  const [top, left] = parsePosition(from);
  const [bottom, right] = parsePosition(to);
  return { top, left, bottom, right };
}

function parsePosition(position: string): [row: number, column: number] {
  const [, letters, digits] = /^\$?([A-Z]{1,3})\$?(\d{1,7})$/.exec(position.toUpperCase()) ?? [];
  if (!letters) throw new Error(`"${position.slice(0, 20)}" is not the position of a cell`);
  // The letters are a number in base 26, in which A is 1.
  const column = [...letters].reduce((sum, each) => sum * 26 + each.charCodeAt(0) - 64, 0);
  return [Number(digits), column];
}

function contentOf(cell: StoredCell, context: WorkbookContext, showsZeros: boolean): Cell {
  const { type, formula, style } = cell;
  const value = cell.value.trim();
  const applyTextFormat = (content: Cell): Cell => ({
    ...content,
    // One character beyond the limit is kept, so that later code can tell that the text is too
    // long.
    text: content.text && formatText(content.text.slice(0, maxCellLength + 1), style.format),
  });
  if (cell.inline) return applyTextFormat(cell.inline.toCell());
  // Libraries that generate workbooks do not calculate formulas. They store no result, or store 0
  // and ask the spreadsheet program to recalculate. An empty value is a real result only for the
  // type "str", which is a formula that returns text.
  const lacksResult = value === "" && type !== "str";
  const hasPlaceholder = value === "0" && context.recalculates;
  if (formula !== undefined && (lacksResult || hasPlaceholder)) {
    // A formula such as ="007" needs no calculation.
    const quotedText = /^=?"([^"]*)"$/.exec(formula)?.[1];
    return { text: quotedText ?? notCalculated };
  }
  if (value === "") return { text: "" };
  // The types are: s, a shared string; b, a boolean; e, an error; d, an ISO date; n, a number.
  switch (type) {
    case "s": {
      const shared = context.strings[Number(value)];
      if (!shared) throw new Error(`The shared string ${value.slice(0, 20)} is missing`);
      return applyTextFormat(shared);
    }
    case "b":
      return { text: isTrue(value) ? "TRUE" : "FALSE" };
    case "e":
      return { text: value };
    case "d": {
      const date = parseDate(value.replace("T", " ").slice(0, 19));
      const isFormatted = date && style.format !== defaultStyle.format;
      return { text: isFormatted ? formatNumber(String(date.value), style.format, false) : value };
    }
    case "n":
      if (!showsZeros && isZero(value)) return { text: "", number: "0" };
      return {
        text: formatNumber(value, style.format, context.countsFrom1904),
        number: formatExactly(value, style.format, context.countsFrom1904),
      };
    default:
      return applyTextFormat({ text: unescapeText(value) });
  }
}
