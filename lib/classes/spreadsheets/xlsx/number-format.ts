/** Turns a cell's stored value into the text that a spreadsheet shows. */
import { format as applyFormat, getFormatInfo, isValidFormat } from "numfmt";

/** Spreadsheets keep this many digits of a number, and replace the others with zeros. */
const precision = 15;
/** The days between the two dates that a workbook can count from. */
const daysFrom1900To1904 = 1462;

const typeByFormat = new Map<string, string>();

/** Such as "number", "date" or "scientific". */
function typeOf(format: string): string {
  if (!typeByFormat.has(format))
    typeByFormat.set(format, isValidFormat(format) ? getFormatInfo(format).type : "invalid");
  return typeByFormat.get(format)!;
}

/**
 * Unlike a spreadsheet, this shows an integer with an exponent only if digits have been lost. So
 * `2.0231001E7` is `20231001`, also in a narrow column.
 */
export function formatNumber(stored: string, format: string, countsFrom1904: boolean): string {
  const value = Number(stored);
  if (!Number.isFinite(value)) return stored;
  if (Math.abs(value) >= 10 ** precision) return formatLongInteger(stored, value);
  const type = typeOf(format);
  const isPlain = /^(general|@)$/i.test(format) || type === "scientific" || type === "invalid";
  if (isPlain) return String(Number(value.toPrecision(precision)));
  const offset = countsFrom1904 && type.startsWith("date") ? daysFrom1900To1904 : 0;
  return applyFormat(format, value + offset, { throws: false });
}

/**
 * Returns a number without the rounding of its format. A date is written as yyyy-mm-dd, because a
 * format such as "d.m" would show May 8 as 8.5, which looks like a score.
 */
export function formatExactly(stored: string, format: string, countsFrom1904: boolean): string {
  const type = typeOf(format);
  if (type === "percent") return `${Number((Number(stored) * 100).toPrecision(precision))}%`;
  if (type.startsWith("date")) return formatNumber(stored, "yyyy-mm-dd", countsFrom1904);
  // 1/2 may mean half a point, or one point out of two. This returns "1/2 = 0.5", which the import
  // rejects as not a number, rather than guess.
  if (type === "fraction" && !Number.isInteger(Number(stored)))
    return `${formatNumber(stored, format, countsFrom1904)} = ${stored}`;
  return formatNumber(stored, type === "time" ? format : "General", countsFrom1904);
}

/**
 * Formats an integer that has more digits than a spreadsheet keeps. A program that exports a long
 * ID writes all of its digits, and they are returned. An ID that was typed into a spreadsheet has
 * lost its last digits. It is returned with an exponent, so that the import can report it as
 * rounded.
 */
function formatLongInteger(stored: string, value: number): string {
  const digits = listExactDigits(stored, value);
  // If only zeros follow the digits that a spreadsheet keeps, the real ones may have been lost.
  const isComplete = /[1-9]/.test(digits.slice(precision));
  return isComplete ? digits : value.toExponential().toUpperCase();
}

/** All digits of a stored integer, or the empty string if they cannot be known. */
function listExactDigits(stored: string, value: number): string {
  if (/^\d+$/.test(stored)) return stored;
  return Number.isSafeInteger(value) ? String(value) : "";
}

/** A format can add to text, as `"S"@` does, or hide it, as `;;;` does. */
export function formatText(text: string, format: string): string {
  const changesText = /@.|.@|;.*;.*;/.test(format);
  if (!changesText || typeOf(format) === "invalid") return text;
  return applyFormat(format, text, { throws: false });
}
