import {
  isCondition,
  printAlike,
  type PrintedValues,
  splitList,
  unfoldList,
} from "@/lib/contract/printed-values";
import { type DiffRow, foldedLineDiff, underKeys } from "./line-diff";

/** `belongsHere` and `outOfOrder` are the two places of an item that both lists have. */
export type LineMark = "missing" | "unexpected" | "belongsHere" | "outOfOrder";
export type ComparedRow = DiffRow & { readonly mark?: LineMark };

/**
 * Compares two values line by line.
 * @returns undefined if they are easier to read whole, one below the other
 */
export function compareLines(values: PrintedValues): readonly ComparedRow[] | undefined {
  if (isCondition(values.expected)) return undefined;
  const { expected, actual } = printAlike(unfoldTextLists(values));
  const rows = foldedLineDiff(expected, actual, underKeys);
  const hasCommonLine = rows.some(({ kind }) => kind === "same" || kind === "fold");
  const hasDifference = rows.some(({ kind }) => kind === "expected" || kind === "actual");
  if (!hasCommonLine || !hasDifference) return undefined;

  const isList = expected.startsWith("[");
  return pairChangedLines(rows).map((row) => {
    if (row.kind === "same" || row.kind === "fold") return row;
    const isMoved = isList && isWholeItem(row.text) && hasOnOtherSide(rows, row.kind, row.text);
    if (row.kind === "expected") return { ...row, mark: isMoved ? "belongsHere" : "missing" };
    return { ...row, mark: isMoved ? "outOfOrder" : "unexpected" };
  });
}

/** Where a block of lines has changed one for one, each expected line is followed by its actual one. */
function pairChangedLines(rows: readonly DiffRow[]): DiffRow[] {
  const kinds = rows.map(({ kind }) => kind[0]).join("");
  const paired = [...rows];
  for (const { index, 1: expected = "", 2: actual = "" } of kinds.matchAll(/(e+)(a+)/g)) {
    if (expected.length !== actual.length) continue;
    const block = rows.slice(index, index + 2 * expected.length);
    const pairs = [...expected].flatMap((_, line) => [
      block[line]!,
      block[expected.length + line]!,
    ]);
    paired.splice(index, block.length, ...pairs);
  }
  return paired;
}

/** A text in a list is an item that can be missing. A number is better read in its row. */
function unfoldTextLists(values: PrintedValues): PrintedValues {
  const expectedItems = splitList(values.expected);
  const actualItems = splitList(values.actual);
  if (!expectedItems || !actualItems) return values;
  if (![...expectedItems, ...actualItems].some((item) => item.includes('"'))) return values;
  return {
    expected: unfoldList(values.expected).join("\n"),
    actual: unfoldList(values.actual).join("\n"),
  };
}

/** Whether a line of a printed list is one of its items, and not a part of one. */
function isWholeItem(line: string): boolean {
  return /^ {2}[^ \]}].*,$/.test(line);
}

/** Whether each copy of a line that only one side has here is matched by a copy on the other side. */
function hasOnOtherSide(rows: readonly DiffRow[], side: string, text: string): boolean {
  const copies = rows.filter(
    (row) => row.kind !== "fold" && row.kind !== "same" && row.text === text,
  );
  return copies.filter(({ kind }) => kind === side).length * 2 === copies.length;
}

/** The indexes at which two lists on one line differ. It is empty for any other values. */
export function findDifferentItems({ expected, actual }: PrintedValues): number[] {
  const expectedItems = splitList(expected);
  const actualItems = splitList(actual);
  if (!expectedItems || !actualItems) return [];
  const length = Math.max(expectedItems.length, actualItems.length);
  const indexes = Array.from({ length }, (_, index) => index);
  return indexes.filter((index) => expectedItems[index] !== actualItems[index]);
}
