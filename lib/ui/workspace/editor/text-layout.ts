/** How the full editor lays out text. `CodePreview` follows the same rules, so that nothing moves when the editor replaces it. */

/** The space above the first line and below the last, in px. */
export const verticalPadding = 8;

/** The least number of digits that line numbers have room for. */
export const minDigits = 3;

/** A line's height in px. */
export function lineHeightOf(fontSize: number): number {
  return Math.round(fontSize * 1.4);
}

/** A long line may wrap after a character in `wrapsAfter`, or before one in `wrapsBefore`. */
export const wrapsAfter = " \t})]?|/&.,;、。，：；？！”》」】）";
export const wrapsBefore = "([{+‘“《「【（";

const after = wrapsAfter.replace("]", "\\]");
/** A line may also wrap on either side of a Chinese or Japanese character. */
const ideographs = "\u3040-\u30ff\u3400-\u4dbf\u4e00-\u9fff";
const wrapPoint = new RegExp(
  `(?<=[${after}${ideographs}])(?![${after}])|(?<![${wrapsBefore}])(?=[${wrapsBefore}${ideographs}])`,
);

/** Splits a line wherever it may wrap. */
export function splitAtWrapPoints(line: string): string[] {
  return line.split(wrapPoint);
}
