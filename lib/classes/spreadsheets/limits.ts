/** The limits of an uploaded spreadsheet. */

export const maxFileBytes = 2_000_000;
export const maxRows = 10_000;
/** Titles, repeated headers and totals come on top of the students. */
export const maxLines = 2 * maxRows;
/** Columns to the right of these hold scores, in the exports that have so many. */
export const maxColumns = 60;
/** A file of scores may be a whole gradebook, with several columns for each assignment. */
export const maxScoreColumns = 600;
export const maxSheets = 200;
/** A longer cell is cut. It is no name, ID or e-mail address, and the preview shows only its start. */
export const maxCellLength = 500;
/** How deep XML and HTML elements may be nested. The parser takes quadratic time in the depth. */
export const maxNesting = 1_000;
