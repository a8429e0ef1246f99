/** The limits of an uploaded spreadsheet. */

export const maxFileBytes = 2_000_000;
export const maxRows = 10_000;
/**
 * The limit on all rows of a file. It is higher than `maxRows`, the limit on students, because a
 * file also has titles, repeated headers and totals.
 */
export const maxLines = 2 * maxRows;
/**
 * Only this many columns of a roster are read, counted from the left. A wider file is usually an
 * exported gradebook, whose further columns hold scores that a roster does not need.
 */
export const maxColumns = 60;
/**
 * The number of columns that are read from a file of scores. Such a file may be a whole gradebook,
 * with several columns for each assignment.
 */
export const maxScoreColumns = 600;
export const maxSheets = 200;
/**
 * A cell's text is cut to this many characters. No name, ID or e-mail address is that long, and the
 * preview shows only the start of a cell.
 */
export const maxCellLength = 500;
/** How deep XML and HTML elements may be nested. The parser takes quadratic time in the depth. */
export const maxNesting = 1_000;
