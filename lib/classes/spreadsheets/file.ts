/** Finds the lists of students in a file, for the import of a roster or of scores. */
import { clip, maxNameLength, visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { type Block, blocksOf } from "./blocks";
import type { StoredSheet, Table } from "./grid";
import { maxLines } from "./limits";
import { likelySheets } from "./sheets";
import { type EncodingChoices, readTables, type TextReading } from "./table";

interface SheetOutline {
  readonly name: string;
  readonly isHidden: boolean;
  readonly isRead: boolean;
}

/**
 * Describes a file for the preview. Its counts of hidden rows, hidden columns and columns beyond
 * the limit cover only the sheets that are read.
 */
export interface FileOutline extends Omit<Table, "lines"> {
  readonly encoding: string;
  /** The ways to read the file, with the guess first. It is empty if there is only one. */
  readonly readings: readonly TextReading[];
  /**
   * The sheets that have content, in the workbook's order. Other files have one, without a name.
   */
  readonly sheets: readonly SheetOutline[];
}

export interface FileChoices extends EncodingChoices {
  /** Indexes into {@link FileOutline.sheets}. */
  readonly sheets?: readonly number[];
  /** Whether to read hidden rows and columns too. */
  readonly includeHidden?: boolean;
}

export interface PlacedBlock extends Block, Pick<StoredSheet, "delimiter"> {
  /** Says where the block is. `sheet` is the sheet's name, and is set only if several are read. */
  readonly place: { readonly sheet?: string };
}

const nameOf = ({ name }: StoredSheet) => clip(visibleText(name), maxNameLength);

/** Returns the sheets to read: those that the instructor has chosen, or else a guess. */
function chooseSheets(sheets: StoredSheet[], chosen: FileChoices["sheets"]): StoredSheet[] {
  if (chosen) return sheets.filter((_, index) => chosen.includes(index));
  const isSingleVisibleSheet = sheets.length === 1 && !sheets[0]?.isHidden;
  return isSingleVisibleSheet ? sheets : likelySheets(sheets);
}

export function readBlocks(
  bytes: Uint8Array,
  choices: FileChoices,
  maxColumns: number,
): { outline: FileOutline; blocks: PlacedBlock[] } {
  const { includeHidden = false } = choices;
  const {
    encoding,
    readings,
    sheets: all,
  } = readTables(bytes, { includeHidden, maxColumns }, choices);
  const sheets = all.filter(({ table }) => table.lines.length + table.hiddenRows > 0);
  const read = chooseSheets(sheets, choices.sheets);
  const total = (count: (table: Table) => number) =>
    read.reduce((sum, { table }) => sum + count(table), 0);
  if (total(({ lines }) => lines.length) > maxLines) throw new Problem("roster-too-large");
  const outline = {
    encoding,
    readings,
    sheets: sheets.map((sheet) => ({
      name: nameOf(sheet),
      isHidden: sheet.isHidden,
      isRead: read.includes(sheet),
    })),
    hiddenRows: total((table) => table.hiddenRows),
    hiddenColumns: total((table) => table.hiddenColumns),
    extraColumns: total((table) => table.extraColumns),
  };
  const blocks = read
    // The sheet that the workbook opens on comes first, because a roster import uses the first row
    // of a student who is listed several times.
    .toSorted((a, b) => Number(b.isActive) - Number(a.isActive))
    .flatMap((sheet) => {
      const place = read.length > 1 ? { sheet: nameOf(sheet) } : {};
      const { table, delimiter } = sheet;
      return blocksOf(table.lines).map((block) => ({ ...block, place, delimiter }));
    });
  // A file is not refused as empty if sheets, rows or columns were skipped, because the instructor
  // can choose to include them in the preview.
  const leftOut = sheets.length - read.length + outline.hiddenRows + outline.hiddenColumns;
  if (blocks.length === 0 && leftOut === 0) throw new Problem("roster-empty");
  return { outline, blocks };
}
