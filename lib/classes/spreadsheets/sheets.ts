/** Decides which sheets of a workbook list students, until the instructor chooses. */
import { type Block, blocksOf } from "./blocks";
import { isIdentifyingColumn } from "./columns";
import type { StoredSheet } from "./grid";

/** A sheet is judged by this many of its rows. */
const sampleLines = 200;

const hasKeys = ({ columns }: Block) => columns.some(isIdentifyingColumn);
const hasHeader = ({ header }: Block) => header !== undefined;
const keyPositions = ({ columns }: Block) =>
  columns.flatMap((kind, at) => (isIdentifyingColumn(kind) ? [`${kind} ${at}`] : [])).join();

/**
 * Returns the visible sheets that look most like a roster. A roster usually has a column of IDs or
 * e-mail addresses (the "keys") under a heading. Other sheets, such as notes or the values for a
 * drop-down list, usually do not.
 */
export function likelySheets(sheets: readonly StoredSheet[]): StoredSheet[] {
  const visible = sheets
    .filter(({ isHidden }) => !isHidden)
    .map((sheet) => ({ sheet, blocks: blocksOf(sheet.table.lines.slice(0, sampleLines)) }))
    .filter(({ blocks }) => blocks.length > 0);
  const layouts = new Set(
    visible.flatMap(({ blocks }) => blocks.filter(hasHeader).filter(hasKeys).map(keyPositions)),
  );
  // A list can continue on another sheet without repeating its header.
  const isLikeHeadedList = (block: Block) => layouts.has(keyPositions(block));
  for (const fits of [isLikeHeadedList, hasKeys, hasHeader]) {
    const found = visible.filter(({ blocks }) => blocks.some(fits));
    if (found.length > 0) return found.map(({ sheet }) => sheet);
  }
  const only = visible.find(({ sheet }) => sheet.isActive) ?? visible[0];
  return only ? [only.sheet] : [];
}
