/**
 * Reads the XML of one worksheet. `row` and `c` are a row and a cell. In a cell, `v` is the value,
 * `f` a formula and `is` an inline string.
 */
import { parseDate } from "numfmt";
import { notCalculated } from "../cell-text";
import { type Cell, Grid } from "../grid";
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
  let [row, column, showsZeros] = [0, 0, true];
  let cell: StoredCell | undefined;
  function open(tag: string, attributes: Attributes): void {
    const { r: position, hidden } = attributes;
    if (cell) {
      if (tag === "f") cell.formula = "";
      else if (tag === "is") cell.inline = new RichText();
      else cell.inline?.open(tag, attributes);
    } else if (tag === "c") {
      // A row or cell without a position follows the previous one.
      [row, column] = position ? parsePosition(position) : [row, column + 1];
      const style = context.styles[Number(attributes.s ?? 0)] ?? defaultStyle;
      cell = { type: attributes.t ?? "n", style, value: "" };
    } else if (tag === "row") {
      [row, column] = [position ? parsePosition(`A${position}`)[0] : row + 1, 0];
      // Filters and collapsed groups set `hidden` too.
      if (isTrue(hidden) || (isTrue(attributes.customHeight) && isZero(attributes.ht)))
        grid.hideRow(row);
    } else if (tag === "col" && (isTrue(hidden) || isZero(attributes.width))) {
      grid.hideColumns(Number(attributes.min), Number(attributes.max));
    } else if (tag === "mergeCell") {
      const [from = "", to = from] = (attributes.ref ?? "").split(":");
      const [[top, left], [bottom, right]] = [parsePosition(from), parsePosition(to)];
      grid.merge({ top, left, bottom, right });
    } else if (tag === "sheetView") showsZeros = isTrue(attributes.showZeros ?? "1");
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
      const {
        text,
        number,
        isStruckOut = cell.style.isStruckOut,
      } = contentOf(cell, context, showsZeros);
      // A line break only wraps the cell's text.
      grid.set(row, column, { text: text.replace(/[\r\n]+/g, " "), number, isStruckOut });
      cell = undefined;
    },
  });
  return grid;
}

const isZero = (value: string | undefined) => Number.parseFloat(value ?? "") === 0;

function parsePosition(position: string): [row: number, column: number] {
  const [, letters, digits] = /^\$?([A-Z]{1,3})\$?(\d{1,7})$/.exec(position.toUpperCase()) ?? [];
  if (!letters) throw new Error(`"${position.slice(0, 20)}" is not the position of a cell`);
  return [
    Number(digits),
    [...letters].reduce((sum, each) => sum * 26 + each.charCodeAt(0) - 64, 0),
  ];
}

function contentOf(cell: StoredCell, context: WorkbookContext, showsZeros: boolean): Cell {
  const { type, formula, style } = cell;
  const value = cell.value.trim();
  const formatted = (content: Cell): Cell => ({
    ...content,
    // One more character shows that the text is too long.
    text: content.text && formatText(content.text.slice(0, maxCellLength + 1), style.format),
  });
  if (cell.inline) return formatted(cell.inline.toCell());
  // Libraries write formulas without a result, or with 0, and leave the rest to the spreadsheet.
  const hasNoResult = value === "" ? type !== "str" : value === "0" && context.recalculates;
  if (formula !== undefined && hasNoResult)
    return { text: /^=?"([^"]*)"$/.exec(formula)?.[1] ?? notCalculated };
  if (value === "") return { text: "" };
  switch (type) {
    case "s": {
      const shared = context.strings[Number(value)];
      if (!shared) throw new Error(`The shared string ${value.slice(0, 20)} is missing`);
      return formatted(shared);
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
      return formatted({ text: unescapeText(value) });
  }
}
